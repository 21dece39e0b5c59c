package io.raftwood.tls;

import io.raftwood.bytes.NameRule;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A cluster's own certificate authority. Its key can issue node and user certificates. */
public final class CertificateAuthority {
  private static final Pattern IPV4 = Pattern.compile("[0-9]+(\\.[0-9]+){3}");
  private static final String LABEL = "[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?";
  private static final Pattern HOST = Pattern.compile(LABEL + "(\\." + LABEL + ")*");

  private final IssuedCertificate own;

  public CertificateAuthority(IssuedCertificate own) {
    this.own = own;
  }

  /**
   * A new authority.
   *
   * @param name of the cluster, for people
   * @throws BadCertificateException when {@code name} cannot stand in a certificate
   */
  public static CertificateAuthority create(String name, Validity validity) {
    List<String> extensions = List.of("bc:c=ca:true,pathlen:0", "ku:c=keyCertSign,cRLSign");
    return new CertificateAuthority(
        Keytool.selfSigned(checked(NameRule.NODE, name), extensions, validity));
  }

  /**
   * The authority in two files.
   *
   * @throws BadCertificateException when they cannot be used or do not belong together
   */
  public static CertificateAuthority load(Path certificate, Path key) {
    X509Certificate own = PemFile.certificates(certificate).get(0);
    if (own.getBasicConstraints() < 0) {
      throw new BadCertificateException(certificate + ": is not a CA certificate");
    }
    return new CertificateAuthority(new IssuedCertificate(own, PemFile.key(key, own, certificate)));
  }

  /** Its certificate, which all nodes and clients have, and its key, which none has. */
  public IssuedCertificate own() {
    return own;
  }

  /**
   * A certificate for the node called {@code name}.
   *
   * @param addresses host names and IPv4 addresses that clients and other nodes reach it at
   * @throws BadCertificateException when {@code name} cannot stand in a certificate
   */
  public IssuedCertificate node(String name, List<String> addresses, Validity validity) {
    List<String> names =
        new ArrayList<>(List.of("uri:" + CertificateNames.nodeUri(checked(NameRule.NODE, name))));
    addresses.forEach(
        address -> names.add((IPV4.matcher(address).matches() ? "ip:" : "dns:") + address));
    return issue(name, names, "serverAuth,clientAuth", validity);
  }

  /**
   * A certificate for a client that stands for {@code user}.
   *
   * @throws BadCertificateException when {@code user} cannot stand in a certificate
   */
  public IssuedCertificate client(String user, Validity validity) {
    List<String> names = List.of("uri:" + CertificateNames.clientUri(checked(NameRule.USER, user)));
    return issue(user, names, "clientAuth", validity);
  }

  private IssuedCertificate issue(
      String name, List<String> names, String usages, Validity validity) {
    List<String> extensions =
        List.of("san=" + String.join(",", names), "eku=" + usages, "ku:c=digitalSignature");
    return Keytool.signed(own, name, extensions, validity);
  }

  /**
   * Checks that {@code address} can stand in a node's certificate.
   *
   * @throws BadCertificateException when it cannot
   */
  public static void requireAddress(String address) {
    boolean usable =
        IPV4.matcher(address).matches()
            ? !address.equals("0.0.0.0")
                && Stream.of(address.split("\\.")).allMatch(part -> Long.parseLong(part) < 256)
            : HOST.matcher(address).matches();
    if (!usable) {
      throw new BadCertificateException(
          "'"
              + address
              + "' is not a valid address for a certificate; allowed: an IPv4 address of one"
              + " machine, or a host name of letters, digits, hyphens and dots");
    }
  }

  /**
   * Checks that {@code user} can stand in a certificate.
   *
   * @throws BadCertificateException when it cannot
   */
  public static void requireUser(String user) {
    checked(NameRule.USER, user);
  }

  private static String checked(NameRule rule, String name) {
    if (!rule.allows(name)) {
      throw new BadCertificateException(
          "'" + name + "' cannot be used in a certificate; allowed: " + rule.text());
    }
    return name;
  }
}
