package io.raftwood.raft;

import io.raftwood.bytes.Bytes;

/**
 * The result of a command that is on stable storage on a majority and applied on the leader.
 *
 * @param result encoded by the command's family
 * @param index the log index of the entry that carried it; a read that waits for it sees it
 */
public record Committed(Bytes result, long index) {
  /**
   * The result of a command that threw and was undone on the leader. It is a result and no failure,
   * so that it can stand among those of a bundle. No family's results begin with this byte.
   */
  public static final Bytes UNDONE = Bytes.of(0xff);

  /** The result of a duplicate command with a {@link RetryKey} whose original result is gone. */
  public static final Bytes FORGOTTEN = Bytes.of(0xff, 1);

  /** The result of a command that was routed by another slot epoch, and so not applied. */
  public static final Bytes MOVED = Bytes.of(0xff, 2);

  /** The result of a command whose {@link ClientKey} belongs to another request of its user. */
  public static final Bytes KEY_REUSED = Bytes.of(0xff, 3);

  /** Within the result of an atomic bundle: the command has no effect, because another failed. */
  public static final Bytes ROLLED_BACK = Bytes.of(0xff, 4);
}
