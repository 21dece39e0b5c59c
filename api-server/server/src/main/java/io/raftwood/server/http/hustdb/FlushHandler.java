package io.raftwood.server.http.hustdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.cache.CacheCommand;
import io.raftwood.cache.CacheResult;
import io.raftwood.cache.CacheStore;
import io.raftwood.kv.scan.StepLoop;
import io.raftwood.raft.ClientKey;
import io.raftwood.raft.RequestOptions;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.store.GroupStore;
import io.raftwood.server.client.AuditedRemoval;
import io.raftwood.server.client.Failure;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.http.call.Access;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.DatabaseParameter;
import io.raftwood.server.http.call.IdempotencyKey;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/**
 * {@code POST /db/N/flush}: empties one of the databases 1 to 15, first in the data groups and then
 * in the cache. In the other order, a reader could fill the cache again from data that is about to
 * go. Runs on I/O threads.
 */
public final class FlushHandler {
  /** Some milliseconds of work on the apply thread. */
  private static final int PAGE_NAMES = 2000;

  private final GroupStore data;
  private final CacheService cache;

  public FlushHandler(GroupStore data, CacheService cache) {
    this.data = data;
    this.cache = cache;
  }

  /** The route has the statuses of a batch, since no client of hustdb expects 404 from it. */
  public List<Route> routes() {
    return List.of(Route.only("POST", "flush", OutcomeGroup.BATCH, this::flush).with(Access.WRITE));
  }

  private void flush(ApiExchange call) {
    int database = call.database();
    AuditedRemoval removal =
        call.audit("flush", " databases=" + database + " command=/db/" + database + "/flush");
    if (database == 0) {
      throw new RequestRefusedException(
          Outcome.WRONG_DATABASE, "only databases 1 to 15 can be flushed, by /db/N/flush");
    }
    // Whoever sends a table or a prefix means to delete less than everything.
    for (String name : call.query().names()) {
      if (!name.equals(DatabaseParameter.NAME)) {
        throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, name);
      }
    }
    Optional<ClientKey> key = IdempotencyKey.given(call);
    RequestOptions options = RequestOptions.linearizable(call.deadline(), call.executor());
    RequestOptions audited =
        options.withFlushes((group, report) -> removal.appliedAt(group, report.index()));
    call.respondWhen(
        data.flushWhole(database, audited.withKey(key.map(ClientKey::encode)))
            .thenCompose(done ->
                done.value() instanceof RedisReply.Error error
                    ? CompletableFuture.completedFuture(failed(database, error))
                    : clearCache(database, key, options)),
        reply -> reply);
  }

  private static Reply failed(int database, RedisReply.Error error) {
    boolean refused = error.equals(RedisErrors.flushRefusal(database));
    return Reply.of(refused ? Outcome.CHANGE_REFUSED : Outcome.PARTIAL, error.message());
  }

  /** Each page has a key of its own, so a retry goes on where the first request has stopped. */
  private CompletableFuture<Reply> clearCache(
      int database, Optional<ClientKey> key, RequestOptions options) {
    if (cache.isOff().getAsBoolean()) {
      return CompletableFuture.completedFuture(Reply.of(Outcome.OK));
    }
    CacheStore entries = cache.store().in(database);
    AtomicReference<Bytes> from = new AtomicReference<>(Bytes.EMPTY);
    AtomicInteger pages = new AtomicInteger();
    return StepLoop.run(
            () -> {
              int page = pages.incrementAndGet();
              Optional<Bytes> pageKey =
                  key.map(whole -> IdempotencyKey.ofLine(whole, page).encode());
              return entries
                  .execute(new CacheCommand.Clear(from.get(), PAGE_NAMES), options.withKey(pageKey))
                  .thenApply(done -> {
                    if (done.value() instanceof CacheResult.Found next) {
                      from.set(next.value());
                      return true;
                    }
                    return false;
                  });
            })
        .handle((_, failure) -> failure == null ? Reply.of(Outcome.OK) : cacheLeft(failure));
  }

  private static Reply cacheLeft(Throwable failure) {
    return Reply.of(
        Outcome.PARTIAL,
        "only cache entries may be left, repeat the request: " + Failure.of(failure).detail());
  }
}
