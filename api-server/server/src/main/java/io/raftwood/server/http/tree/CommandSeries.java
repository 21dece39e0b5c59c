package io.raftwood.server.http.tree;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.ClientKey;
import io.raftwood.raft.Command;
import io.raftwood.raft.RequestOptions;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.IdempotencyKey;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * The options of the commands that one request executes one after another. Each has an idempotency
 * key of its own, so that a retry skips those that were applied. Confined to one thread at a time.
 */
final class CommandSeries {
  /** The limit of an idempotency key, less the separator and command number that are appended. */
  private static final int KEY_BYTES_MAX = Command.IDEMPOTENCY_KEY_BYTES_MAX - 8;

  private final ApiExchange call;
  private final Executor executor;
  private final Optional<ClientKey> idempotencyKey;
  private int commands;

  /** Throws {@link RequestRefusedException} if the key of {@code call} is empty or too long. */
  CommandSeries(ApiExchange call, Executor executor) {
    this.call = call;
    this.executor = executor;
    idempotencyKey = IdempotencyKey.given(call);
    if (call.header(IdempotencyKey.HEADER).orElse("").length() > KEY_BYTES_MAX) {
      throw new RequestRefusedException(Outcome.TOO_LONG, IdempotencyKey.HEADER);
    }
  }

  /** A header cannot contain the NUL separator, so derived keys never collide with a client's. */
  RequestOptions next() {
    Bytes number = Bytes.of(0).concat(Bytes.utf8(Integer.toString(commands++)));
    return TreeRequests.write(
        call,
        executor,
        idempotencyKey.map(key -> key.ofPart(name -> name.concat(number)).encode()));
  }
}
