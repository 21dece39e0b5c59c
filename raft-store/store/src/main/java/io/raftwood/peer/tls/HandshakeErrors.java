package io.raftwood.peer.tls;

import io.netty.channel.unix.Errors.NativeIoException;
import io.netty.handler.ssl.NotSslRecordException;
import java.nio.channels.ClosedChannelException;
import java.security.SignatureException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.Certificate;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;

/** Translates the exceptions of a failed handshake into messages for operators. */
final class HandshakeErrors {
  /** {@link #ofOwn} may say more. */
  static final String OWN_CERTIFICATE = "it does not accept this node's certificate";

  static final String HUNG_UP = "it closed the connection before it had authenticated";

  private static final String ALERT = "Received fatal alert: ";

  private HandshakeErrors() {}

  static String of(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      Optional<String> description = known(cause);
      if (description.isPresent()) {
        return description.get();
      }
    }
    return "the TLS handshake failed: " + last(failure);
  }

  private static Optional<String> known(Throwable cause) {
    String message = String.valueOf(cause.getMessage());
    if (cause instanceof CertificateExpiredException) {
      return Optional.of("its certificate has expired (" + message + ")");
    }
    if (cause instanceof CertificateNotYetValidException) {
      return Optional.of("its certificate is not valid yet (" + message + ")");
    }
    if (isForeign(cause)) {
      return Optional.of("its certificate was not issued by this cluster's CA");
    }
    if (cause instanceof NotSslRecordException) {
      return Optional.of("it does not speak TLS");
    }
    if (cause instanceof ClosedChannelException
        || cause instanceof NativeIoException
        || cause instanceof SSLPeerUnverifiedException) {
      return Optional.of(HUNG_UP);
    }
    if (message.contains("Empty client certificate chain")) {
      // A peer from another cluster presents no certificate: only this CA's was requested.
      return Optional.of("it has no certificate from this cluster's CA");
    }
    int alert = message.indexOf(ALERT);
    return alert < 0
        ? Optional.empty()
        : Optional.of(refusedThere(message.substring(alert + ALERT.length())));
  }

  private static boolean isForeign(Throwable cause) {
    return cause instanceof CertPathBuilderException
        || cause instanceof CertPathValidatorException
            && (cause.getCause() == null || cause.getCause() instanceof SignatureException);
  }

  private static String refusedThere(String alert) {
    return switch (alert) {
      case "bad_certificate",
          "certificate_required",
          "certificate_expired",
          "certificate_unknown",
          "unknown_ca" ->
          OWN_CERTIFICATE;
      case "protocol_version" -> "it does not accept TLS: see tls.between-nodes there";
      default -> "it ended the TLS handshake: " + alert;
    };
  }

  /** What is wrong with the own {@code chain}, of which an alert says little. */
  static String ofOwn(Certificate[] chain) {
    try {
      for (Certificate certificate : chain) {
        ((X509Certificate) certificate).checkValidity();
      }
      return "";
    } catch (CertificateExpiredException e) {
      return ", which has expired (" + e.getMessage() + ")";
    } catch (CertificateNotYetValidException e) {
      return ", which is not valid yet (" + e.getMessage() + ")";
    }
  }

  private static Throwable last(Throwable failure) {
    Throwable cause = failure;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause;
  }
}
