package io.raftwood.server.http.framing;

/** A request whose framing is malformed or ambiguous, or whose head is too large. */
public final class BadFramingException extends Exception {
  private static final long serialVersionUID = 1;

  /** The kind of error. */
  public enum Kind {
    /** Invalid HTTP; the detail names the part. */
    MALFORMED,
    /** The target alone is over the limit of the head. */
    TARGET_TOO_LONG,
    /** Request line and headers are over their limit. */
    HEAD_TOO_LONG,
    /** Another major version than 1. */
    VERSION,
    /** Another transfer coding than chunked. */
    CODING
  }

  private final Kind kind;
  private final String detail;

  /** Refuses for {@code kind}; {@code detail} says what it is about. */
  BadFramingException(Kind kind, String detail) {
    super(kind + ":" + detail, null, false, false);
    this.kind = kind;
    this.detail = detail;
  }

  /** The request is invalid HTTP because of {@code part}. */
  static BadFramingException malformed(String part) {
    return new BadFramingException(Kind.MALFORMED, part);
  }

  public Kind kind() {
    return kind;
  }

  /** A header's name, another part of a request, or a limit. */
  public String detail() {
    return detail;
  }
}
