package io.raftwood.server.http.call;

import io.raftwood.bytes.Bytes;

/** A response that is written as it is produced. Confined to the request's I/O thread. */
public interface StreamedResponse {
  /** Whether the client has read all that was written; further pieces are not queued here. */
  boolean isReady();

  /** Writes the next piece; only when {@link #isReady}. */
  void write(Bytes piece);

  /** Ends the response once everything has been sent. */
  void end();

  /** For how many nanoseconds the client has read none of the pending bytes. */
  long stalledNanos();

  /** Aborts the connection; the client sees that the response is incomplete. */
  void abort();
}
