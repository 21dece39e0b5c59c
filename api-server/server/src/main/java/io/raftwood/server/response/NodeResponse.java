package io.raftwood.server.response;

import io.raftwood.json.Inline;
import java.util.List;
import java.util.Optional;

/** An item of {@code /admin/nodes}. */
public record NodeResponse(
    @Inline NodeLocation identity,
    String raft,
    String standing,
    Optional<String> certificatesFrom,
    String state,
    List<String> votes,
    List<String> learns,
    List<String> leads) {}
