package io.raftwood.routing;

import io.raftwood.bytes.Bytes;
import io.raftwood.concurrent.Futures;
import io.raftwood.peer.NodeAddress;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.peer.PeerTransport;
import io.raftwood.raft.Command;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.RetryKey;
import io.raftwood.raft.entry.BundleCodec;
import io.raftwood.raft.entry.IfCached;
import io.raftwood.raft.failure.DiskFullException;
import io.raftwood.raft.failure.LevelTooLowException;
import io.raftwood.raft.failure.OverloadedException;
import io.raftwood.raft.queue.BatchDelay;
import io.raftwood.raft.queue.ProposalQueue;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;

/**
 * Forwards requests to leaders, in batches. A message costs more than the request in it, so while
 * two messages to a group are in flight, further requests queue and are then sent together. A lone
 * request is sent at once, and messages to a distant leader {@linkplain BatchDelay#overlaps
 * overlap}.
 *
 * <p>Never batched: commands with a client's idempotency key, which may be retried; slow queries;
 * large commands. Writes that the leader finds too expensive for one turn are sent again singly.
 * Thread-safe; never blocks.
 */
final class Forwarder {
  /** Per lane, as the proposal queue has entries in flight between near nodes. */
  private static final int MESSAGES_IN_FLIGHT = 2;

  /** A node that is silent this long may be down, so requests stop queueing for its reply. */
  private static final long SILENCE_NANOS = 20_000_000;

  private static final int LARGE_BYTES = 16 << 10;

  private final PeerTransport transport;
  private final RequestRules rules;
  private final LongSupplier nanoTime;
  private final BatchDelay.Alarm alarm;
  private final Map<Destination, Lane> lanes = new ConcurrentHashMap<>();

  /**
   * Queries that are short by {@code rules} may be batched.
   *
   * @param nanoTime as {@link System#nanoTime}
   */
  Forwarder(
      PeerTransport transport, RequestRules rules, LongSupplier nanoTime, BatchDelay.Alarm alarm) {
    this.transport = transport;
    this.rules = rules;
    this.nanoTime = nanoTime;
    this.alarm = alarm;
  }

  /**
   * The fields that all requests of one message share.
   *
   * @param consistency of reads; empty for writes
   * @param patience the power of two below the milliseconds left: none waits much longer than it
   *     would alone
   */
  private record Destination(
      NodeAddress address,
      String group,
      int slotEpoch,
      Optional<ReadConsistency> consistency,
      int patience,
      Duration grace) {}

  /** A request that waits for its reply. */
  private record Asked(
      ForwardRequest request, Deadline deadline, CompletableFuture<ForwardReply.Result> reply) {
    int bytes() {
      return request instanceof ForwardRequest.Write write ? write.command().payload().length() : 0;
    }
  }

  /**
   * Sends to the node at {@code address}. The future fails with the node's failure, with a {@link
   * io.raftwood.peer.PeerException}, or with a {@link io.raftwood.bytes.MalformedBytesException}.
   *
   * @param grace how much longer than {@code timeout} to wait for the reply
   */
  CompletableFuture<ForwardReply.Result> send(
      NodeAddress address, ForwardRequest request, Duration timeout, Duration grace) {
    if (!travelsWithOthers(request)) {
      return sendAlone(address, request, timeout.plus(grace));
    }
    if (!(request instanceof ForwardRequest.Read read)) {
      return enqueue(address, request, timeout, grace);
    }
    // A query that waits for the disk would hold up its lane, so it is declined and sent alone.
    Deadline deadline = Deadline.after(timeout);
    return enqueue(
            address, with(read, IfCached.wrap(read.query()), read.timeLeftMillis()), timeout, grace)
        .thenCompose(reply -> {
          if (!reply.result().equals(IfCached.MISSED)) {
            return CompletableFuture.completedFuture(reply);
          }
          long left = Math.max(1, deadline.remainingMillis());
          return sendAlone(address, with(read, read.query(), left), Duration.ofMillis(left));
        });
  }

