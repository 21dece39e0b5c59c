package io.raftwood.server.http.call;

/**
 * One line of the outcome table.
 *
 * @param status 0 = no response at all: the connection closes
 * @param reason the reason phrase
 * @param body where the body comes from
 * @param version where the {@code Version} header comes from
 * @param error the {@code Error} header with {@code {}} for the detail; empty = no such header
 * @param header one more header, {@code Name: value}; empty = none
 * @param close whether the connection closes after the response
 */
public record OutcomeRow(
    int status,
    String reason,
    Body body,
    Version version,
    String error,
    String header,
    boolean close) {
  /** Where a response's body comes from. */
  public enum Body {
    /** What the endpoint says, {@code text/plain} unless it says otherwise. */
    OWN,
    /** Two values, one behind the other, and the header {@code Val-Offset}: where the second is. */
    PAIR,
    /** The DT failure envelope, made of outcome and detail. */
    FAIL,
    /** An empty {@code text/plain} body. */
    EMPTY,
    /** The original's HTML page for the status. */
    HTML
  }

  /** Where the {@code Version} header comes from. */
  public enum Version {
    /** No version header. */
    NONE,
    /** {@code Version: 0}. */
    ZERO,
    /** The version that the store named. */
    VALUE,
    /** {@link #VALUE}, and before it {@code Sync} and {@code Sync-All} while nodes lag behind. */
    SYNCED,
    /** For two replicas: {@link #VALUE} if they agree, else {@code Version1}, {@code Version2}. */
    BOTH,
    /** No version header, but {@code Fail} while a node's replica lags. */
    FAILED
  }

  /** Whether the connection closes without a response. */
  public boolean aborts() {
    return status == 0;
  }

  /** The {@code Error} header for {@code detail}. */
  public String errorToken(String detail) {
    return detail.isEmpty() ? error : error.replace("{}", detail);
  }
}
