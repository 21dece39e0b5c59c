package io.raftwood.server.http.call;

import io.raftwood.bytes.Bytes;

/** An answer that is written while it comes to be. Confined to the request's I/O thread. */
public interface StreamedResponse {
  /** Whether the client has taken all that was written; what is not wanted yet is not kept here. */
  boolean isReady();

  /** Writes the next piece; only when {@link #isReady}. */
  void write(Bytes piece);

  /** Ends the answer once all is taken. */
  void end();

  /** For how many nanoseconds the client has taken nothing of what waits for it. */
  long stalledNanos();

  /** Breaks the connection off; the client sees that the answer is not whole. */
  void abort();
}
