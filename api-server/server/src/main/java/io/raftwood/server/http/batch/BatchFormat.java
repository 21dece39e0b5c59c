package io.raftwood.server.http.batch;

import io.raftwood.bytes.Bytes;
import io.raftwood.memory.ByteBudget;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.http.call.ApiExchange;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The wire format of a batch's calls and responses. */
interface BatchFormat {
  /** The form that the request's {@code Content-Type} names: JSON, unless it is the binary one. */
  static BatchFormat of(Optional<String> contentType) {
    boolean binary =
        contentType.map(type -> type.strip().equalsIgnoreCase(BinaryBatch.TYPE)).orElse(false);
    return binary ? new BinaryBatch() : new JsonBatch();
  }

  /**
   * Parses the non-empty body of a request.
   *
   * @param fields creates the collector of one line's fields
   * @throws RequestRefusedException naming the first malformed line
   */
  <T> List<T> read(Bytes body, Supplier<LineFields<T>> fields);

  /** Reserves memory for the lines in the body of {@code call}, then parses them. */
  default <T> List<T> read(ApiExchange call, Supplier<LineFields<T>> fields) {
    // The lines hold a copy of the body, with percent-encoded parameters.
    if (call.body().length() > ByteBudget.SHORT_BYTES) {
      call.memory().add(2L * call.body().length());
    }
    return read(call.body(), fields);
  }

  /** A new writer for the responses. */
  ResponseFields responses();

  /** The rejection of a batch whose call {@code number}, from 1, is malformed. */
  static RequestRefusedException malformed(int number, String why) {
    return new RequestRefusedException(Outcome.MALFORMED_LINE, "line " + number + ": " + why);
  }

  /** Refuses the batch if no call may follow {@code lines}. */
  static void requireCapacity(List<?> lines) {
    if (lines.size() == BatchLine.LINES_MAX) {
      throw new RequestRefusedException(Outcome.TOO_LONG, "body");
    }
  }
}
