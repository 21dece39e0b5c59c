package io.raftwood.client.transport;

import java.io.IOException;
import java.net.HttpURLConnection;

/**
 * A response that is not a node's, such as a proxy's error or a sign-in page. Whatever its status,
 * it tells no more about the request's outcome than a lost response does.
 */
public final class ForeignResponseException extends IOException {
  private static final long serialVersionUID = 1L;
  private static final int TOO_MANY_REQUESTS = 429;

  private final int status;
  private final boolean sent;

  ForeignResponseException(int status) {
    this(status, true);
  }

  private ForeignResponseException(int status, boolean sent) {
    super("HTTP " + status + ", but not from a node (see docs/operations/proxies.md)");
    this.status = status;
    this.sent = sent;
  }

  /** This response to a probe, as the failure of a request that was therefore held back. */
  public ForeignResponseException beforeSending() {
    return new ForeignResponseException(status, false);
  }

  /** Whether it is the error of a proxy that may reach a node later. */
  public boolean isTransient() {
    return status >= HttpURLConnection.HTTP_INTERNAL_ERROR || status == TOO_MANY_REQUESTS;
  }

  /** Whether a node may have received the request. */
  boolean wasSent() {
    return sent;
  }
}
