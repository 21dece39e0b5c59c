package io.raftwood.kv.machine;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;

/**
 * What the head of an object says about its removed rows. RocksDB keeps a tombstone for each until
 * a compaction, and a scan steps over them one by one. How many there still are differs between
 * replicas; what stands here follows from the log alone.
 *
 * @param removals how many elements were removed, or got another score, under the object's number
 * @param floor no member of a sorted set stands before this place in the order of scores
 * @param ceiling nor here or behind it; empty = unknown
 */
record Tombstones(long removals, Bytes floor, Bytes ceiling) {
  /** The feature level from which heads have this. */
  static final int LEVEL = 6;

  /** Nothing was removed. */
  static final Tombstones NONE = new Tombstones(0, Bytes.EMPTY, Bytes.EMPTY);

  /** The head is written with every change, so of a long member only the beginning is kept. */
  private static final int BOUND_BYTES_MAX = 128;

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
    return new Tombstones(removals, shortened(first), behind(last));
  }

  /** With bounds that have {@code place} between them, too. */
  Tombstones including(Bytes place) {
    boolean above = !ceiling.isEmpty() && place.compareTo(ceiling) >= 0;
    return new Tombstones(
        removals,
        place.compareTo(floor) < 0 ? shortened(place) : floor,
        above ? behind(place) : ceiling);
  }

  private static Bytes shortened(Bytes place) {
    return place.slice(0, Math.min(place.length(), BOUND_BYTES_MAX));
  }

  private static Bytes behind(Bytes place) {
    // No score is all ones, so there is a place behind every prefix.
    return shortened(place).behindPrefix().orElseThrow();
  }
}
