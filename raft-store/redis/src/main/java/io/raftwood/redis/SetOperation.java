package io.raftwood.redis;

/** An operation that combines several sets. */
public enum SetOperation {
  /** The members that all of them have. */
  INTERSECTION,
  /** The members that any of them has. */
  UNION,
  /** The members of the first one that no other has. */
  DIFFERENCE
}
