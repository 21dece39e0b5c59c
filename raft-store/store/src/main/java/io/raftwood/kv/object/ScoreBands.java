package io.raftwood.kv.object;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Counts the members that were added to a sorted set below its floor, by ranges of scores. In a
 * queue with priorities, the {@link Tombstones} of all earlier pops lie between those members and
 * the others. With the counts, a pop looks no further than its band, and the floor jumps over the
 * tombstones once a band is empty. They are the detail of the head, and part of the format.
 *
 * @param bound the floor before the first of them was added; all members below it are counted
 * @param bands in ascending order, none empty
 */
record ScoreBands(Bytes bound, List<Band> bands) {
  private static final int BANDS_MAX = 8;

  /** A count of the members with scores from {@code low} to {@code high}; see {@link #score}. */
  private record Band(long low, long high, long count) {}

  /** The head of a sorted set after a member was added at {@code place}. */
  static ObjectRow added(ObjectRow row, Bytes place) {
    Bytes floor = row.tombstones().floor();
    ObjectRow next = row.with(row.tombstones().including(place));
    ScoreBands old = of(row);
    if (place.compareTo(old.bound) >= 0) {
      return next;
    }
    List<Band> bands = new ArrayList<>(old.bands);
    if (!bands.isEmpty()) {
      // Pops have raised the floor within the first band, and it may have to return there.
      Band first = bands.get(0);
      bands.set(0, new Band(Math.max(first.low, score(floor)), first.high, first.count));
    }
    count(bands, score(place), 1);
    if (bands.size() > BANDS_MAX) {
      mergeClosest(bands);
    }
    return next.withDetail(new ScoreBands(old.bound, bands).encode());
  }

  /** The head of a sorted set after the member at {@code place} was removed. */
  static ObjectRow removed(ObjectRow row, Bytes place) {
    ScoreBands old = of(row);
    if (place.compareTo(old.bound) >= 0) {
      return row;
    }
    List<Band> bands = new ArrayList<>(old.bands);
    count(bands, score(place), -1);
    Bytes floor = bands.isEmpty() ? old.bound : place(bands.get(0).low);
    return row.with(row.tombstones().raisedTo(floor))
        .withDetail(new ScoreBands(old.bound, bands).encode());
  }

  /** A place that the first {@code count} members stand before, if the bands have so many. */
  static Optional<Bytes> behindFirst(ObjectRow row, long count) {
    ScoreBands counted = of(row);
    long left = count;
    for (Band band : counted.bands) {
      left -= band.count;
      if (left <= 0) {
        Bytes behind = place(band.high + 1);
        return Optional.of(behind.compareTo(counted.bound) < 0 ? behind : counted.bound);
      }
    }
    return Optional.empty();
  }

  private static void count(List<Band> bands, long score, int change) {
    int at = 0;
    while (at < bands.size() && bands.get(at).high < score) {
      at++;
    }
    boolean within = at < bands.size() && bands.get(at).low <= score;
    Band old = within ? bands.remove(at) : new Band(score, score, 0);
    if (old.count + change > 0) {
      bands.add(at, new Band(old.low, old.high, old.count + change));
    }
  }

  private static void mergeClosest(List<Band> bands) {
    int closest = 1;
    for (int at = 2; at < bands.size(); at++) {
      if (Long.compareUnsigned(distance(bands, at), distance(bands, closest)) < 0) {
        closest = at;
      }
    }
    Band upper = bands.remove(closest);
    Band lower = bands.get(closest - 1);
    bands.set(closest - 1, new Band(lower.low, upper.high, lower.count + upper.count));
  }

  private static long distance(List<Band> bands, int at) {
    return bands.get(at).low - bands.get(at - 1).high;
  }

  /** The score that a place begins with, as a signed number in the same order. */
  private static long score(Bytes place) {
    return new ByteReader(place).u64() ^ Long.MIN_VALUE;
  }

  private static Bytes place(long score) {
    return new ByteWriter(Long.BYTES).u64(score ^ Long.MIN_VALUE).toBytes();
  }

  private static ScoreBands of(ObjectRow row) {
    if (row.detail().isEmpty()) {
      return new ScoreBands(row.tombstones().floor(), List.of());
    }
    ByteReader reader = new ByteReader(row.detail());
    Bytes bound = reader.sized();
    List<Band> bands = new ArrayList<>();
    for (int left = reader.u8(); left > 0; left--) {
      bands.add(
          new Band(score(reader.raw(Long.BYTES)), score(reader.raw(Long.BYTES)), reader.varint()));
    }
    return new ScoreBands(bound, bands);
  }

  private Bytes encode() {
    if (bands.isEmpty()) {
      return Bytes.EMPTY;
    }
    ByteWriter writer = new ByteWriter(256).sized(bound).u8(bands.size());
    bands.forEach(band -> writer.raw(place(band.low)).raw(place(band.high)).varint(band.count));
    return writer.toBytes();
  }
}
