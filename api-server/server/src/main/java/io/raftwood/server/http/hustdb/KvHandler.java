package io.raftwood.server.http.hustdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.Ttl;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Route;
import java.util.List;

/** hustdb's {@code get exist put del}. Runs on I/O threads. */
public final class KvHandler {
  private final RecordRequests requests;

  public KvHandler(RecordRequests requests) {
    this.requests = requests;
  }

  public List<Route> routes() {
    return List.of(
        Route.any("get", OutcomeGroup.READ, this::get),
        Route.any("exist", OutcomeGroup.READ, this::exist),
        Route.any("del", OutcomeGroup.DEL, this::delete),
        Route.withBody("put", OutcomeGroup.PUT, this::put));
  }

  private void get(ApiExchange call) {
    requests.read(call, new KvQuery.Get(id(call)));
  }

  private void exist(ApiExchange call) {
    requests.read(call, new KvQuery.Exist(id(call)));
  }

  private void put(ApiExchange call) {
    RecordId id = id(call);
    Bytes value = requests.keyValue(call);
    Ttl ttl = requests.ttl(call);
    requests.write(call, id, new KvCommand.Put(id, value, ttl, requests.expectedVersion(call)));
  }

  private void delete(ApiExchange call) {
    RecordId id = id(call);
    requests.write(call, id, new KvCommand.Delete(id, requests.expectedVersion(call)));
  }

  private RecordId id(ApiExchange call) {
    return requests.keyId(call);
  }
}
