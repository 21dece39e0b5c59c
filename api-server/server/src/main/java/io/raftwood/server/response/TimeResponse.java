package io.raftwood.server.response;

import java.util.Optional;

/** An item of {@code /admin/time}. A step reports only the lag, and a failure no figure. */
public record TimeResponse(
    String group,
    Optional<String> failure,
    Optional<Long> lagMillis,
    Optional<Long> leadMillis,
    Optional<Long> ending,
    Optional<Boolean> endingExact) {}
