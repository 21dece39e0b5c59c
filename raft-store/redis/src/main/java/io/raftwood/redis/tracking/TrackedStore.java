package io.raftwood.redis.tracking;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.Footprint;
import io.raftwood.redis.InDatabase;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.store.ConnectionStore;
import io.raftwood.slot.DatabaseKey;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * The store of a tracking connection, which tells the table of each request before executing it.
 *
 * @param tracksReads whether the keys that are read enter the table
 * @param noLoop whether the client is not told of its own writes
 */
public record TrackedStore(
    ConnectionStore store, Invalidator node, Tracker tracker, boolean tracksReads, boolean noLoop)
    implements ConnectionStore {
  /** Each key that is checked for {@link #afterInvalidations} costs a lookup on an I/O thread. */
  private static final int AWAITED_KEYS_MAX = 256;

  @Override
  public CompletableFuture<Replicated<RedisReply>> execute(
      RedisCommand command, RequestOptions options) {
    List<RedisCommand> commands =
        command instanceof RedisTransaction transaction ? transaction.calls() : List.of(command);
    return run(commands, options, own -> store.execute(command, own));
  }

  @Override
  public CompletableFuture<Optional<List<RedisReply>>> executeRun(
      List<RedisCommand> run, RequestOptions options) {
    return run(run, options, own -> store.executeRun(run, own));
  }

  @Override
  public List<RedisReply> getByLease(List<Bytes> keys) {
    node.table().readsIn(tracker, tracksReads ? DatabaseSet.of(0) : DatabaseSet.NONE);
    node.table().requested(tracker, keys, tracksReads);
    return store.getByLease(keys);
  }

  private <T> CompletableFuture<T> run(
      List<RedisCommand> commands,
      RequestOptions options,
      Function<RequestOptions, CompletableFuture<T>> send) {
    commands.forEach(command -> register(node.table(), tracker, command, tracksReads));
    if (commands.stream().noneMatch(RedisCommand::writes)) {
      return send.apply(options);
    }
    return send.apply(
            noLoop ? options.withOrigins(origin -> node.table().ignore(tracker, origin)) : options)
        .thenCompose(reply -> afterInvalidations(commands, reply, options.executor()));
  }

  static void register(
      TrackingTable table, Tracker tracker, RedisCommand command, boolean tracksReads) {
    boolean watch =
        InDatabase.unwrap(command) instanceof RedisRead.Inspect inspect
            && inspect.trait() == RedisRead.Trait.REVISION;
    boolean reads = command.has(CommandFlag.SCRIPT) || !command.writes() && !watch;
    if (tracksReads && reads) {
      table.readsIn(tracker, databasesOf(command));
    }
    table.requested(tracker, RedisTransaction.keys(command), tracksReads && reads);
  }

  /** A script may select any database. */
  private static DatabaseSet databasesOf(RedisCommand read) {
    return read.has(CommandFlag.SCRIPT)
        ? DatabaseSet.ALL
        : DatabaseSet.of(
            Footprint.of(read).keys().stream().mapToInt(DatabaseKey::database).toArray());
  }

  /** An application expects to read its own write, and so must not find the old value cached. */
  private <T> CompletableFuture<T> afterInvalidations(
      List<RedisCommand> commands, T reply, Executor executor) {
    List<DatabaseKey> cached =
        commands.stream()
            .filter(RedisCommand::writes)
            .flatMap(command -> Footprint.of(command).keys().stream())
            .limit(AWAITED_KEYS_MAX)
            .filter(key ->
                node.table().isTracked(key.name(), other -> !noLoop || !other.equals(tracker)))
            .toList();
    return cached.isEmpty()
        ? CompletableFuture.completedFuture(reply)
        : node.awaitWrites(cached, executor).thenApplyAsync(seen -> reply, executor);
  }
}
