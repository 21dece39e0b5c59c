package io.raftwood.server.response;

import io.raftwood.cluster.growth.SeenRequest;
import java.util.List;
import java.util.Optional;

/** The response of {@code /admin/guard}. */
public record GuardResponse(
    long observedSeconds,
    boolean complete,
    List<SeenRequest> requests,
    Optional<String> warning,
    Optional<String> hashTagsWarning) {}
