package io.raftwood.server.client;

/** A request that is refused before anything was done; no stack trace, since it is ordinary. */
public final class RequestRefusedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final Outcome outcome;
  private final String detail;

  /** Refuses with {@code outcome}; {@code detail} names what it is about. */
  public RequestRefusedException(Outcome outcome, String detail) {
    super(outcome + ":" + detail, null, false, false);
    this.outcome = outcome;
    this.detail = detail;
  }

  public Outcome outcome() {
    return outcome;
  }

  /** The name of the parameter or header. */
  public String detail() {
    return detail;
  }
}
