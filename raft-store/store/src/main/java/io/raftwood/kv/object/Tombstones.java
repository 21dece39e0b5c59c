package io.raftwood.kv.object;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import java.util.Optional;

/**
 * The summary of an object's removed rows, kept in its head. RocksDB keeps a tombstone for each
 * until a compaction, and a scan steps over them one by one. How many there still are differs
 * between replicas; what stands here follows from the log alone.
 *
 * @param removals how many elements were removed, or got another score, under the object's number
 * @param floor no member of a sorted set stands before this place in the order of scores, and no
 *     element of a list or stream before this position or ID
 * @param ceiling nor here or behind it; empty = unknown
 */
record Tombstones(long removals, Bytes floor, Bytes ceiling) {
  /** Nothing was removed. */
  static final Tombstones NONE = new Tombstones(0, Bytes.EMPTY, Bytes.EMPTY);

  /** The head is rewritten with every change, so only a prefix of a large member is kept. */
  private static final int BOUND_BYTES = 128;

  /** A prefix common to all members distinguishes none, so up to this much of it is kept extra. */
  private static final int COMMON_BYTES_MAX = 4096;

  static Tombstones read(ByteReader reader) {
    return new Tombstones(reader.varint(), reader.sized(), reader.sized());
  }

  void write(ByteWriter writer) {
    writer.varint(removals).sized(floor).sized(ceiling);
  }

  Tombstones withRemovals(long count) {
    return new Tombstones(count, floor, ceiling);
  }

  /** With the closest bounds around the places of the first and the last member. */
  Tombstones around(Bytes first, Bytes last) {
    int common = 0;
    int most = Math.min(COMMON_BYTES_MAX, Math.min(first.length(), last.length()));
    while (common < most && first.at(common) == last.at(common)) {
      common++;
    }
    int bytes = common + BOUND_BYTES;
    return new Tombstones(removals, shortened(first, bytes), behind(last, bytes));
  }

  /** With bounds that have {@code place} between them, too. */
  Tombstones including(Bytes place) {
    boolean above = !ceiling.isEmpty() && place.compareTo(ceiling) >= 0;
    return new Tombstones(
        removals,
        place.compareTo(floor) < 0 ? shortened(place, BOUND_BYTES) : floor,
        above ? behind(place, BOUND_BYTES) : ceiling);
  }

  /** The greatest place below the ceiling; empty if that is unknown or was shortened. */
  Optional<Bytes> lastPlace() {
    int end = ceiling.length() - 1;
    return end >= 0 && ceiling.at(end) == 0 ? Optional.of(ceiling.slice(0, end)) : Optional.empty();
  }

  /** With {@code place} as the floor, unless that is higher already. */
  Tombstones raisedTo(Bytes place) {
    return place.compareTo(floor) > 0 ? new Tombstones(removals, place, ceiling) : this;
  }

  private static Bytes shortened(Bytes place, int bytes) {
    return place.slice(0, Math.min(place.length(), bytes));
  }

  private static Bytes behind(Bytes place, int bytes) {
    if (place.length() < bytes) {
      return place.concat(Bytes.of(0));
    }
    // No score is all ones, so there is a place behind every prefix.
    return shortened(place, bytes).behindPrefix().orElseThrow();
  }
}
