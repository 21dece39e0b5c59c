package io.raftwood.kv;

/** An end of a list. */
public enum ListEnd {
  /** The head, where index 0 is. */
  LEFT,
  /** The tail. */
  RIGHT
}
