package io.raftwood.server.http.call;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.Bundle;
import io.raftwood.raft.Deadline;
import io.raftwood.server.client.LongReads;
import io.raftwood.server.client.Reservation;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.xnio.channels.ConnectedChannel;

/** A request as an endpoint sees it. Confined to the I/O thread. */
public interface ApiExchange {
  /** The raw query. */
  RawQuery query();

  /** The body; empty unless the route takes one. */
  Bytes body();

  /** In a batch, the parameters that a single request would have as a form in its body. */
  default Optional<List<Parameter>> parsedForm() {
    return Optional.empty();
  }

  /** The first value of a header, one character for each byte. */
  Optional<String> header(String name);

  /** For what is kept beside the body and one copy of it; given back with the answer. */
  Reservation memory();

  /** Until when the answer must be known. */
  Deadline deadline();

  /** Runs tasks on this request's I/O thread. */
  Executor executor();

  /** What the commands and queries of this call travel with; empty if they travel alone. */
  Optional<Bundle> bundle();

  /**
   * Whether the caller may use what needs {@code access}: {@link
   * io.raftwood.server.client.Outcome#OK}, or the refusal.
   */
  CompletableFuture<Reply> verdict(Access access);

  /** Answers. Only the first answer counts. */
  void respond(Reply reply);

  /**
   * Answers when {@code stage} completes: at once, if it has. Whoever completes it on another
   * thread than {@link #executor}'s costs a hand-over. A failure is answered as {@link ErrorMapper}
   * says.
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

  /** The name of the user who calls; empty if nobody was asked for one. */
  default Optional<String> user() {
    return Optional.empty();
  }

  /** The connection that the request came on. Only a request of its own has one. */
  default ConnectedChannel connection() {
    throw new IllegalStateException("a call within another one has no connection");
  }

  /** The refusal, if the caller has lost the right to this request since it was admitted. */
  default Optional<Reply> revocation() {
    return Optional.empty();
  }

  /**
   * Keeps the request open, whatever time limits there are, until it is answered. Only a request of
   * its own can be.
   */
  default void hold(LongRequestListener holder) {
    throw new IllegalStateException("a call within another one cannot stay open");
  }

  /** Answers a request that is {@linkplain #hold held} piece by piece. */
  default StreamedResponse stream(String contentType) {
    throw new IllegalStateException("a call within another one has one answer");
  }
}
