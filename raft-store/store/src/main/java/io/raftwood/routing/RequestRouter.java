package io.raftwood.routing;

import io.raftwood.bytes.Bytes;
import io.raftwood.peer.PeerTransport;
import io.raftwood.raft.Bundle;
import io.raftwood.raft.Command;
import io.raftwood.raft.CrowdedWrites;
import io.raftwood.raft.Family;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.Query;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.RetryKeys;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.ReplicationException;
import io.raftwood.raft.failure.SlotsMovedException;
import io.raftwood.raft.transaction.Transaction;
import io.raftwood.raft.transaction.TransactionCodec;
import io.raftwood.raft.transaction.TransactionResult;
import io.raftwood.raft.transaction.Transactions;
import io.raftwood.slot.RoutingKey;
import io.raftwood.slot.SlotRule;
import io.raftwood.slot.SlotSpan;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The request router: delivers commands and queries from any node to the replica that serves them.
 *
 * <p>A command is retried only while it was certainly not applied, or if it has an idempotency key:
 * then it also survives a leader that takes it and dies. A query is retried until its deadline; a
 * lease read that may be stale is served from any replica once no leader has replied for a while.
 * Thread-safe; never blocks. Futures complete on the options' executor, or are complete on return,
 * and fail with a {@link io.raftwood.raft.failure.ReplicationException} only.
 */
public final class RequestRouter implements GroupClient, Transactions {
  private static final Bytes CROWDED = TransactionCodec.encode(new TransactionResult.Crowded());

  private final GroupLocator locator;
  private final LocalReplicas replicas;
  private final RequestRules rules;
  private final Forwarder forwarder;
  private final PendingForwards pending;
  private final LargeCommands largeCommands;
  private final ReceivedResponseBudget arrived = new ReceivedResponseBudget();
  private final ScheduledExecutorService timer;
  private final long staleAfterNanos;
  private final Duration leaderSilence;

  /**
   * Lease reads that allow it fall back to stale reads after {@code staleAfter} without a leader.
   *
   * @param leaderSilence the time after which followers give up on a leader
   */
  public RequestRouter(
      GroupLocator locator,
      LocalReplicas replicas,
      PeerTransport transport,
      ScheduledExecutorService timer,
      Duration staleAfter,
      Duration leaderSilence,
      RequestRules rules) {
    this.locator = locator;
    this.replicas = replicas;
    this.rules = rules;
    this.forwarder =
        new Forwarder(
            transport,
            rules,
            System::nanoTime,
            (nanos, task) -> timer.schedule(task, nanos, TimeUnit.NANOSECONDS));
    this.largeCommands = new LargeCommands(timer);
    this.pending = new PendingForwards(timer);
    this.timer = timer;
    this.staleAfterNanos = staleAfter.toNanos();
    this.leaderSilence = leaderSilence;
  }

  @Override
  public CompletableFuture<Replicated<Bytes>> write(
      RoutingKey key, int family, Bytes command, RequestOptions options) {
    Command proposal = new Command(family, options.idempotencyKey(), command);
    return write(new Owner(locator, key), proposal, options);
  }

  /** Executes a command in the named group, whatever slots it owns. */
  public CompletableFuture<Replicated<Bytes>> write(
      String group, Command command, RequestOptions options) {
    return attempt(() -> Optional.of(group), command, options);
  }

  /**
   * Executes a command in the group that {@code owner} names at each attempt. The owner throws
   * {@link SlotsMovedException} if no single group has all that the command touches.
   */
  public CompletableFuture<Replicated<Bytes>> write(
      Supplier<Optional<String>> owner, Command command, RequestOptions options) {
    return options.bundle().isPresent()
        ? options.bundle().get().add(owner, command, options)
        : attempt(owner, command, options);
  }

  @Override
  public CompletableFuture<Replicated<TransactionResult>> execute(
      Supplier<Optional<String>> owner, Transaction transaction, RequestOptions options) {
    Command command =
        new Command(
            Family.TRANSACTION.id(),
            options.idempotencyKey(),
            TransactionCodec.encode(transaction));
    return CrowdedWrites.resend(options.alone(), CROWDED, () -> attempt(owner, command, options))
        .thenApply(done ->
            new Replicated<>(
                TransactionCodec.result(done.value()), done.appliedIndex(), done.stale()));
  }

