package io.raftwood.redis;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.kv.KvLimits;
import java.util.Comparator;
import java.util.List;

/**
 * The condition on one key that a blocked call waits for. Comparable, so that hash tables stay fast
 * when a client chooses keys with one hash code.
 *
 * @param detail the ID that an entry has to follow, or the name of the consumer group; else empty
 */
public record Awaited(int database, Bytes key, Kind kind, Bytes detail)
    implements Comparable<Awaited> {
  /** The encoding in messages between nodes and in queries. */
  public static final Layout<Awaited> LAYOUT =
      f ->
          new Awaited(
              f.count(Awaited::database, 0, KvLimits.DATABASES - 1),
              f.sized(Awaited::key, 1, KvLimits.KEY_BYTES_MAX),
              f.oneOf(Awaited::kind, List.of(Kind.values())),
              f.sized(Awaited::detail));

  /** The approximate memory per instance, in addition to its key and detail. */
  private static final int OVERHEAD = 512;

  private static final Comparator<Awaited> ORDER =
      Comparator.comparingInt(Awaited::database)
          .thenComparing(Awaited::key)
          .thenComparing(Awaited::kind)
          .thenComparing(Awaited::detail);

  /** Ordinals are part of the format. */
  public enum Kind {
    /** An element of a list. */
    ELEMENT,
    /** A member of a sorted set. */
    MEMBER,
    /** An entry of a stream, which every waiting reader gets. */
    ENTRY,
    /** An entry that a consumer group has not been given yet. */
    GROUP_ENTRY
  }

  /** The memory that waiting for all of {@code awaited} takes. */
  public static long bytes(List<Awaited> awaited) {
    long bytes = 0;
    for (Awaited one : awaited) {
      bytes += OVERHEAD + one.key.length() + (long) one.detail.length();
    }
    return bytes;
  }

  @Override
  public int compareTo(Awaited other) {
    return ORDER.compare(this, other);
  }
}
