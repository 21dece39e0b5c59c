package io.raftwood.watch;

import io.raftwood.change.ChangeFilter;
import io.raftwood.peer.PeerMessageKind;
import java.time.Duration;

/** The two histories of a group, each in a ring of its own. */
enum History {
  /** Changes of records. Many changes make one wake. */
  RECORDS("watch", PeerMessageKind.CHANGES, ChangeFilter.ALL, 5),
  /** Events. Locks and job queues wait for them, so there is no pause. */
  EVENTS("events", PeerMessageKind.EVENTS, ChangeFilter.EVENTS, 0);

  private final String thread;
  private final PeerMessageKind message;

  @SuppressWarnings("ImmutableEnumChecker") // a record of copies
  private final ChangeFilter all;

  private final Duration pause;

  History(String thread, PeerMessageKind message, ChangeFilter all, int pauseMillis) {
    this.thread = thread;
    this.message = message;
    this.all = all;
    this.pause = Duration.ofMillis(pauseMillis);
  }

  /** The name of the thread that wakes its watchers. */
  String thread() {
    return thread;
  }

  /** How other nodes are asked for it. */
  PeerMessageKind message() {
    return message;
  }

  /** Takes all of it. */
  ChangeFilter all() {
    return all;
  }

  /** Between two looks for what is new. */
  Duration pause() {
    return pause;
  }
}
