package io.raftwood.server.http.watch;

import io.raftwood.server.http.call.Reply;
import io.raftwood.watch.ChangeRead;

/**
 * The response to a watch request, streamed or long-polled. Confined to the request's I/O thread.
 */
interface WatchResponse {
  /** Whether the client has read what was sent, and wants more. */
  boolean isReady();

  /** Adds a change to what is sent next. */
  void add(WatchScan.Sent sent);

  /** Adds the marker that the initial state is complete. */
  void synced(WatchCursor cursor);

  /** How many bytes wait to be sent. */
  int bytes();

  /** The memory of pending output, and of output that the client has not read yet. */
  long heldBytes();

  /** Whether the pending output should be sent before more is added. */
  boolean isFull();

  /** Sends the pending output; if there is none, just the cursor. */
  void send(WatchCursor cursor);

  /** Reports that the changes after the cursor are no longer available, and ends. */
  void gone(ChangeRead.Reason reason);

  /** Ends without further output; {@code why} is the response if none has begun. */
  void refuse(Reply why);

  /** Aborts the connection if the client has read nothing for {@code nanos}. */
  void abortIfStalled(long nanos);

  /** Ends the response, with the cursor if the client is ready for it. */
  void end(WatchCursor cursor);
}
