package io.raftwood.redis.machine.stream;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.StreamId;
import io.raftwood.kv.redis.StreamPart;
import io.raftwood.kv.redis.StreamPart.Entry;
import io.raftwood.raft.machine.EntryBudget;
import io.raftwood.redis.Invocation;
import io.raftwood.redis.LimitErrors;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisLimits;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.machine.command.AbortedException;
import io.raftwood.redis.machine.command.CommandContext;
import java.util.ArrayList;
import java.util.List;

/** Builds the parts of one reply about streams, and bounds their size. */
final class StreamReplies {
  static final RedisReply EMPTY = array();

  /** A page of this size plus the largest entry still fits into the reply of a write. */
  private static final int PAGE_BYTES = 256 << 10;

  private static final int READ_PAGE_BYTES = 8 << 20;
  private static final int BRIEF_BYTES = 1 << 20;

  /** The approximate size of an ID, with the arrays around it. */
  private static final int ID_BYTES = 64;

  private static final int DESCRIPTION_PARTS = 12;

  private final boolean brief;
  private final EntryBudget budget;
  private final int pageBytes;
  private long bytes;
  private long heapBytes;

  private StreamReplies(boolean brief, EntryBudget budget, int pageBytes) {
    this.brief = brief;
    this.budget = budget;
    this.pageBytes = pageBytes;
  }

  static StreamReplies ofRead(CommandContext context) {
    return new StreamReplies(
        context.mode() == Invocation.Mode.BRIEF, new EntryBudget(), READ_PAGE_BYTES);
  }

  static StreamReplies ofWrite(CommandContext context) {
    return new StreamReplies(false, context.stored().context().budget(), PAGE_BYTES);
  }

  /** Whether a reply that may end anywhere should end here. */
  boolean isFull() {
    return bytes >= pageBytes || heapBytes >= READ_PAGE_BYTES;
  }

  RedisReply entry(Entry entry) {
    take(Entry.size(entry.fields()), entry.fields().size());
    List<RedisReply> fields = new ArrayList<>(entry.fields().size());
    entry.fields().forEach(field -> fields.add(new RedisReply.Bulk(field)));
    return array(id(entry.id()), new RedisReply.Array(fields));
  }

  RedisReply id(StreamId id) {
    take(ID_BYTES, 1);
    return text(id);
  }

  RedisReply name(Bytes name) {
    take(name.length(), 2);
    return new RedisReply.Bulk(name);
  }

  /** The name of a group or consumer, which is charged for the figures that follow it, too. */
  RedisReply described(Bytes name) {
    take(0, DESCRIPTION_PARTS);
    return name(name);
  }

  /** Charges for a part of the reply. Beyond the limit it aborts, to undo earlier changes. */
  private void take(long length, int parts) {
    long onHeap = length + (long) parts * RedisLimits.REPLY_OVERHEAD;
    budget.take(onHeap);
    bytes += length;
    heapBytes += onHeap;
    if (heapBytes > (brief ? BRIEF_BYTES : RedisLimits.REPLY_BYTES_MAX + READ_PAGE_BYTES)) {
      throw new AbortedException(brief ? RedisErrors.LONG : LimitErrors.STREAM_REPLY);
    }
  }

  static RedisReply text(Object value) {
    return new RedisReply.Bulk(Bytes.utf8(value.toString()));
  }

  static RedisReply number(long number) {
    return new RedisReply.Number(number);
  }

  /** A count that may be {@link StreamPart#UNKNOWN}. */
  static RedisReply known(long count) {
    return count == StreamPart.UNKNOWN ? RedisReply.NIL : number(count);
  }

  static RedisReply array(RedisReply... parts) {
    return new RedisReply.Array(List.of(parts));
  }
}
