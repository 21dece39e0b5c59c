package io.raftwood.server.http.redis;

import io.raftwood.bytes.Bytes;
import io.raftwood.json.JsonWriter;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.raft.Bundle;
import io.raftwood.raft.RequestOptions;
import io.raftwood.redis.GlobPattern;
import io.raftwood.redis.RedisListing;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.ScanPosition;
import io.raftwood.redis.store.GroupStore;
import io.raftwood.server.client.LongReads;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.client.settings.HustdbDialect;
import io.raftwood.server.http.call.Access;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.DatabaseParameter;
import io.raftwood.server.http.call.FormBody;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.RawQuery;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.RequestParameters;
import io.raftwood.server.http.call.Route;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * {@code redis/keys} and {@code redis/describe}: the keys of a database as Redis clients see them.
 * Both run on {@link LongReads}.
 */
public final class RedisKeysHandler {
  private static final RequestParameters PARAMETERS = new RequestParameters(HustdbDialect.DEFAULT);
  private static final int COUNT_DEFAULT = 100;
  private static final int COUNT_MAX = 10_000;
  private static final int PARAMETERS_MAX = 16;
  private static final int DESCRIBED_MAX = 1000;
  private static final int DESCRIBED_BYTES_MAX = 1 << 20;

  /** How many times a name is in memory on its way into the response. */
  private static final int COPIES = 6;

  private final GroupStore store;
  private final Supplier<Bundle> bundles;
  private final LongReads reads;

  /** Keys of {@code store}. */
  public RedisKeysHandler(GroupStore store, Supplier<Bundle> bundles, LongReads reads) {
    this.store = store;
    this.bundles = bundles;
    this.reads = reads;
  }

  public List<Route> routes() {
    return List.of(
        Route.withBody("redis/keys", OutcomeGroup.SCAN, this::keys).with(Access.READ_ANYWHERE),
        new Route(
                "/redis/describe",
                "redis/describe",
                OutcomeGroup.SCAN,
                true,
                "POST",
                this::describe)
            .with(Access.READ_ANYWHERE));
  }

  /** The database that the path or the login names, or else the parameter {@code db}. */
  public static int database(ApiExchange call, RawQuery query) {
    if (call.namedDatabase().isPresent()) {
      DatabaseParameter.check(call, query);
      return call.database();
    }
    return (int) within(0, KvLimits.DATABASES - 1, query, DatabaseParameter.NAME, 0);
  }

  private static long within(long least, long most, RawQuery query, String name, long ifAbsent) {
    long number = PARAMETERS.signed64(query, name).orElse(ifAbsent);
    if (number < least || number > most) {
      throw malformed(name);
    }
    return number;
  }

  private void keys(ApiExchange call) {
    RawQuery query = FormBody.parameters(call, PARAMETERS_MAX);
    int database = database(call, query);
    call.requireDatabases(DatabaseSet.of(database));
    boolean details = PARAMETERS.flag(query, "details", true);
    RedisListing scan = database == 0 ? scan(query) : new RedisListing.Of(database, scan(query));
    call.respondFrom(
        reads,
        () ->
            store
                .list(scan, options(call), bytes -> call.memory().add(COPIES * bytes))
                .thenCompose(step -> page(call, database, details, step.value())));
  }

  private static RedisListing scan(RawQuery query) {
    ScanPosition from =
        ScanPosition.ofCursor(PARAMETERS.signed64(query, "cursor").orElse(0))
            .orElseThrow(() -> malformed("cursor"));
    long count = within(1, COUNT_MAX, query, "count", COUNT_DEFAULT);
    String type = PARAMETERS.raw(query, "type").orElse("");
    if (type.isEmpty() || type.equals("object")) {
      return new RedisListing.Scan(from, pattern(query), count, Optional.empty(), type.isEmpty());
    }
    if (!type.equals("string") && ObjectType.of(type).isEmpty()) {
      throw malformed("type");
    }
    return new RedisListing.Scan(from, pattern(query), count, Optional.of(Bytes.utf8(type)));
  }

  private static GlobPattern pattern(RawQuery query) {
    return PARAMETERS
        .decoded(query, "match", KvLimits.KEY_BYTES_MAX)
        .map(GlobPattern::new)
        .orElse(GlobPattern.ALL);
  }

  private CompletableFuture<Reply> page(
      ApiExchange call, int database, boolean details, RedisReply step) {
    if (!(step instanceof RedisReply.Array parts)) {
      // A scan's only error is a pattern that is too expensive to match.
      throw new RequestRefusedException(Outcome.TOO_LONG, "match");
    }
    String cursor = bytes(parts.replies().get(0)).toUtf8();
    List<Bytes> names =
        ((RedisReply.Array) parts.replies().get(1))
            .replies().stream().map(RedisKeysHandler::bytes).sorted().toList();
    CompletableFuture<List<JsonWriter>> keys =
        details
            ? new KeyDescriptions(store, bundles, options(call), database).of(names)
            : CompletableFuture.completedFuture(
                names.stream().map(name -> new JsonWriter().base64("key", name)).toList());
    return keys.thenApply(all ->
        reply(new JsonWriter().put("keys", all).put("cursor", cursor.equals("0") ? null : cursor)));
  }

  private void describe(ApiExchange call) {
    int database = database(call, call.query());
    call.requireDatabases(DatabaseSet.of(database));
    List<Bytes> names = names(call.body());
    call.memory().add((long) COPIES * call.body().length());
    call.respondFrom(
        reads,
        () ->
            new KeyDescriptions(store, bundles, options(call), database)
                .of(names)
                .thenApply(all -> reply(new JsonWriter().put("keys", all))));
  }

  /** One name in base64 on each line. */
  private static List<Bytes> names(Bytes body) {
    if (body.length() > DESCRIBED_BYTES_MAX) {
      throw new RequestRefusedException(Outcome.TOO_LONG, "body");
    }
    List<Bytes> names = new ArrayList<>();
    for (String line : body.toUtf8().lines().limit(DESCRIBED_MAX + 1).toList()) {
      Bytes name = name(line);
      if (name.length() > KvLimits.KEY_BYTES_MAX || names.size() == DESCRIBED_MAX) {
        throw new RequestRefusedException(Outcome.TOO_LONG, "body");
      }
      names.add(name);
    }
    return names;
  }

  private static Bytes name(String line) {
    if (line.isEmpty()) {
      throw malformed("body");
    }
    try {
      return Bytes.wrap(Base64.getDecoder().decode(line));
    } catch (IllegalArgumentException e) {
      throw malformed("body");
    }
  }

  private RequestOptions options(ApiExchange call) {
    return RequestParameters.readOptions(call, Optional.empty(), reads.executor());
  }

  private static Bytes bytes(RedisReply bulk) {
    return ((RedisReply.Bulk) bulk).value();
  }

  private static Reply reply(JsonWriter json) {
    return Reply.body(Outcome.OK, Bytes.utf8(json.toString()), "application/json");
  }

  private static RequestRefusedException malformed(String name) {
    return new RequestRefusedException(Outcome.MALFORMED_PARAMETER, name);
  }
}