  private CompletableFuture<Replicated<Bytes>> attempt(
      Supplier<Optional<String>> owner, Command command, RequestOptions options) {
    Optional<ReplicationException> refusal = rules.refusal(command);
    if (refusal.isPresent()) {
      return CompletableFuture.failedFuture(refusal.get());
    }
    return largeCommands.send(
        command.payload().length(),
        options,
        () -> new WriteAttempts(this, owner, command, options).run());
  }

  /** Evaluates a query in the group that {@code owner} names at each attempt. */
  public CompletableFuture<Replicated<Bytes>> read(
      Supplier<Optional<String>> owner, Query query, RequestOptions options) {
    return options.bundle().isPresent()
        ? options.bundle().get().add(owner, query, options)
        : attempt(owner, query, options);
  }

  private CompletableFuture<Replicated<Bytes>> attempt(
      Supplier<Optional<String>> owner, Query query, RequestOptions options) {
    Optional<ReplicationException> refusal = rules.refusal(query);
    return refusal.isPresent()
        ? CompletableFuture.failedFuture(refusal.get())
        : new ReadAttempts(this, owner, query, options).run();
  }

  @Override
  public CompletableFuture<Replicated<Bytes>> read(
      RoutingKey key, Query query, RequestOptions options) {
    return read(new Owner(locator, key), query, options);
  }

  /** Evaluates a query in the named group. */
  public CompletableFuture<Replicated<Bytes>> read(
      String group, Query query, RequestOptions options) {
    return attempt(() -> Optional.of(group), query, options);
  }

  /**
   * Evaluates a query from the replica of {@code group} on {@code node}: however far behind it is
   * if the options ask for {@link io.raftwood.raft.ReadConsistency#LOCAL}, else once it has every
   * acknowledged write. Fails with {@link io.raftwood.raft.failure.GroupUnavailableException} if
   * that replica does not reply, and with {@link io.raftwood.raft.failure.OverloadedException} if
   * its node is busy; no other node is ever asked.
   */
  public CompletableFuture<Replicated<Bytes>> readReplica(
      String node, String group, Query query, RequestOptions options) {
    Optional<ReplicationException> refusal = rules.refusal(query);
    if (refusal.isPresent()) {
      return CompletableFuture.failedFuture(refusal.get());
    }
    try {
      return new ReplicaRead(
              this, node, group, query.routedBy(slotEpochOf(group, options)), options)
          .run();
    } catch (SlotsMovedException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /** Names the data group of {@code key} at each attempt. */
  private record Owner(GroupLocator locator, RoutingKey key) implements Supplier<Optional<String>> {
    @Override
    public Optional<String> get() {
      return locator.groupOf(key);
    }
  }

  @Override
  public void countTogether(String command, List<Supplier<Optional<String>>> owners) {
    SlotSpan span = new SlotSpan();
    for (Supplier<Optional<String>> owner : owners) {
      if (owner instanceof Owner ofKey) {
        span.add(ofKey.key());
      }
    }
    locator.together(command, span);
  }

  /** A new bundle that is sent through this router; for one thread. */
  public Bundle bundle() {
    return new RoutedBundle(this, Optional.empty());
  }

  /** A bundle that survives its leader's death; its commands' families must take retry keys. */
  public Bundle bundle(RetryKeys keys) {
    return new RoutedBundle(this, Optional.of(keys));
  }

  /**
   * The slot epoch to send to {@code group}.
   *
   * @throws SlotsMovedException if the request was planned before it
   */
  int slotEpochOf(String group, RequestOptions options) {
    int epoch = locator.slotEpochOf(group);
    if (epoch > options.plannedAt().orElse(epoch)) {
      throw new SlotsMovedException(group);
    }
    return epoch;
  }

  /** Why a request has no group for now. */
  GroupUnavailableException noGroup() {
    return new GroupUnavailableException(
        locator.isRuleChanging()
            ? SlotRule.CHANGING
            : "this node does not know the cluster map yet");
  }

  public GroupLocator locator() {
    return locator;
  }

  LocalReplicas replicas() {
    return replicas;
  }

  ReceivedResponseBudget arrived() {
    return arrived;
  }

  RequestRules rules() {
    return rules;
  }

  PendingForwards pending() {
    return pending;
  }

  Forwarder forwarder() {
    return forwarder;
  }

  ScheduledExecutorService timer() {
    return timer;
  }

  long staleAfterNanos() {
    return staleAfterNanos;
  }

  Duration leaderSilence() {
    return leaderSilence;
  }
}
