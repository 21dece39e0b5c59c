package io.raftwood.server.redis.session;

/** Whether a connection gets its replies, as {@code CLIENT REPLY} has chosen. */
public enum ReplyMode {
  ON,
  OFF,
  /** Neither this request nor the next one gets a reply. */
  SKIP,
  /** This request gets no reply. */
  SKIP_ONE;

  /** The mode for the next request. */
  public ReplyMode next() {
    return switch (this) {
      case ON, OFF -> this;
      case SKIP -> SKIP_ONE;
      case SKIP_ONE -> ON;
    };
  }
}
