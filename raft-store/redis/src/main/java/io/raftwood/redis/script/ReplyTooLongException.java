package io.raftwood.redis.script;

/** A script has returned more than a reply can hold. */
public final class ReplyTooLongException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  ReplyTooLongException() {
    super("the reply is too long", null, false, false);
  }
}
