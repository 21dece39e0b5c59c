package io.raftwood.server.response;

import java.util.List;
import java.util.Optional;

/** The response of {@code /admin/healing}. It has no delay while healing is off. */
public record HealingResponse(
    Optional<Long> delayMillis, Optional<String> pausedUntil, List<String> remarks) {}
