package io.raftwood.watch;

import io.raftwood.change.ChangeFilter;
import io.raftwood.peer.PeerMessageKind;
import java.time.Duration;

/** The two rings of a group. */
enum RingKind {
  /** Changes of records. The pause batches many changes into one wake-up. */
  RECORDS("watch", PeerMessageKind.CHANGES, ChangeFilter.ALL, 5),
  /** Events. Locks and job queues wait for them, so there is no pause. */
  EVENTS("events", PeerMessageKind.EVENTS, ChangeFilter.EVENTS, 0);

  private final String thread;
  private final PeerMessageKind message;

  @SuppressWarnings("ImmutableEnumChecker") // a record of copies
  private final ChangeFilter all;

  private final Duration pause;

  RingKind(String thread, PeerMessageKind message, ChangeFilter all, int pauseMillis) {
    this.thread = thread;
    this.message = message;
    this.all = all;
    this.pause = Duration.ofMillis(pauseMillis);
  }

  /** The name of the thread that wakes its watchers. */
  String thread() {
    return thread;
  }

  /** The message kind that requests this ring from other nodes. */
  PeerMessageKind message() {
    return message;
  }

  /** The filter that matches the whole ring. */
  ChangeFilter all() {
    return all;
  }

  /** The minimum time between two notification rounds. */
  Duration pause() {
    return pause;
  }
}
