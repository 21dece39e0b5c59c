package io.raftwood.server.http.call;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.ClientKey;
import io.raftwood.raft.Command;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The {@code Idempotency-Key} header, which makes a write safe to retry. Pure functions. */
public final class IdempotencyKey {
  public static final String HEADER = "Idempotency-Key";

  private IdempotencyKey() {}

  /**
   * The encoded key of {@code call}, if it has one of its own or from its batch.
   *
   * @throws RequestRefusedException when it is empty or too long
   */
  public static Optional<Bytes> of(ApiExchange call) {
    return given(call).or(call::inheritedKey).map(ClientKey::encode);
  }

  /**
   * The key in the header of {@code call}, bound to its user and its request.
   *
   * @throws RequestRefusedException when it is empty or too long
   */
  public static Optional<ClientKey> given(ApiExchange call) {
    return call.header(HEADER)
        .map(IdempotencyKey::parse)
        .map(name -> new ClientKey(inDatabase(call, name), user(call), fingerprint(call), true));
  }

  /** A group stores the results of all its databases together, and each has its own keys. */
  private static Bytes inDatabase(ApiExchange call, Bytes name) {
    return call.database() == 0 ? name : ClientKey.digest(List.of(Bytes.of(call.database()), name));
  }

  private static Bytes user(ApiExchange call) {
    return ClientKey.digest(call.user().map(Bytes::utf8).stream().toList());
  }

  private static Bytes fingerprint(ApiExchange call) {
    List<Bytes> fields = new ArrayList<>();
    fields.add(Bytes.utf8(call.operation()));
    fields.add(Bytes.utf8(call.query().toString()));
    fields.add(call.body());
    for (Parameter field : call.parsedForm().orElse(List.of())) {
      fields.add(Bytes.utf8(field.name()));
      fields.add(field.value());
    }
    if (call.preconditions().arePresent()) {
      fields.add(Bytes.utf8(call.preconditions().canonical()));
    }
    return ClientKey.digest(fields);
  }

  /**
   * The key of line {@code number} of the batch with {@code key}. Its name includes user and
   * request, so that another batch with that key is executed in full, at any feature level, instead
   * of being refused in the lines that happen to meet the first one's.
   */
  public static ClientKey ofLine(ClientKey key, int number) {
    Bytes line = Bytes.utf8(Integer.toString(number));
    return key.ofPart(name -> ClientKey.digest(List.of(name, key.user(), key.request(), line)));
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
