package io.raftwood.server.response;

import io.raftwood.json.Inline;
import io.raftwood.raft.CopyProgress;
import java.util.List;
import java.util.Optional;

/** The response of {@code /admin/growth}, and of the requests that plan or change growth. */
public record GrowthResponse(
    long epoch,
    boolean done,
    boolean blocked,
    Optional<String> waitingFor,
    List<String> steps,
    List<String> warnings,
    Optional<Split> split,
    Optional<List<Shard>> goal,
    List<Group> groups) {
  /** The split under way. */
  public record Split(String parent, String child, int slot, String stage) {}

  /** The slots, placement and content of a present or planned data group. */
  public record Shard(
      int firstSlot, int endSlot, List<String> voters, long bytes, List<Integer> databases) {}

  /** A present data group. */
  public record Group(String name, @Inline Shard shard, boolean settled, List<Replica> replicas) {}

  /** A replica that responded. */
  public record Replica(
      String node,
      long bytes,
      boolean settled,
      String state,
      long sweptRows,
      Optional<CopyProgress> copy) {}
}
