package io.raftwood.server.http.batch;

import io.raftwood.bytes.Bytes;
import io.raftwood.server.client.ByteBudget;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.http.call.ApiExchange;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** How the calls of a batch, and the answers to them, are written down. */
interface BatchFormat {
  /** The form that the request's {@code Content-Type} names: JSON, unless it is the binary one. */
  static BatchFormat of(Optional<String> contentType) {
    boolean binary =
        contentType.map(type -> type.strip().equalsIgnoreCase(BinaryBatch.TYPE)).orElse(false);
    return binary ? new BinaryBatch() : new JsonBatch();
  }

  /**
   * The lines in the body of a request, which is not empty.
   *
   * @param fields makes what takes the fields of a line
   * @throws RequestRefusedException naming the first line that has not the form
   */
  <T> List<T> read(Bytes body, Supplier<LineFields<T>> fields);

  /** The lines in the body of {@code call}, once there is memory for them. */
  default <T> List<T> read(ApiExchange call, Supplier<LineFields<T>> fields) {
    // They hold a copy of the body, whose parameters are percent-encoded.
    if (call.body().length() > ByteBudget.SHORT_BYTES) {
      call.memory().add(2L * call.body().length());
    }
    return read(call.body(), fields);
  }

  /** Takes the answers. */
  ResponseFields responses();

  /** The refusal of a batch whose call {@code number}, from 1, has not the form. */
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
