package io.raftwood.json;

/** Thrown for malformed JSON. The message is ASCII, so that an HTTP header can hold it. */
public final class MalformedJsonException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public MalformedJsonException(String why) {
    super(why, null, false, false);
  }
}
