package io.raftwood.server.http.batch;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.ClientKey;
import io.raftwood.server.http.call.IdempotencyKey;
import io.raftwood.server.http.call.Parameter;
import io.raftwood.server.http.call.RawQuery;
import io.raftwood.server.http.call.Route;
import java.util.List;
import java.util.Optional;

/**
 * One call of a batch.
 *
 * @param number of its line in the request, from 1
 * @param route the endpoint
 * @param query the parameters as they would stand in a query
 * @param form the parameters of an operation on trees, which has neither query nor body
 * @param body as it would come with the call
 * @param idempotencyKey as it would stand in the header
 * @param inheritedKey the key that it has from its batch
 */
public record BatchLine(
    int number,
    Route route,
    RawQuery query,
    List<Parameter> form,
    Bytes body,
    Optional<String> idempotencyKey,
    Optional<ClientKey> inheritedKey) {
  /** Most lines of a batch. */
  public static final int LINES_MAX = 1000;

  /** This line in a batch that has {@code key}. */
  BatchLine under(ClientKey key) {
    Optional<ClientKey> inherited = Optional.of(IdempotencyKey.ofLine(key, number));
    return new BatchLine(number, route, query, form, body, idempotencyKey, inherited);
  }
}
