package io.raftwood.cli.transfer.redis;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.transfer.state.LeftOutKeys;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.syntax.RespCodec;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;

/**
 * Keeps an import within the memory that its source has left. Requests and replies count against
 * Redis' {@code maxmemory}, so a long pipeline makes it evict keys, or refuse its writers. Methods
 * throw {@link CommandFailedException}. Not thread-safe.
 */
public final class RedisHeadroom {
  /** The allowance for a small reply and the framing of its request. */
  static final int COMMAND_BYTES = 64;

  /** Redis 7 makes a latency histogram for each command that it runs for the first time. */
  private static final int HISTOGRAM_BYTES = 25 << 10;

  /** Kept free for the histograms of all commands of an import. */
  private static final int RESERVE_BYTES = 512 << 10;

  /** The minimum budget, which about fits the buffers that a connection has anyway. */
  private static final int BUDGET_MIN = 16 << 10;

  /** How much a connection's buffers can grow under the minimum budget. */
  private static final int HEADROOM_MIN = 96 << 10;

  /** The minimum budget if the source does not evict keys. */
  private static final int HARMLESS_BUDGET_MIN = 256 << 10;

  private static final String OR_ALLOW = ". If losing keys is acceptable, give --allow-eviction";
  private static final String ADVICE =
      ": raise its maxmemory by a few MiB, or set its maxmemory-policy to noeviction" + OR_ALLOW;

  private final RedisSource source;
  private final boolean evictionAllowed;
  private final RedisInfo start;
  private final Set<Bytes> commandsRun = new HashSet<>();
  private RedisInfo facts;

  /** {@code start} is the source's {@code INFO} at the beginning of the import. */
  RedisHeadroom(RedisSource source, RedisInfo start, boolean evictionAllowed) {
    this.source = source;
    this.evictionAllowed = evictionAllowed;
    this.start = start;
    this.facts = start;
    require(0);
  }

  /** What happens to a followed source whose replication backlog does not fit. */
  public static Optional<String> shortageForBacklog(RedisInfo info) {
    long needed = info.backlogGrowth() + RESERVE_BYTES;
    if (info.headroom() >= needed) {
      return Optional.empty();
    }
    return Optional.of(
        ("has %d KiB left below its maxmemory, and replication can take %d KiB more, so it may %s:"
                + " raise its maxmemory, or lower its repl-backlog-size")
            .formatted(
                Math.max(0, info.headroom()) >> 10,
                needed >> 10,
                info.evicts() ? "evict keys" : "reject writes"));
  }

  /** Fails if following would make {@code source} evict keys. */
  public static void requireForBacklog(RedisSource source, boolean evictionAllowed) {
    RedisInfo info = new RedisInfo(source);
    Optional<String> shortage = shortageForBacklog(info);
    if (shortage.isPresent() && info.evicts() && !evictionAllowed) {
      throw source.failure(shortage.get() + OR_ALLOW);
    }
  }

  /** Asks the source again, and fails if it has evicted keys or is about to. */
  void measure() {
    facts = new RedisInfo(source);
    require(0);
  }

  private void require(int newCommands) {
    if (evictionAllowed) {
      return;
    }
    long evicted = facts.evictedKeys() - start.evictedKeys();
    if (evicted > 0) {
      throw source.failure("has evicted " + LeftOutKeys.counted(evicted) + " meanwhile" + ADVICE);
    }
    if (facts.evicts() && facts.headroom() < HEADROOM_MIN + (long) newCommands * HISTOGRAM_BYTES) {
      throw source.failure(
          "has %d KiB left below its maxmemory, so reading would make it evict keys%s"
              .formatted(Math.max(0, facts.headroom()) >> 10, ADVICE));
    }
  }

  /** The bytes that may be in flight: a quarter of the headroom, as allocations are rounded up. */
  long budget() {
    long least = facts.evicts() ? BUDGET_MIN : HARMLESS_BUDGET_MIN;
    return Math.max(least, (facts.headroom() - RESERVE_BYTES) / 4);
  }

  /** Splits {@code all} into batches that each fit the budget or have only one item. */
  <T> List<List<T>> split(List<T> all, ToLongFunction<T> bytesOf) {
    List<List<T>> runs = new ArrayList<>();
    long left = 0;
    for (T item : all) {
      long bytes = bytesOf.applyAsLong(item);
      if (runs.isEmpty() || bytes > left) {
        runs.add(new ArrayList<>());
        left = budget();
      }
      runs.getLast().add(item);
      left -= bytes;
    }
    return runs;
  }

  /** Pipelines {@code calls}. The caller must ensure that large replies fit the budget. */
  Iterator<RedisReply> pipeline(List<List<Bytes>> calls) {
    int known = commandsRun.size();
    calls.forEach(call -> commandsRun.add(call.get(0)));
    if (commandsRun.size() > known && facts.evicts()) {
      facts = new RedisInfo(source);
      require(commandsRun.size() - known);
    }
    List<RedisReply> replies = new ArrayList<>();
    for (List<List<Bytes>> run : split(calls, RedisHeadroom::bytesOf)) {
      source.pipeline(run).forEachRemaining(replies::add);
    }
    return replies.iterator();
  }

  RedisReply ask(Object... arguments) {
    return pipeline(List.of(RespCodec.command(arguments))).next();
  }

  private static long bytesOf(List<Bytes> call) {
    return COMMAND_BYTES + call.stream().mapToLong(Bytes::length).sum();
  }
}
