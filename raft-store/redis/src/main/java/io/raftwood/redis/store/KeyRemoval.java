package io.raftwood.redis.store;

import io.raftwood.bytes.Bytes;
import io.raftwood.concurrent.Futures;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.scan.Shard;
import io.raftwood.kv.scan.StepLoop;
import io.raftwood.raft.Family;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.SlotRange;
import io.raftwood.raft.failure.LevelTooLowException;
import io.raftwood.raft.failure.ReplicationException;
import io.raftwood.redis.InternalCommand;
import io.raftwood.redis.LimitErrors;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.codec.InvocationCodec;
import io.raftwood.redis.codec.RedisReplyCodec;
import io.raftwood.redis.codec.RedisWriteCodec;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * The flush below feature level 8. Deletes the keys and objects of all groups, in batches, so that
 * other clients are served meanwhile. Keys written meanwhile may remain. For one command.
 */
final class KeyRemoval {
  private RequestOptions options;
  private DatabaseClient database;
  private KvGroups.Group group;
  private Optional<Bytes> place = Optional.empty();

  /** Whether some keys are gone. */
  private boolean begun;

  /** Whether the feature level may know the steps of a flush; else they are plain deletes. */
  private boolean flush = true;

  /** Whether at least one database has been cleared. */
  private boolean cleared;

  private KeyRemoval(RequestOptions options) {
    this.options = options;
  }

  /** Fails as {@link KvGroups#query} and {@link GroupClient#write} if no key is gone then. */
  static CompletableFuture<RedisReply> run(List<DatabaseClient> databases, RequestOptions options) {
    KeyRemoval removal = new KeyRemoval(options);
    Iterator<DatabaseClient> left = databases.iterator();
    return StepLoop.run(() -> removal.clear(left.next()).thenApply(done -> left.hasNext()))
        .handle((done, failure) -> failure == null ? RedisReply.OK : removal.unfinished(failure));
  }

  /** Begins again if a group splits meanwhile. */
  private CompletableFuture<Void> clear(DatabaseClient next) {
    database = next;
    return next.replanning(options, this::clearGroups).thenRun(() -> cleared = true);
  }

  private CompletableFuture<Void> clearGroups(RequestOptions planned) {
    options = planned;
    Iterator<Shard> rest = Shard.of(database, Bytes.EMPTY).iterator();
    return voidReceipts()
        .thenCompose(
            done -> StepLoop.run(() -> clearGroup(rest.next()).thenApply(one -> rest.hasNext())))
        .thenCompose(done -> voidReceipts());
  }

  private CompletableFuture<Void> clearGroup(Shard shard) {
    group = shard.group();
    place = Optional.empty();
    ObjectScan objects =
        new ObjectScan(database, database, options, SlotRange.ALL, Optional.empty());
    return StepLoop.run(this::step)
        .thenCompose(done -> StepLoop.run(() -> objects(objects, shard)));
  }

  /**
   * A key whose last element a blocked client has popped is in no listing, but the element may go
   * back. That must happen neither behind the removal nor after it.
   */
  private CompletableFuture<Void> voidReceipts() {
    Bytes flush = InvocationCodec.encode(InternalCommand.FLUSH.with(database.database(), 0));
    return CompletableFuture.allOf(
        database.groups().stream()
            .map(each -> StepLoop.run(() -> voidReceipts(each, flush)))
            .toArray(CompletableFuture[]::new));
  }

  /** Returns whether to retry. Below the level of receipts there are none. */
  private CompletableFuture<Boolean> voidReceipts(KvGroups.Group each, Bytes flush) {
    return database
        .client()
        .write(each.slots().from(), Family.REDIS.id(), flush, options)
        .thenApply(done -> RedisReplyCodec.decode(done.value()).equals(RedisErrors.CROWDED))
        .exceptionallyCompose(
            failure ->
                failure.getCause() instanceof LevelTooLowException
                    ? CompletableFuture.completedFuture(false)
                    : CompletableFuture.failedFuture(failure));
  }

  /** Reports a partial flush as such, since most failures would claim that nothing was done. */
  private RedisReply unfinished(Throwable thrown) {
    Throwable failure = Futures.cause(thrown);
    if (failure instanceof LevelTooLowException && cleared) {
      // Database 0 is done, and at that level there are no others.
      return RedisReply.OK;
    }
    if (!begun || !(failure instanceof ReplicationException)) {
      throw new CompletionException(failure);
    }
    return RedisErrors.partialFlush(failure.getMessage());
  }

  private CompletableFuture<Boolean> step() {
    KvQuery next =
        new KvQuery.Scan(Bytes.EMPTY, Bytes.EMPTY, place, KvLimits.PAGE_RECORDS_MAX, false);
    return database
        .query(group.name(), next, options)
        .thenCompose(reply -> remove((KvResult.Page) reply.value()));
  }

  private CompletableFuture<Boolean> remove(KvResult.Page page) {
    return remove(page.records().stream().map(key -> key.id().name()).toList())
        .thenApply(done -> !done || goOn(page));
  }

  private CompletableFuture<Boolean> objects(ObjectScan walk, Shard shard) {
    return walk.nextOf(List.of(shard))
        .thenCompose(names -> StepLoop.run(() -> remove(names).thenApply(done -> !done)))
        .thenApply(done -> walk.hasNext());
  }

  /** Removes names of {@link #group}; false if that has to be retried. */
  private CompletableFuture<Boolean> remove(List<Bytes> names) {
    if (names.isEmpty()) {
      return CompletableFuture.completedFuture(true);
    }
    Bytes delete = RedisWriteCodec.encode(new RedisWrite.Delete(names, flush));
    return database
        .write(group.slots().from(), Family.REDIS.id(), delete, options)
        .thenCompose(done -> removed(names, RedisReplyCodec.decode(done.value())))
        .exceptionallyCompose(this::againAsDelete);
  }

  private CompletableFuture<Boolean> againAsDelete(Throwable thrown) {
    if (!flush || !(thrown.getCause() instanceof LevelTooLowException)) {
      return CompletableFuture.failedFuture(thrown);
    }
    flush = false;
    return CompletableFuture.completedFuture(false);
  }

  private CompletableFuture<Boolean> removed(List<Bytes> names, RedisReply reply) {
    if (LimitErrors.is(LimitErrors.WORK, reply)) {
      // Large values without a summary are read. A single one is never too much.
      int half = names.size() / 2;
      return remove(names.subList(0, half))
          .thenCompose(
              done ->
                  done
                      ? remove(names.subList(half, names.size()))
                      : CompletableFuture.completedFuture(false));
    }
    // Retry if other commands have used up the log entry's budget.
    boolean done = !reply.equals(RedisErrors.CROWDED);
    begun |= done;
    return CompletableFuture.completedFuture(done);
  }

  private boolean goOn(KvResult.Page page) {
    place = page.last();
    return !page.end();
  }
}
