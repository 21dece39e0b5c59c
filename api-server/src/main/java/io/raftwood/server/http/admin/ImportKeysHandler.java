package io.raftwood.server.http.admin;

import io.raftwood.backup.ArchivePage;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.KvLimits;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.SlotRule;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.redis.InDatabase;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.store.RedisStore;
import io.raftwood.server.client.LongReads;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.IdempotencyKey;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * {@code admin/import/present} and {@code admin/import/remove}: let an import skip or replace a
 * whole Redis key, since {@code admin/import} adds to an existing object. The body has the names,
 * as items, and {@code db} their database. Runs on {@link LongReads}.
 */
public final class ImportKeysHandler {
  private final RedisStore store;
  private final KvGroups groups;
  private final LongReads reads;

  /** For the keys and objects of {@code store}. */
  public ImportKeysHandler(RedisStore store, KvGroups groups, LongReads reads) {
    this.store = store;
    this.groups = groups;
    this.reads = reads;
  }

  public List<Route> routes() {
    return List.of(
        RestoreHandler.withItems("admin/import/present", this::present),
        RestoreHandler.withItems("admin/import/remove", this::remove));
  }

  /** The names that belong to one group, and that group's reply. */
  private record Part(List<Bytes> names, RedisReply reply) {}

  private void present(ApiExchange call) {
    int database = database(call);
    reply(call, Optional.empty(), names -> eachExists(database, names), ImportKeysHandler::found);
  }

  private static int database(ApiExchange call) {
    return call.query().first("db").isEmpty()
        ? 0
        : (int) AdminParameters.number(call, "db", KvLimits.DATABASES - 1);
  }

  private static RedisCommand eachExists(int database, List<Bytes> names) {
    return new RedisTransaction(
        Map.of(),
        names.stream()
            .map(name -> InDatabase.of(database, new RedisRead.Exists(List.of(name))))
            .toList());
  }

  private static Reply found(List<Part> parts) {
    List<Bytes> found = new ArrayList<>();
    for (Part part : parts) {
      List<RedisReply> counts = ((RedisReply.Array) part.reply).replies();
      IntStream.range(0, counts.size())
          .filter(i -> ((RedisReply.Number) counts.get(i)).number() > 0)
          .forEach(i -> found.add(part.names.get(i)));
    }
    return Reply.body(Outcome.OK, ArchivePage.encodeItems(found), "application/octet-stream");
  }

  private void remove(ApiExchange call) {
    int database = database(call);
    reply(
        call,
        IdempotencyKey.of(call),
        names -> InDatabase.of(database, new RedisWrite.Delete(names)),
        parts -> Reply.of(Outcome.OK));
  }

  private void reply(
      ApiExchange call,
      Optional<Bytes> idempotencyKey,
      Function<List<Bytes>, RedisCommand> command,
      Function<List<Part>, Reply> reply) {
    int database = database(call);
    List<Bytes> names = names(call.body());
    RequestOptions options =
        new RequestOptions(
            ReadConsistency.LINEARIZABLE, false, call.deadline(), idempotencyKey, reads.executor());
    // These commands are refused only if their keys hold too much together.
    Function<List<Part>, Reply> checked =
        parts ->
            parts.stream().anyMatch(part -> part.reply instanceof RedisReply.Error)
                ? Reply.of(Outcome.PAGE_TOO_LARGE)
                : reply.apply(parts);
    call.respondFrom(
        reads,
        () ->
            groups
                .replanning(options, planned -> inGroups(database, names, command, planned))
                .thenApply(checked));
  }

  private CompletableFuture<List<Part>> inGroups(
      int database,
      List<Bytes> names,
      Function<List<Bytes>, RedisCommand> command,
      RequestOptions options) {
    List<KvGroups.Group> all = groups.groups();
    if (all.isEmpty()) {
      return CompletableFuture.failedFuture(
          new GroupUnavailableException("this node does not know the cluster map yet"));
    }
    SlotRule rule = groups.rule().in(database);
    List<CompletableFuture<Part>> parts = new ArrayList<>();
    for (KvGroups.Group group : all) {
      List<Bytes> own =
          names.stream().filter(name -> group.slots().contains(rule.slotOf(name))).toList();
      if (!own.isEmpty()) {
        parts.add(
            store
                .execute(command.apply(own), options)
                .thenApply(done -> new Part(own, done.value())));
      }
    }
    return CompletableFuture.allOf(parts.toArray(new CompletableFuture<?>[0]))
        .thenApply(done -> parts.stream().map(CompletableFuture::join).toList());
  }

  private static List<Bytes> names(Bytes body) {
    try {
      List<Bytes> names = ArchivePage.decodeItems(body);
      if (body.length() > KvLimits.PAGE_BYTES_MAX) {
        throw new RequestRefusedException(Outcome.TOO_LONG, "body");
      }
      if (names.stream()
          .anyMatch(name -> name.isEmpty() || name.length() > KvLimits.KEY_BYTES_MAX)) {
        throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, "key");
      }
      return names;
    } catch (MalformedBytesException e) {
      throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, "body");
    }
  }
}
