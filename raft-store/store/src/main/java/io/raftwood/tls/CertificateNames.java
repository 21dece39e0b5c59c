package io.raftwood.tls;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The identity in a certificate: a URI among its subject alternative names, {@code
 * raftwood://node/NAME} or {@code raftwood://client/USER}. A certificate with several identifies no
 * one.
 */
public final class CertificateNames {
  private static final String SCHEME = "raftwood://";
  private static final String NODE = SCHEME + "node/";
  private static final String CLIENT = SCHEME + "client/";
  private static final int DNS = 2;
  private static final int URI = 6;
  private static final int IP = 7;

  private CertificateNames() {}

  /** The node that {@code certificate} stands for. */
  public static Optional<String> node(X509Certificate certificate) {
    return only(certificate, NODE);
  }

  /** The user that {@code certificate} stands for. */
  public static Optional<String> user(X509Certificate certificate) {
    return only(certificate, CLIENT);
  }

  /** The host names and IP addresses of {@code certificate}. */
  public static List<String> addresses(X509Certificate certificate) {
    List<String> addresses = new ArrayList<>(names(certificate, DNS));
    addresses.addAll(names(certificate, IP));
    return addresses;
  }

  /** Whether a client that connects to {@code host} accepts {@code certificate} as that host's. */
  public static boolean covers(X509Certificate certificate, String host) {
    String wildcard = host.replaceFirst("^[^.]+\\.", "*.");
    return addresses(certificate).stream()
        .anyMatch(name -> name.equalsIgnoreCase(host) || name.equalsIgnoreCase(wildcard));
  }

  /** The name of a certificate's owner for people; nothing is decided by it. */
  public static String subject(X509Certificate certificate) {
    String name = certificate.getSubjectX500Principal().getName();
    return name.replaceFirst("^CN=(?=[^,=]*$)", "");
  }

  /** The URI of a node's certificate. */
  static String nodeUri(String name) {
    return NODE + name;
  }

  /** The URI of a client's certificate. */
  static String clientUri(String user) {
    return CLIENT + user;
  }

  private static Optional<String> only(X509Certificate certificate, String prefix) {
    List<String> ours =
        names(certificate, URI).stream().filter(uri -> uri.startsWith(SCHEME)).toList();
    if (ours.size() != 1 || !ours.get(0).startsWith(prefix)) {
      return Optional.empty();
    }
    String name = ours.get(0).substring(prefix.length());
    return name.isEmpty() ? Optional.empty() : Optional.of(name);
  }

  private static List<String> names(X509Certificate certificate, int kind) {
    try {
      Collection<List<?>> names = certificate.getSubjectAlternativeNames();
      if (names == null) {
        return List.of();
      }
      return names.stream()
          .filter(name -> name.get(0).equals(kind))
          .map(name -> String.valueOf(name.get(1)))
          .toList();
    } catch (CertificateParsingException e) {
      // What cannot be read names nobody.
      return List.of();
    }
  }
}
