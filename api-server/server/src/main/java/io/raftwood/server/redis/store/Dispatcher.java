package io.raftwood.server.redis.store;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.bytes.Bytes;
import io.raftwood.memory.ByteBudget;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisListing;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.eviction.LimitGate;
import io.raftwood.redis.store.ConnectionStore;
import io.raftwood.redis.store.GroupStore;
import io.raftwood.redis.store.LeaseReads;
import io.raftwood.server.client.LongReads;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;

/**
 * The route of a data command, from a connection that has checked its user's rights to the groups:
 *
 * <ol>
 *   <li>{@link #read} serves a read under the lease, or chooses its thread.
 *   <li>{@link #send} does this node's part of scripts.
 *   <li>{@link #toGroups} decodes the payloads of {@code RESTORE}.
 * </ol>
 *
 * <p>A command can need several steps: a script may only read, and a transaction may hold anything.
 */
public final class Dispatcher implements ConnectionStore {
  private final RedisBackend backend;
  private final GroupStore groups;
  private final LeaseReads leases;
  private final LimitGate limits;
  private final ReadOffload offload;
  private final ScriptGuard guard;
  private final RestoreRequests restores;

  /** Decoded payloads are charged to {@code memory}. */
  public Dispatcher(
      RedisBackend backend,
      NodeScripts loaded,
      LongReads threads,
      ByteBudget memory,
      PrometheusRegistry registry) {
    this.backend = backend;
    groups = backend.groups();
    leases = backend.leases();
    limits = backend.limits();
    offload = new ReadOffload(this::send, threads);
    ScriptRequests scripts = new ScriptRequests(this::toGroups, loaded);
    guard = new ScriptGuard(scripts::execute, System::nanoTime, registry);
    restores = new RestoreRequests(groups, threads, memory);
  }

  @Override
  public CompletableFuture<Replicated<RedisReply>> execute(
      RedisCommand command, RequestOptions options) {
    limits.touch(command);
    if (!command.writes()) {
      return read(command, options);
    }
    // A bundle is proposed later, by its owner.
    return options.bundle().isPresent()
        ? send(command, options)
        : backend.pushing(List.of(command), () -> send(command, options));
  }

  /**
   * An object's size is not known in advance, and most are small: so a brief attempt comes first.
   */
  private CompletableFuture<Replicated<RedisReply>> read(
      RedisCommand read, RequestOptions options) {
    boolean anySize = ReadOffload.isOfAnySize(read);
    RedisCommand attempt = anySize ? ReadOffload.brief(read) : read;
    if (options.consistency() == ReadConsistency.LEASE && options.bundle().isEmpty()) {
      Optional<RedisReply> reply = leases.read(attempt);
      if (reply.isPresent()) {
        return offloadIfLong(read, new Replicated<>(reply.get(), -1, false), options);
      }
    }
    if (ReadOffload.skipsAttempt(read)) {
      return offload.execute(read, options);
    }
    CompletableFuture<Replicated<RedisReply>> reply = send(attempt, options);
    return anySize ? reply.thenCompose(done -> offloadIfLong(read, done, options)) : reply;
  }

  private CompletableFuture<Replicated<RedisReply>> offloadIfLong(
      RedisCommand read, Replicated<RedisReply> reply, RequestOptions options) {
    // A bundled read is retried alone: large replies must not wait for each other.
    return reply.value().equals(RedisErrors.LONG) && options.bundle().isEmpty()
        ? offload.execute(read, options)
        : CompletableFuture.completedFuture(reply);
  }

  private CompletableFuture<Replicated<RedisReply>> send(
      RedisCommand command, RequestOptions options) {
    return ScriptRequests.isOfScripts(command)
        ? guard.execute(command, options)
        : toGroups(command, options);
  }

  private CompletableFuture<Replicated<RedisReply>> toGroups(
      RedisCommand command, RequestOptions options) {
    return RestoreRequests.restores(command)
        ? restores.execute(command, options)
        : groups.execute(command, options);
  }

  /** A run takes none of the steps, so one with a payload to decode is declined. */
  @Override
  public CompletableFuture<Optional<List<RedisReply>>> executeRun(
      List<RedisCommand> run, RequestOptions options) {
    run.forEach(limits::touch);
    return run.stream().anyMatch(RestoreRequests::restores)
        ? CompletableFuture.completedFuture(Optional.empty())
        : backend.pushing(run, () -> groups.executeRun(run, options));
  }

  @Override
  public List<RedisReply> getByLease(List<Bytes> keys) {
    limits.touch(0, keys);
    return leases.get(keys);
  }

  /** See {@link GroupStore#list}; not for an I/O thread. */
  public CompletableFuture<Replicated<RedisReply>> list(
      RedisListing listing, RequestOptions options, LongConsumer memory) {
    return groups.list(listing, options, memory);
  }
}
