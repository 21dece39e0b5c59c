package io.raftwood.server.http.call;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.user.Login;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.raft.Bundle;
import io.raftwood.raft.ClientKey;
import io.raftwood.raft.Deadline;
import io.raftwood.server.client.AuditedRemoval;
import io.raftwood.server.client.LongReads;
import io.raftwood.server.client.Reservation;
import io.raftwood.top.Subject;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.xnio.channels.ConnectedChannel;

/** A request as an endpoint sees it. Confined to the I/O thread. */
public interface ApiExchange {
  /** The {@link Route#operation} that was called. */
  String operation();

  /** The database that the request has named, by its path or its login. */
  OptionalInt namedDatabase();

  /** The database of the records, trees and cache entries that the request uses. */
  default int database() {
    return namedDatabase().orElse(0);
  }

  /** Whether the cluster may have pins that this node has not read since its start. */
  default boolean mayLackPins() {
    return false;
  }

  /** The raw query. */
  RawQuery query();

  /** The body; empty unless the route takes one. */
  Bytes body();

  /** In a batch, the parameters that a single request would have as a form in its body. */
  default Optional<List<Parameter>> parsedForm() {
    return Optional.empty();
  }

  /**
   * The first value of a header, one character for each byte.
   *
   * @throws RequestRefusedException when asked for an idempotency key whose name is misspelled
   */
  Optional<String> header(String name);

  /**
   * The conditional headers. A call within a batch has none.
   *
   * @throws RequestRefusedException when one is malformed
   */
  default Preconditions preconditions() {
    return Preconditions.NONE;
  }

  /** The key that a call within a batch has from the batch's {@code Idempotency-Key}. */
  default Optional<ClientKey> inheritedKey() {
    return Optional.empty();
  }

  /** Memory beyond the body and one copy of it; released when the response is ready. */
  Reservation memory();

  /** The deadline for the response. */
  Deadline deadline();

  /** Runs tasks on this request's I/O thread. */
  Executor executor();

  /** The bundle that carries this call's commands and queries; empty if they are sent alone. */
  Optional<Bundle> bundle();

  /** Whether this is a line of a transaction or an atomic batch, and so must not stop halfway. */
  default boolean isAtomic() {
    return false;
  }

  /**
   * Whether the caller may use what needs {@code access}: {@link
   * io.raftwood.server.client.Outcome#OK}, or the refusal.
   */
  CompletableFuture<Reply> verdict(Access access);

  /**
   * Refuses the request unless the caller has {@code databases}; the later loss of one is a {@link
   * #revocation}. Not for a call within a batch.
   */
  default void requireDatabases(DatabaseSet databases) {
    throw new IllegalStateException("a call within another one is in that one's database");
  }

  /** Names the key, table or tree of this call, for {@code admin top}. */
  void uses(Subject.Kind kind, Bytes name);

  /**
   * Gives this call a line in the audit log, with the outcome that it gets.
   *
   * @param details as in an {@link io.raftwood.server.client.AuditEvent}
   */
  AuditedRemoval audit(String action, String details);

  /** Sends the response. Only the first call counts. */
  void respond(Reply reply);

  /**
   * Responds when {@code stage} completes: at once, if it has. Completion on another thread than
   * {@link #executor}'s costs a hand-over. {@link ErrorMapper} maps a failure to its response.
   */
  <T> void respondWhen(CompletionStage<T> stage, Function<T, Reply> toReply);

  /** Responds with the result of {@code read}, which starts on a thread of {@code reads}. */
  default void respondFrom(LongReads reads, Supplier<CompletableFuture<Reply>> read) {
    respondWhen(
        reads.start(deadline(), read),
        reply -> {
          // Those threads can produce large responses faster than the I/O thread sends them.
          memory().add(reply.body().length());
          return reply;
        });
  }

  /** The caller's user name; empty if the request is anonymous. */
  default Optional<String> user() {
    return Optional.empty();
  }

  /** The request's connection. A call within a batch has none. */
  default ConnectedChannel connection() {
    throw new IllegalStateException("a call within another one has no connection");
  }

  /** How the {@link #user} has authenticated. */
  default Optional<Login> login() {
    return Optional.empty();
  }

  /** The refusal, if the caller has lost the right to this request since it was admitted. */
  default Optional<Reply> revocation() {
    return Optional.empty();
  }

  /** Exempts the request from timeouts until it gets a response. Not for a call within a batch. */
  default void hold(LongRequestListener holder) {
    throw new IllegalStateException("a call within another one cannot stay open");
  }

  /** Begins a streamed response to a {@linkplain #hold held} request. */
  default StreamedResponse stream(String contentType) {
    throw new IllegalStateException("a call within another one has one answer");
  }
}
