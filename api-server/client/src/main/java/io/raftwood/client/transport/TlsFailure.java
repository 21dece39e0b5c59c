package io.raftwood.client.transport;

import java.io.IOException;
import java.net.ConnectException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;

/** Error messages and advice for TLS failures. */
final class TlsFailure {
  /** The {@code Error} with which an HTTPS port responds to a plain HTTP request. */
  static final String WANTED = "https-required";

  /** Common to the JDK's two messages for a plaintext response. */
  private static final String NOT_TLS = "recognized SSL message";

  private static final String REFUSED = "Received fatal alert: ";

  private TlsFailure() {}

  /** The failure for a {@link #WANTED} response; the node has not executed the request. */
  static ConnectException wanted(String endpoint, Tls tls) {
    return new ConnectException(
        "the node speaks HTTPS; use https://" + NodeUrl.bare(endpoint) + tls.adviceOnHttps());
  }

  /**
   * Explains the {@code failure} of a TLS request to {@code endpoint}.
   *
   * @return a {@link ConnectException} if the node has seen nothing of the request
   */
  static IOException explained(String endpoint, Tls tls, IOException failure) {
    if (!(failure instanceof SSLException)) {
      return failure;
    }
    String message = String.valueOf(failure.getMessage());
    if (message.contains(NOT_TLS)) {
      return unsent("the node speaks plain HTTP; use http://" + NodeUrl.bare(endpoint), failure);
    }
    return failure instanceof SSLHandshakeException
        ? unsent(description(tls, failure, message), failure)
        : failure;
  }

  private static String description(Tls tls, IOException failure, String message) {
    // Newer JDKs put the alert's name in front.
    int refused = message.indexOf(REFUSED);
    if (refused >= 0) {
      return "the node rejected the TLS handshake ("
          + message.substring(refused + REFUSED.length())
          + "); its log says why"
          + tls.adviceOnRejection();
    }
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof CertificateExpiredException
          || cause instanceof CertificateNotYetValidException) {
        return "the node's certificate has expired or is not valid yet ("
            + cause.getMessage()
            + ")";
      }
    }
    if (message.contains("PKIX path")) {
      return "the node's certificate was not issued by " + tls.trustedIssuers();
    }
    return failure.getCause() instanceof CertificateException
        ? "the node's certificate is not for this address: " + message
        : message;
  }

  private static ConnectException unsent(String description, IOException cause) {
    ConnectException unsent = new ConnectException(description);
    unsent.initCause(cause);
    return unsent;
  }
}
