package io.raftwood.cluster.growth;

import io.raftwood.bytes.Layout;
import io.raftwood.raft.DiskSpace;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A node's reply to a growth survey: its disk usage.
 *
 * @param freeBytes that it can add before it rejects writes
 * @param space the node's classification of its free space
 * @param replicas those of data groups
 */
public record NodeUsage(long freeBytes, DiskSpace space, List<Replica> replicas) {
  private static final long WORKING_BYTES_MIN = 32 << 20;
  private static final long WORKING_BYTES_MAX = 1 << 30;

  private static final Layout<Replica> REPLICA =
      f ->
          new Replica(
              f.text(Replica::group),
              f.counter(Replica::bytes),
              f.count(Replica::slotEpoch, 0, Integer.MAX_VALUE),
              f.oneOf(Replica::state, List.of(State.values())),
              f.counter(Replica::sweptRows));

  public static final Layout<NodeUsage> LAYOUT =
      Layout.inFormat(
          1,
          f -> {
            NodeUsage usage =
                new NodeUsage(
                    f.counter(NodeUsage::freeBytes),
                    f.oneOf(NodeUsage::space, List.of(DiskSpace.values())),
                    f.list(NodeUsage::replicas, REPLICA));
            // The format ends in a list that is always empty.
            f.count(any -> 0, 0, 0);
            return usage;
          });

  /** What a replica is busy with. */
  public enum State {
    SETTLED,
    /** The replica is counting the rows beyond a cut. */
    PREPARING,
    /** The replica is deleting the rows of slots that it has lost, or freeing their disk space. */
    TRIMMING,
    /** A restore has begun and not ended. */
    RESTORING;

    /** The word shown to operators. */
    public String token() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** A replica, with the size of its tablet and the rows that its count or trim has examined. */
  public record Replica(String group, long bytes, int slotEpoch, State state, long sweptRows) {}

  public NodeUsage {
    replicas = List.copyOf(replicas);
  }

  /** Its replica of {@code group}, if it has one. */
  public Optional<Replica> replica(String group) {
    return replicas.stream().filter(replica -> replica.group().equals(group)).findFirst();
  }

  /**
   * The free bytes that a split of {@code group} needs. The halves share their files until both
   * have rewritten them, which makes one copy of the group, and a compaction works beside that.
   * Replicas that are still being trimmed have yet to write their copies.
   */
  long bytesToSplit(Replica group) {
    long promised =
        replicas.stream()
            .filter(other -> other.state() == State.TRIMMING && !other.equals(group))
            .mapToLong(Replica::bytes)
            .sum();
    long working = Math.max(WORKING_BYTES_MIN, Math.min(WORKING_BYTES_MAX, group.bytes() / 2));
    return group.bytes() + working + promised;
  }

  /** Whether it can take copies of that size. Compaction writes a second set of their files. */
  public boolean canReceive(long bytes) {
    return space == DiskSpace.AMPLE && freeBytes / 2 >= bytes;
  }
}
