package io.raftwood.kv.redis;

/** An end of a list. */
public enum ListEnd {
  /** The head, where index 0 is. */
  LEFT,
  /** The tail. */
  RIGHT
}
