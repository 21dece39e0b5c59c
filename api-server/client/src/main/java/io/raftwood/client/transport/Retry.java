package io.raftwood.client.transport;

/** When a request may be sent again. */
public enum Retry {
  /** Even while an attempt is in flight: a duplicate changes nothing, however late it comes. */
  HEDGED,
  /** Once the last attempt has failed or timed out: a late duplicate could undo later requests. */
  SEQUENTIAL,
  /** Only if no attempt can have been executed. */
  AT_MOST_ONCE
}
