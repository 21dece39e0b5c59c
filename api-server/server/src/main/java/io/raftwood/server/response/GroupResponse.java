package io.raftwood.server.response;

import io.raftwood.raft.CopyProgress;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** An item of {@code /admin/groups}. */
public record GroupResponse(
    String name,
    int firstSlot,
    int endSlot,
    boolean settled,
    Optional<String> leader,
    List<String> down,
    Hosts wanted,
    Optional<Hosts> actual,
    Optional<Map<String, CopyProgress>> copies) {
  /** The nodes that have a replica. */
  public record Hosts(List<String> voters, List<String> learners) {}
}
