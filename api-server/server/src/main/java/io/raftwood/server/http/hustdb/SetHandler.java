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
import java.util.function.Consumer;

/** hustdb's {@code sismember sadd srem}; the member is the body. Runs on I/O threads. */
public final class SetHandler {
  private final RecordRequests requests;

  public SetHandler(RecordRequests requests) {
    this.requests = requests;
  }

  public List<Route> routes() {
    return List.of(
        post("sismember", OutcomeGroup.READ, this::isMember),
        post("sadd", OutcomeGroup.PUT, this::add),
        post("srem", OutcomeGroup.PUT, this::remove));
  }

  static Route post(String path, OutcomeGroup family, Consumer<ApiExchange> handler) {
    return new Route("/" + path, path, family, true, "POST", handler);
  }

  private void isMember(ApiExchange call) {
    requests.read(call, new KvQuery.Exist(id(call)));
  }

  private void add(ApiExchange call) {
    RecordId id = id(call);
    Ttl ttl = requests.ttl(call);
    requests.write(
        call, id, new KvCommand.Put(id, Bytes.EMPTY, ttl, requests.expectedVersion(call)));
  }

  private void remove(ApiExchange call) {
    RecordId id = id(call);
    requests.write(call, id, new KvCommand.Delete(id, requests.expectedVersion(call)));
  }

  private RecordId id(ApiExchange call) {
    return RecordId.member(requests.table(call), requests.member(call));
  }
}