  private static ForwardRequest with(ForwardRequest.Read read, Query query, long millisLeft) {
    return new ForwardRequest.Read(read.group(), millisLeft, read.consistency(), query);
  }

  private CompletableFuture<ForwardReply.Result> enqueue(
      NodeAddress address, ForwardRequest request, Duration timeout, Duration grace) {
    Optional<ReadConsistency> consistency =
        request instanceof ForwardRequest.Read read
            ? Optional.of(read.consistency())
            : Optional.empty();
    int patience = Long.SIZE - Long.numberOfLeadingZeros(timeout.toMillis());
    Asked asked = new Asked(request, Deadline.after(timeout), new CompletableFuture<>());
    lanes
        .computeIfAbsent(
            new Destination(
                address, request.group(), request.slotEpoch(), consistency, patience, grace),
            Lane::new)
        .add(asked);
    return asked.reply();
  }

  private boolean travelsWithOthers(ForwardRequest request) {
    if (request instanceof ForwardRequest.Write write) {
      Command command = write.command();
      return (command.idempotencyKey().isEmpty()
              || RetryKey.of(command.idempotencyKey()).isPresent())
          && command.family() != Family.BUNDLE.id()
          && command.payload().length() <= LARGE_BYTES;
    }
    Query query = ((ForwardRequest.Read) request).query();
    return query.family() != Family.BUNDLE.id() && rules.isShort(query);
  }

  private CompletableFuture<ForwardReply.Result> sendAlone(
      NodeAddress address, ForwardRequest request, Duration timeout) {
    return transport
        .call(address, PeerMessageKind.FORWARD, request.encode(), timeout)
        .thenApply(bytes -> ForwardReply.decode(request.group(), bytes));
  }

  /** The requests to one destination. */
  private final class Lane {
    private final Destination destination;
    private final Queue<Asked> waiting = new ArrayDeque<>();
    private final BatchDelay delay;
    private int inFlight;
    private long lastSentNanos;
    private boolean watchesSilence;

    Lane(Destination destination) {
      this.destination = destination;
      delay =
          BatchDelay.ofReturning(
              nanoTime, alarm, () -> transport.distanceNanos(destination.address()));
    }

    void add(Asked asked) {
      List<Asked> next;
      synchronized (this) {
        waiting.add(asked);
        next = next();
      }
      send(next);
    }

    private void replied(long sentNanos, int requests) {
      List<Asked> next;
      synchronized (this) {
        inFlight--;
        delay.replied(sentNanos, requests, waiting.size());
        next = next();
      }
      send(next);
    }

    private void sendDelayed() {
      List<Asked> next;
      synchronized (this) {
        next = next();
      }
      send(next);
    }

    private List<Asked> next() {
      long now = nanoTime.getAsLong();
      List<Asked> next = take(now);
      long untilSilent = lastSentNanos + SILENCE_NANOS - now;
      if (!waiting.isEmpty() && inFlight > 0 && untilSilent > 0 && !watchesSilence) {
        watchSilence(untilSilent);
      }
      return next;
    }

    /** The messages in flight may wait for many turns, and no further request may come. */
    private void watchSilence(long nanos) {
      watchesSilence = true;
      try {
        alarm.ring(
            nanos,
            () -> {
              synchronized (this) {
                watchesSilence = false;
              }
              sendDelayed();
            });
      } catch (RejectedExecutionException e) {
        // The node stops, which ends the messages in flight.
      }
    }

    private boolean isDue(long now) {
      if (delay.overlaps()) {
        return waiting.size() >= BundleCodec.QUERIES_MAX
            || delay.complete(waiting.size(), this::sendDelayed);
      }
      int most = delay.returning() ? 1 : MESSAGES_IN_FLIGHT;
      return (inFlight < most || now - lastSentNanos >= SILENCE_NANOS)
          && delay.complete(waiting.size(), this::sendDelayed);
    }

