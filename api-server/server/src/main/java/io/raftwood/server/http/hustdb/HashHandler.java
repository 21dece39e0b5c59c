package io.raftwood.server.http.hustdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.Ttl;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.RawQuery;
import io.raftwood.server.http.call.Route;
import java.util.List;

/** hustdb's {@code hget hexist hset hdel hincrby}. Runs on I/O threads. */
public final class HashHandler {
  private static final List<String> INCREMENT_PARAMETERS = List.of("tb", "key", "val");

  private final RecordRequests requests;

  public HashHandler(RecordRequests requests) {
    this.requests = requests;
  }

  public List<Route> routes() {
    return List.of(
        Route.any("hget", OutcomeGroup.READ, this::get),
        Route.any("hexist", OutcomeGroup.READ, this::exist),
        Route.any("hdel", OutcomeGroup.DEL, this::delete),
        Route.any("hincrby", OutcomeGroup.INCR, this::increment),
        Route.withBody("hset", OutcomeGroup.PUT, this::set));
  }

  private void get(ApiExchange call) {
    requests.read(call, new KvQuery.Get(id(call)));
  }

  private void exist(ApiExchange call) {
    requests.read(call, new KvQuery.Exist(id(call)));
  }

  private void set(ApiExchange call) {
    RecordId id = id(call);
    Bytes value = requests.value(call);
    Ttl ttl = requests.ttl(call);
    requests.write(call, id, new KvCommand.Put(id, value, ttl, requests.expectedVersion(call)));
  }

  private void delete(ApiExchange call) {
    RecordId id = id(call);
    requests.write(call, id, new KvCommand.Delete(id, requests.expectedVersion(call)));
  }

  private void increment(ApiExchange call) {
    INCREMENT_PARAMETERS.forEach(name -> refuseIfEmpty(call.query(), name));
    RecordId id = id(call);
    long delta = requests.parameters().requiredSigned64(call.query(), "val");
    Ttl ttl = requests.incrementTtl(call);
    requests.write(
        call, id, new KvCommand.Increment(id, delta, ttl, requests.expectedVersion(call)));
  }

  /** An empty parameter is malformed here, not missing: the original responds differently. */
  private void refuseIfEmpty(RawQuery query, String name) {
    if (query.first(name).isPresent() && requests.parameters().raw(query, name).isEmpty()) {
      throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, name);
    }
  }

  private RecordId id(ApiExchange call) {
    return RecordId.field(requests.table(call), requests.key(call));
  }
}
