package io.raftwood.server.http.watch;

import io.raftwood.server.http.call.Reply;
import io.raftwood.watch.ChangeRead;

/** What a watcher is told, in the form that it wants. Confined to the request's I/O thread. */
interface WatchResponse {
  /** Whether the client has taken what was sent, and wants more. */
  boolean isReady();

  /** Adds a change to what is sent next. */
  void add(WatchScan.Sent sent);

  /** Adds that all of the state was sent. */
  void synced(WatchCursor cursor);

  /** How many bytes wait to be sent. */
  int bytes();

  /** The memory of what waits to be sent, and of what the client has not taken yet. */
  long heldBytes();

  /** Whether so much waits that it should be sent before more is added. */
  boolean isFull();

  /** Sends what was added; if that is nothing, where the watcher stands. */
  void send(WatchCursor cursor);

  /** Says that the changes behind the watcher's cursor are not to be had any more, and ends. */
  void gone(ChangeRead.Reason reason);

  /** Ends without a further word; {@code why} is the answer if none has begun. */
  void refuse(Reply why);

  /** Breaks the connection off if the client has taken nothing of what was sent for so long. */
  void abortIfStalled(long nanos);

  /** Ends, with where the watcher stands if there is room for it. */
  void end(WatchCursor cursor);
}
