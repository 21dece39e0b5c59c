package io.raftwood.server.http.call;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.Command;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import java.util.Optional;

/** The {@code Idempotency-Key} header, which makes a write safe to retry. Pure functions. */
public final class IdempotencyKey {
  public static final String HEADER = "Idempotency-Key";

  private IdempotencyKey() {}

  /**
   * The key of {@code call}, if it has one.
   *
   * @throws RequestRefusedException when it is empty or too long
   */
  public static Optional<Bytes> of(ApiExchange call) {
    return call.header(HEADER).map(IdempotencyKey::parse);
  }

  private static Bytes parse(String text) {
    if (text.isEmpty()) {
      throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, HEADER);
    }
    if (text.length() > Command.IDEMPOTENCY_KEY_BYTES_MAX) {
      throw new RequestRefusedException(Outcome.TOO_LONG, HEADER);
    }
    return PercentCode.raw(text);
  }
}
