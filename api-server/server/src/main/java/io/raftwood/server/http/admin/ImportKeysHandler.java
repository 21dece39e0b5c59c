package io.raftwood.server.http.admin;

import io.raftwood.backup.ArchivePage;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.KvLimits;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.redis.InDatabase;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.machine.CommandTable;
import io.raftwood.redis.store.RedisStore;
import io.raftwood.server.client.LongReads;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.IdempotencyKey;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import io.raftwood.slot.SlotRule;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * {@code admin/import/present}, {@code sizes} and {@code remove}: let an import skip, measure or
 * replace a whole Redis key, since {@code admin/import} adds to an existing object. The body has
 * the names, as items, and {@code db} their database. Runs on {@link LongReads}.
 */
public final class ImportKeysHandler {
  private static final Bytes SAMPLES = Bytes.utf8("100");
  private static final RedisReply LIST = new RedisReply.Status("list");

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
        RestoreHandler.withItems("admin/import/present", this::present).readOnly(),
        RestoreHandler.withItems("admin/import/sizes", this::sizes).readOnly(),
        RestoreHandler.withItems("admin/import/remove", this::remove));
  }

  /** The names that belong to one group, and that group's reply. */
  private record Part(List<Bytes> names, RedisReply reply) {}

  /** What is asked of the group that has all these names. */
  private interface Question {
    CompletableFuture<RedisReply> ask(List<Bytes> names, RequestOptions options);
  }

  private void present(ApiExchange call) {
    int database = database(call);
    if (AdminParameters.flag(call, "lists")) {
      // The command line of release 1.3 asks this when it merges an export.
      askEach(
          call,
          each(name -> InDatabase.of(database, new RedisRead.Inspect(name, RedisRead.Trait.TYPE))),
          (name, type) -> Optional.of(name).filter(found -> type.equals(LIST)));
    } else {
      askEach(call, existence(database), (name, count) -> positive(count).map(found -> name));
    }
  }

  /** An import mostly finds all of its names absent, or all present, which one count shows. */
  private Question existence(int database) {
    Function<List<Bytes>, RedisCommand> count =
        names -> InDatabase.of(database, new RedisRead.Exists(names));
    return (names, options) ->
        execute(count.apply(names), options)
            .thenCompose(reply ->
                reply instanceof RedisReply.Number(long found) && found % names.size() == 0
                    ? CompletableFuture.completedFuture(
                        new RedisReply.Array(Collections.nCopies(names.size(), reply)))
                    : each(name -> count.apply(List.of(name))).ask(names, options));
  }

  private Question each(Function<Bytes, RedisCommand> read) {
    return (names, options) ->
        execute(new RedisTransaction(Map.of(), names.stream().map(read).toList()), options);
  }

  private CompletableFuture<RedisReply> execute(RedisCommand command, RequestOptions options) {
    return store.execute(command, options).thenApply(done -> done.value());
  }

  private void sizes(ApiExchange call) {
    int database = database(call);
    askEach(
        call,
        each(name -> usage(database, name)),
        (name, size) ->
            positive(size).map(bytes -> new ByteWriter().u64(bytes).raw(name).toBytes()));
  }

  private static Optional<Long> positive(RedisReply reply) {
    return reply instanceof RedisReply.Number found && found.number() > 0
        ? Optional.of(found.number())
        : Optional.empty();
  }

  private static RedisCommand usage(int database, Bytes name) {
    List<Bytes> words =
        List.of(Bytes.utf8("memory"), Bytes.utf8("usage"), name, Bytes.utf8("samples"), SAMPLES);
    return CommandTable.parse("memory", words, database).orElseThrow();
  }

  private static int database(ApiExchange call) {
    return call.query().first("db").isEmpty()
        ? 0
        : (int) AdminParameters.number(call, "db", KvLimits.DATABASES - 1);
  }

  /** Responds with the {@code item}, if any, for each name and its reply to {@code question}. */
  private void askEach(
      ApiExchange call, Question question, BiFunction<Bytes, RedisReply, Optional<Bytes>> item) {
    reply(call, Optional.empty(), question, parts -> found(parts, item));
  }

  private static Reply found(
      List<Part> parts, BiFunction<Bytes, RedisReply, Optional<Bytes>> item) {
    List<Bytes> found = new ArrayList<>();
    for (Part part : parts) {
      List<RedisReply> replies = ((RedisReply.Array) part.reply).replies();
      for (int i = 0; i < replies.size(); i++) {
        if (replies.get(i) instanceof RedisReply.Error) {
          return Reply.of(Outcome.PAGE_TOO_LARGE);
        }
        item.apply(part.names.get(i), replies.get(i)).ifPresent(found::add);
      }
    }
    return Reply.body(Outcome.OK, ArchivePage.encodeItems(found), "application/octet-stream");
  }

  private void remove(ApiExchange call) {
    int database = database(call);
    reply(
        call,
        IdempotencyKey.given(call).map(key -> key.ofPart(name -> name).encode()),
        (names, options) -> execute(InDatabase.of(database, new RedisWrite.Delete(names)), options),
        parts -> Reply.of(Outcome.OK));
  }

  private void reply(
      ApiExchange call,
      Optional<Bytes> idempotencyKey,
      Question question,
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
                .replanning(options, planned -> inGroups(database, names, question, planned))
                .thenApply(checked));
  }

  private CompletableFuture<List<Part>> inGroups(
      int database, List<Bytes> names, Question question, RequestOptions options) {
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
        parts.add(question.ask(own, options).thenApply(reply -> new Part(own, reply)));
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
