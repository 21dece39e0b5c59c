package io.raftwood.tls;

/**
 * Certificates or keys that cannot be used. The message is one line for the operator: the file and
 * what is wrong with it.
 */
public final class BadCertificateException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  public BadCertificateException(String message) {
    super(message);
  }

  public BadCertificateException(String message, Throwable cause) {
    super(message, cause);
  }
}
