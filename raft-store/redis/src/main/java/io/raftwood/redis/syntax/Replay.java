package io.raftwood.redis.syntax;

/** How a write from the replication stream of a Redis server can be repeated here. */
public enum Replay {
  /** As it is. */
  WHOLE,

  /** Also in pieces, each with the key and some of the elements, or pairs, that follow it. */
  ELEMENTS_OF_KEY,

  /** Like {@link #ELEMENTS_OF_KEY}, but the name of a consumer group precedes the elements. */
  ELEMENTS_OF_GROUP,

  /** Only if it is rewritten: it may set an expiry, so its effect depends on the source's clock. */
  TIMED,

  /** Not at all: its key cannot have been copied. */
  NEVER
}
