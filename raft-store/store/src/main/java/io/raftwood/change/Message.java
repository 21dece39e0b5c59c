package io.raftwood.change;

import io.raftwood.bytes.Bytes;
import java.util.List;

/**
 * A published message. It is not stored in a row, only in the log and the ring of events.
 *
 * @param databases a bit for each Redis database that its publisher stands for; 0 if that is
 *     unknown
 */
public record Message(Scope scope, int databases, Bytes channel, Bytes payload, ChangePosition next)
    implements Event {
  /** The longest payload. */
  public static final int PAYLOAD_BYTES_MAX = 8 << 20;

  /** By their numbers in messages between nodes. */
  private static final List<Scope> SCOPES = List.of(Scope.PLAIN, Scope.SHARDED, Scope.INTERNAL);

  /** The audience of a message. Each scope has channels of its own. */
  public enum Scope {
    /** Subscribers of the channel, and of patterns that match it. */
    PLAIN,
    /** Subscribers of the sharded channel. */
    SHARDED,
    /** Nodes, for a notice that needs its position among the messages. */
    INTERNAL
  }

  static Message of(Change change) {
    return new Message(
        SCOPES.get((int) change.version()),
        (int) change.expiryMillis(),
        change.name(),
        change.value().orElseThrow(),
        change.next());
  }

  static ChangeLayout.Content content(Scope scope, int databases, Bytes channel, Bytes payload) {
    ChangeTarget what = new ChangeTarget(ChangeKind.MESSAGE, Bytes.EMPTY, channel);
    return new ChangeLayout.Content(what, SCOPES.indexOf(scope), databases, payload, 0);
  }

  static boolean isKnown(long version) {
    return version >= 0 && version < SCOPES.size();
  }
}
