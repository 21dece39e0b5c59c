package io.raftwood.server.response;

import io.raftwood.admin.EffectiveSetting;
import java.util.List;

/** The response of {@code /admin/config}. */
public record ConfigResponse(String node, List<EffectiveSetting> settings) {}
