package io.raftwood.server.response;

import java.util.Map;

/** The response of {@code /admin/log-levels} and {@code /admin/log-level}. */
public record LogLevelsResponse(String node, Map<String, String> levels) {}
