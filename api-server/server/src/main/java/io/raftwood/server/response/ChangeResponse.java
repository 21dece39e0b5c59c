package io.raftwood.server.response;

import java.util.List;
import java.util.Optional;

/** The response to a change of nodes, placement or leaders, and to its dry run. */
public record ChangeResponse(
    long epoch, List<Group> groups, Optional<String> warning, Optional<Boolean> growing) {
  /** A group that changes. */
  public record Group(String name, List<String> voters) {}
}
