package io.raftwood.server.redis.connection;

import io.raftwood.bytes.Bytes;
import io.raftwood.memory.ByteBudget;
import io.raftwood.raft.entry.BundleCodec;
import io.raftwood.raft.transaction.Transaction;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.RedisCommand;
import io.raftwood.server.redis.command.Monitors;
import io.raftwood.server.redis.session.OutputBufferAccount;
import io.raftwood.server.redis.session.ParsedRequest;
import io.raftwood.server.redis.session.Refusals;
import io.raftwood.server.redis.session.Session;
import io.raftwood.server.redis.store.ReadOffload;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The requests of one connection that wait for their turn, and which of them can be sent together.
 * Confined to the connection's I/O thread.
 */
final class Pipeline {
  /** The maximum size of a batch, which has to fit into one log entry. */
  private static final int TOGETHER_BYTES_MAX = 128 << 10;

  /** The approximate heap overhead of a parsed request, which may be a few bytes on the wire. */
  private static final int CALL_OVERHEAD = 200;

  /** A larger batch gains little, and is wasted work if the next key is in another group. */
  private static final int GETS_AT_ONCE = 16;

  /** Every replica runs a read that is in the log: more of them cost more than another entry. */
  private static final int READS_BETWEEN_WRITES_MAX = 32;

  private final Session session;
  private final ByteBudget replies;
  private final Monitors monitors;
  private final Deque<ParsedRequest> waiting = new ArrayDeque<>();
  private long bytes;
  private long taken;

  /** The calls up to this number have been taken before, and are not shown again. */
  private long shownUpTo;

  /** The calls up to this number have been part of a mixed run. */
  private long mixedUpTo;

  /** The calls up to this number have waited at the {@link SubscriptionFence}. */
  private long fencedUpTo;

  Pipeline(Session session, ByteBudget replies, Monitors monitors) {
    this.session = session;
    this.replies = replies;
    this.monitors = monitors;
  }

  void add(ParsedRequest call) {
    waiting.add(call);
    bytes += call.request().bytes() + CALL_OVERHEAD;
  }

  ParsedRequest take() {
    ParsedRequest call = waiting.remove();
    bytes -= call.request().bytes() + CALL_OVERHEAD;
    taken++;
    if (taken > shownUpTo) {
      shownUpTo = taken;
      session.info().note(call);
      monitors.show(session, call);
    }
    return call.in(session);
  }

  /** Undoes the last {@link #take}. */
  void putBack(ParsedRequest call) {
    waiting.addFirst(call);
    bytes += call.request().bytes() + CALL_OVERHEAD;
    taken--;
  }

  /** The first call that is not {@code skipped}; all stay queued. */
  Optional<ParsedRequest> peekPast(Predicate<ParsedRequest> skipped) {
    for (ParsedRequest call : waiting) {
      if (!skipped.test(call)) {
        return Optional.of(call);
      }
    }
    return Optional.empty();
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  /** The number of the call that was taken last; the first one has 1. */
  long taken() {
    return taken;
  }

  /** The number of the call that was added last. */
  long added() {
    return taken + waiting.size();
  }

  /** Notes that all queued calls wait at the fence together. */
  void markFenced() {
    fencedUpTo = added();
  }

  /** Whether the call that was taken last has waited at the fence. */
  boolean isFenced() {
    return taken <= fencedUpTo;
  }

  /** How many calls may join the one taken last: none that arrived during its wait at the fence. */
  private long joinable() {
    return isFenced() ? fencedUpTo - taken : waiting.size();
  }

  /** The memory that the waiting calls take. */
  long bytes() {
    return bytes;
  }

  /** The keys of the {@code GET} {@code first} and of those that follow it, which stay queued. */
  List<Bytes> peekGets(ParsedRequest first) {
    List<Bytes> keys = new ArrayList<>(Math.min(GETS_AT_ONCE, 1 + waiting.size()));
    keys.add(first.getsKey().orElseThrow());
    for (ParsedRequest next : waiting) {
      if (keys.size() == GETS_AT_ONCE || keys.size() > joinable() || next.getsKey().isEmpty()) {
        break;
      }
      keys.add(next.getsKey().get());
    }
    return keys;
  }

  /** {@code first} and the writes, or the reads, that follow it. */
  List<ParsedRequest> takeNeighbours(ParsedRequest first) {
    long most =
        Math.min(
            1 + joinable(), first.writes() ? BundleCodec.COMMANDS_MAX : BundleCodec.QUERIES_MAX);
    List<ParsedRequest> calls = new ArrayList<>(List.of(first));
    long together = first.bytes();
    while (calls.size() < most) {
      ParsedRequest next = waiting.element().in(session);
      together += next.bytes();
      if (together > TOGETHER_BYTES_MAX || !next.joins(first) || !isAdmitted(next)) {
        break;
      }
      calls.add(take());
    }
    return calls;
  }

  /** A request that is not admitted stays out of the batch, and is rejected in its turn. */
  private boolean isAdmitted(ParsedRequest call) {
    return Refusals.isAllowed(session.user(), call)
        && OutputBufferAccount.hasCapacityFor(call, replies);
  }

  /**
   * The commands from the write {@code first} to a later write, with short reads between them; none
   * if there is no such run. They stay queued, and are not offered again.
   */
  List<RedisCommand> peekMixedRun(ParsedRequest first) {
    if (taken <= mixedUpTo || !first.writes() || mixedLength(waiting) == 0 || !mixes(first)) {
      return List.of();
    }
    List<ParsedRequest> calls = peekWhile(first, this::mixes);
    int length = mixedLength(calls.subList(1, calls.size()));
    if (length == 0 || !replies.hasCapacity(Transaction.LARGE_RESULTS_BYTES_MAX)) {
      return List.of();
    }
    mixedUpTo = taken + length;
    return calls.stream().limit(1L + length).map(call -> call.data().orElseThrow()).toList();
  }

  /** {@code first} and the following calls that {@code join} it in a batch; they stay queued. */
  List<ParsedRequest> peekWhile(ParsedRequest first, Predicate<ParsedRequest> join) {
    List<ParsedRequest> calls = new ArrayList<>(List.of(first));
    long together = first.bytes();
    for (ParsedRequest queued : waiting) {
      ParsedRequest next = queued.in(session);
      together += next.bytes();
      if (together > TOGETHER_BYTES_MAX || calls.size() > joinable() || !join.test(next)) {
        break;
      }
      calls.add(next);
    }
    return calls;
  }

  /** How many of {@code calls} there are up to the last write that has a read before it. */
  private static int mixedLength(Iterable<ParsedRequest> calls) {
    int length = 0;
    int seen = 0;
    int reads = 0;
    for (ParsedRequest call : calls) {
      seen++;
      if (seen == BundleCodec.COMMANDS_MAX || reads > READS_BETWEEN_WRITES_MAX) {
        break;
      }
      if (!call.writes()) {
        reads++;
      } else if (reads > 0 || length > 0) {
        length = seen;
        reads = 0;
      }
    }
    return length;
  }

  /** Only short reads mix with writes: one of unknown cost would delay all clients' writes. */
  private boolean mixes(ParsedRequest call) {
    return call.data().filter(data -> data.writes() || ReadOffload.isShort(data)).isPresent()
        && !call.isAlone()
        && !call.has(CommandFlag.SCRIPT)
        && isAdmitted(call);
  }
}
