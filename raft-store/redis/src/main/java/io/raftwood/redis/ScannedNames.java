package io.raftwood.redis;

import io.raftwood.bytes.Bytes;
import io.raftwood.slot.Slot;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * The names of one step of {@code SCAN}: all between two positions. If they are too many, the end
 * moves towards the beginning. For one command.
 */
public final class ScannedNames {
  /** The memory limit of the names of one step. */
  private static final int BYTES_MAX = 8 << 20;

  private final ScanPosition from;
  private final LongConsumer memory;
  private final List<Bytes> names = new ArrayList<>();
  private ScanPosition end = ScanPosition.END;
  private long bytes;
  private long reserved;

  /** Collects names starting at {@code from}, and reports their size to {@code memory}. */
  public ScannedNames(ScanPosition from, LongConsumer memory) {
    this.from = from;
    this.memory = memory;
  }

  public ScanPosition end() {
    return end;
  }

  /** Takes {@code name} of {@code slot}, unless it belongs to another step. */
  public void add(Bytes name, int slot) {
    if (from.isBehind(name, slot) || !end.isBehind(name, slot)) {
      return;
    }
    names.add(name);
    bytes += size(name);
    if (bytes > reserved) {
      memory.accept(bytes - reserved);
      reserved = bytes;
    }
    if (bytes > BYTES_MAX) {
      endAt(names.stream().map(ScanPosition::of).sorted().toList().get(names.size() * 3 / 4));
    }
  }

  /**
   * Leaves the names from {@code position} on to the next step, if this one still makes progress.
   */
  public void endAt(ScanPosition position) {
    if (position.compareTo(end) < 0 && position.compareTo(from) > 0) {
      end = position;
      names.removeIf(name -> !end.isBehind(name, Slot.of(name)));
      bytes = names.stream().mapToLong(ScannedNames::size).sum();
    }
  }

  private static long size(Bytes name) {
    return (long) name.length() + RedisLimits.REPLY_OVERHEAD;
  }

  /** The next cursor and the names. */
  public RedisReply reply() {
    return new RedisReply.Array(
        List.of(
            new RedisReply.Bulk(Bytes.utf8(Long.toString(end.cursor()))),
            new RedisReply.Array(names.stream().<RedisReply>map(RedisReply.Bulk::new).toList())));
  }
}
