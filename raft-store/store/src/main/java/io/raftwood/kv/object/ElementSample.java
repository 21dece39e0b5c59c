package io.raftwood.kv.object;

import io.raftwood.kv.redis.ObjectType;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The sizes of some elements of one object: of all, if it is small. */
public final class ElementSample {
  private static final int WHOLE_MAX = 128;

  /** A larger object is read at several places: a queue's old elements may differ from its new. */
  private static final int RUNS = 8;

  private static final int RUN_ROWS_MAX = 128;
  private static final long BYTES_MAX = 8 << 20;
  private static final int SEEK_WORK = 32;
  private static final int BYTES_PER_WORK = 1024;

  /** One of so many, the heaviest, stand for no others: one huge value would count many times. */
  private static final int ROWS_PER_OUTLIER = 32;

  private final StorageView view;
  private final ObjectRow object;
  private final List<Long> sizes = new ArrayList<>();
  private long bytes;
  private int seeks;

  /** Reads the sample. Elements that have gone since {@code object} was read are left out. */
  public ElementSample(StorageView database, ObjectRow object) {
    this.view = database;
    this.object = object;
    if (object.size() <= WHOLE_MAX) {
      read(rangeOf(0), false, object.size(), BYTES_MAX);
      return;
    }
    // A stream's IDs have no even spacing, so only its ends can be found.
    boolean stream = object.type() == ObjectType.STREAM;
    int runs = stream ? 2 : RUNS;
    long length = Math.min(RUN_ROWS_MAX, object.size() / runs);
    for (int run = 0; run < runs; run++) {
      read(rangeOf(run), stream && run > 0, length, BYTES_MAX / runs);
    }
  }

  private KeyRange rangeOf(int run) {
    return switch (object.type()) {
      case STREAM -> object.sequence();
      case LIST ->
          new KeyRange(
              ObjectKeys.position(
                  object.number(), object.firstPosition() + object.size() / RUNS * run),
              object.sequence().to());
      case HASH, SET, SORTED_SET, JSON, BLOOM ->
          ObjectKeys.elements(object.number(), ObjectKeys.PLACES / RUNS * run);
    };
  }

  private void read(KeyRange range, boolean backward, long rowsMax, long bytesMax) {
    long bytesEnd = bytes + bytesMax;
    seeks++;
    try (Elements elements =
        new Elements(
            backward ? view.scanBackward(range) : view.scan(range),
            object.type().isSequence(),
            Optional.empty())) {
      // One element alone would be an outlier, and say nothing about the others.
      for (int i = 0;
          i < rowsMax && (bytes < bytesEnd || sizes.size() < 2) && elements.nextStored();
          i++) {
        long size = elements.name().length() + (long) elements.value().length();
        sizes.add(size);
        bytes += size;
      }
    }
  }

  /** The estimate for the names and values of all elements. */
  public long objectBytes() {
    return bytes + Math.round(typicalBytes() * Math.max(0, object.size() - sizes.size()));
  }

  /** The estimate for an element that was not read. */
  double typicalBytes() {
    int typical = sizes.size() - (sizes.size() + ROWS_PER_OUTLIER - 1) / ROWS_PER_OUTLIER;
    return sizes.stream().sorted().limit(typical).mapToLong(size -> size).average().orElse(0);
  }

  /** What the sample has cost, in steps of a cursor. */
  public long work() {
    return (long) seeks * SEEK_WORK + sizes.size() + bytes / BYTES_PER_WORK;
  }
}
