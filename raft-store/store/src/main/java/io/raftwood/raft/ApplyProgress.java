package io.raftwood.raft;

/**
 * Is told as apply passes the commands of an entry, and the parts of its bundles, so that the
 * leader can time them. It has no say in any outcome. Called on the apply thread.
 */
public interface ApplyProgress {
  ApplyProgress IGNORED = new ApplyProgress() {};

  /** The next command begins; without {@code budgetLeft} it may be refused at no cost. */
  default void begins(boolean budgetLeft) {}

  /** That command has its result. It spent {@code aheadNanos} reading ahead for the whole entry. */
  default void ends(long aheadNanos) {}
}
