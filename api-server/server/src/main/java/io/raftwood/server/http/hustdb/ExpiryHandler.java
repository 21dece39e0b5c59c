package io.raftwood.server.http.hustdb;

import io.raftwood.kv.KvCommand;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordKind;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Route;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * {@code expire} and {@code persist}, and with {@code h}, {@code s} or {@code z} before them for
 * the records of tables. Runs on I/O threads.
 */
public final class ExpiryHandler {
  private static final String SECONDS = "expires-in";

  /** Names a record as the endpoints that write it do. */
  private final RecordRequests names;

  private final RecordRequests requests;

  public ExpiryHandler(RecordRequests requests) {
    this.names = requests;
    this.requests = requests.inDefaultDialect();
  }

  public List<Route> routes() {
    return Stream.of(RecordKind.values())
        .flatMap(kind ->
            Stream.of(
                route(kind, "expire", call -> expire(call, id(call, kind))),
                route(kind, "persist", call -> persist(call, id(call, kind)))))
        .map(Route::checkingDatabase)
        .toList();
  }

  private static Route route(RecordKind kind, String verb, Consumer<ApiExchange> handler) {
    return switch (kind) {
      case KEY -> Route.any(verb, OutcomeGroup.PUT, handler);
      case HASH_FIELD -> Route.any("h" + verb, OutcomeGroup.PUT, handler);
      case SET_MEMBER -> SetHandler.post("s" + verb, OutcomeGroup.PUT, handler);
      case SORTED_SET_MEMBER -> Route.withBody("z" + verb, OutcomeGroup.PUT, handler);
    };
  }

  private RecordId id(ApiExchange call, RecordKind kind) {
    return switch (kind) {
      case KEY -> names.keyId(call);
      case HASH_FIELD -> RecordId.field(names.table(call), names.key(call));
      case SET_MEMBER -> RecordId.member(names.table(call), names.member(call));
      case SORTED_SET_MEMBER -> RecordId.scored(names.table(call), names.scoredMember(call));
    };
  }

  private void expire(ApiExchange call, RecordId id) {
    if (requests.parameters().raw(call.query(), SECONDS).isEmpty()) {
      throw new RequestRefusedException(Outcome.MISSING_PARAMETER, SECONDS);
    }
    write(
        call,
        id,
        requests.ttl(call).seconds(),
        requests.parameters().flag(call.query(), "if-none", false));
  }

  private void persist(ApiExchange call, RecordId id) {
    for (String name : List.of(SECONDS, "ttl", "if-none")) {
      if (call.query().mentions(name)) {
        throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, name);
      }
    }
    write(call, id, 0, false);
  }

  private void write(ApiExchange call, RecordId id, long seconds, boolean ifNone) {
    // Strict mode has no entity tags, and only hustdb's own writes may ignore a guard.
    for (String header : List.of("If-Match", "If-None-Match")) {
      if (names.dialect().strict() && call.header(header).isPresent()) {
        throw new RequestRefusedException(Outcome.UNSUPPORTED_PRECONDITION, header);
      }
    }
    requests.write(
        call, id, new KvCommand.Expire(id, seconds, ifNone, requests.expectedVersion(call)));
  }
}
