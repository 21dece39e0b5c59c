package io.raftwood.membership.level;

/**
 * The feature level that a node has promised to read, on its disk: a build that does not know it
 * refuses the directory. Thread-safe.
 */
public interface LevelFile {
  /** The highest level that was ever noted. */
  int level();

  /** Notes {@code level}; on return that survives a power cut. A lower one changes nothing. */
  void raise(int level);
}