    private List<Asked> take(long now) {
      if (waiting.isEmpty() || !isDue(now)) {
        return List.of();
      }
      List<Asked> next = new ArrayList<>();
      int bytes = 0;
      while (!waiting.isEmpty()
          && next.size() < BundleCodec.QUERIES_MAX
          && bytes + waiting.element().bytes() <= ProposalQueue.BYTES_PER_ENTRY) {
        bytes += waiting.element().bytes();
        next.add(waiting.remove());
      }
      inFlight++;
      lastSentNanos = now;
      return next;
    }

    private void send(List<Asked> together) {
      if (together.isEmpty()) {
        return;
      }
      long left = Math.max(1, together.get(0).deadline().remainingMillis());
      long sentNanos = delay.now();
      sendAlone(destination.address(), bundle(together, left), destination.grace().plusMillis(left))
          .whenComplete((result, failure) -> {
            // Send the queued requests before completing the replies.
            replied(sentNanos, together.size());
            settle(together, result, failure);
          });
    }

    private void settle(List<Asked> together, ForwardReply.Result result, Throwable failure) {
      if (together.size() == 1) {
        settle(together.get(0), result, failure);
      } else if (failure == null
          ? result.equals(ForwardRequest.Write.DECLINED)
          : mayConcernSome(Futures.cause(failure))) {
        together.forEach(asked -> sendAgain(List.of(asked)));
      } else if (failure != null) {
        together.forEach(asked -> settle(asked, null, failure));
      } else {
        share(together, result);
      }
    }

    /**
     * Whether some requests may succeed alone: deletions need no disk space, small replies no
     * budget, and most commands no higher feature level.
     */
    private boolean mayConcernSome(Throwable refusal) {
      return refusal instanceof DiskFullException
          || refusal instanceof LevelTooLowException
          || refusal instanceof OverloadedException && destination.consistency().isPresent();
    }

    private void share(List<Asked> together, ForwardReply.Result result) {
      List<Bytes> parts;
      try {
        parts = BundleCodec.parts(result.result(), together.size());
      } catch (RuntimeException | OutOfMemoryError e) {
        // A future would swallow either, and these requests would never complete.
        together.forEach(asked -> settle(asked, null, e));
        return;
      }
      if (parts.size() < together.size()) {
        // Only queries are left out, after large replies. Sent singly, they might all return large
        // replies at once. Copied, since a view would retain those replies until the last query has
        // its own.
        sendAgain(List.copyOf(together.subList(parts.size(), together.size())));
      }
      for (int i = 0; i < parts.size(); i++) {
        together
            .get(i)
            .reply()
            .complete(new ForwardReply.Result(parts.get(i), result.index(), result.consistency()));
      }
    }

    private void sendAgain(List<Asked> together) {
      long left = Math.max(1, together.get(0).deadline().remainingMillis());
      sendAlone(destination.address(), bundle(together, left), destination.grace().plusMillis(left))
          .whenComplete((result, failure) -> settle(together, result, failure));
    }

    private void settle(Asked asked, ForwardReply.Result result, Throwable failure) {
      if (failure == null) {
        asked.reply().complete(result);
      } else {
        asked.reply().completeExceptionally(Futures.cause(failure));
      }
    }
  }

  private ForwardRequest bundle(List<Asked> together, long millisLeft) {
    ForwardRequest first = together.get(0).request();
    if (first instanceof ForwardRequest.Read read) {
      List<Query> queries =
          together.stream().map(asked -> ((ForwardRequest.Read) asked.request()).query()).toList();
      return new ForwardRequest.Read(
          read.group(),
          millisLeft,
          read.consistency(),
          queries.size() == 1
              ? queries.get(0)
              : BundleCodec.ofQueries(queries).routedBy(first.slotEpoch()));
    }
    List<Command> commands = new ArrayList<>(together.size());
    together.forEach(asked -> commands.add(((ForwardRequest.Write) asked.request()).command()));
    return new ForwardRequest.Write(
        first.group(),
        millisLeft,
        commands.size() == 1
            ? commands.get(0)
            : BundleCodec.ofCommands(commands).routedBy(first.slotEpoch()),
        commands.size() > 1);
  }
}
