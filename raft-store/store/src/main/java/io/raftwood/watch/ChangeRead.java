package io.raftwood.watch;

import io.raftwood.change.Change;
import io.raftwood.change.ChangePosition;
import java.util.List;

/** The result of reading changes. */
public sealed interface ChangeRead {
  /**
   * Changes in their order.
   *
   * @param changes those that are wanted; may be empty
   * @param next where to resume: all before it were looked at. The position that was asked for, if
   *     this node has not come so far yet: wait
   * @param end whether there is nothing after {@code next} yet: wait for the next wake
   */
  record Page(List<Change> changes, ChangePosition next, boolean end) implements ChangeRead {
    public Page {
      changes = List.copyOf(changes);
    }
  }

  /** The requested changes are no longer available: the client must reload the state. */
  record Gone(Reason reason) implements ChangeRead {}

  /** Why changes are gone. */
  enum Reason {
    /** There were more changes since than any replica keeps. */
    TOO_OLD("too-old"),
    /** The cache was lost and has begun again, empty; or there is no such group any more. */
    OTHER_EPOCH("other-epoch"),
    /** The positions are of another cluster. */
    OTHER_CLUSTER("other-cluster");

    private final String text;

    Reason(String text) {
      this.text = text;
    }

    /** The reason as reported to clients. */
    public String text() {
      return text;
    }
  }
}
