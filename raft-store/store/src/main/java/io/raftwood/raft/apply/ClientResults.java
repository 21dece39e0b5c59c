package io.raftwood.raft.apply;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.raft.ClientKey;
import io.raftwood.raft.Command;
import io.raftwood.raft.Committed;
import io.raftwood.storage.StorageBatch;
import java.util.List;
import java.util.Optional;

/**
 * Finds and stores results by plain idempotency keys and by {@link ClientKey}s.
 *
 * <p>The first user of a name has its result under that name, where a retry finds it too that comes
 * through a node that has not yet learned of feature level 10. Other users have theirs under their
 * private names.
 */
record ClientResults(IdempotencyTable table, StorageBatch batch, long clockMillis) {
  /** Precedes user, request and command in a stored result. No family's results begin so. */
  private static final Bytes BOUND = Bytes.of(0xff, 5);

  private static final int RESULT_AT = BOUND.length() + 3 * ClientKey.DIGEST_BYTES;

  /** The result of an earlier copy of {@code command}, or {@link Committed#KEY_REUSED}. */
  Optional<Bytes> find(Command command) {
    Optional<ClientKey> bound = ClientKey.of(command.idempotencyKey());
    if (bound.isEmpty()) {
      return row(command, command.idempotencyKey().orElseThrow())
          .map(row -> row.startsWith(BOUND) ? row.slice(RESULT_AT) : row);
    }
    ClientKey key = bound.get();
    return row(command, key.privateName())
        .or(() -> row(command, key.name()))
        // A result from before the raise does not say whose it is, and a true retry needs it.
        .flatMap(row -> row.startsWith(BOUND) ? judged(row, key, command) : Optional.of(row));
  }

  /** The result of an earlier copy of {@code command} that was sent below feature level 10. */
  Optional<Bytes> findUnbound(Command command) {
    return ClientKey.of(command.idempotencyKey())
        .flatMap(key -> row(command, key.name()))
        .filter(row -> !row.startsWith(BOUND));
  }

  private static Optional<Bytes> judged(Bytes row, ClientKey key, Command command) {
    ByteReader reader = new ByteReader(row);
    reader.raw(BOUND.length());
    if (!reader.raw(ClientKey.DIGEST_BYTES).equals(key.user())) {
      return Optional.empty();
    }
    Bytes request = reader.raw(ClientKey.DIGEST_BYTES);
    Bytes payload = reader.raw(ClientKey.DIGEST_BYTES);
    boolean retry = request.equals(key.request()) || payload.equals(fingerprint(key, command));
    return Optional.of(retry ? reader.rest() : Committed.KEY_REUSED);
  }

  /** Stores the result of a command for which {@link #find} has found none. */
  void store(Command command, Bytes result) {
    Optional<ClientKey> bound = ClientKey.of(command.idempotencyKey());
    if (bound.isEmpty()) {
      Bytes key = command.idempotencyKey().orElseThrow();
      table.store(batch, command.family(), key, result, clockMillis);
      return;
    }
    ClientKey key = bound.get();
    Bytes row =
        new ByteWriter(RESULT_AT + result.length())
            .raw(BOUND)
            .raw(key.user())
            .raw(key.request())
            .raw(fingerprint(key, command))
            .raw(result)
            .toBytes();
    Bytes name = row(command, key.name()).isEmpty() ? key.name() : key.privateName();
    table.store(batch, command.family(), name, row, clockMillis);
  }

  /** Different requests can have a command in common, so that of a part proves nothing. */
  private static Bytes fingerprint(ClientKey key, Command command) {
    return key.whole() ? ClientKey.digest(List.of(command.payload())) : key.request();
  }

  private Optional<Bytes> row(Command command, Bytes name) {
    return table.find(batch, command.family(), name, clockMillis);
  }
}
