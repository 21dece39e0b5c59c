package io.raftwood.tls;

import io.raftwood.bytes.IoErrors;
import io.raftwood.bytes.TextLines;
import io.raftwood.bytes.UnreadableTextException;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads and writes certificates and private keys as PEM. One file may hold both, in any order and
 * with other text between them.
 */
public final class PemFile {
  private static final int BYTES_MAX = 1 << 20;

  /** What UTF-16 looks like when it is read as UTF-8, and the dashes of a block the other way. */
  private static final Pattern OTHER_ENCODING = Pattern.compile("\\x00|\\x{2d2d}{2}");

  /** A comment line; blanks or a byte-order mark may precede it. */
  private static final Pattern COMMENT = Pattern.compile("(?m)^[ \\t\\ufeff]{0,80}#.*");

  private static final Pattern CERTIFICATE = block("(?:X509 |TRUSTED )?CERTIFICATE");
  private static final Pattern KEY = block("(?:[A-Z]+ )?PRIVATE KEY");
  private static final List<String> KEY_ALGORITHMS = List.of("EC", "RSA", "EdDSA");

  private PemFile() {}

  /** A PEM block. Captures the label, the content, and the END line unless it is cut off. */
  private static Pattern block(String label) {
    return Pattern.compile("(?s)-----BEGIN (" + label + ")-----(.*?)(?:(-----END \\1-----)|\\z)");
  }

  /**
   * The certificates in {@code file}, at least one.
   *
   * @throws BadCertificateException when there is none, or a damaged one
   */
  public static List<X509Certificate> certificates(Path file) {
    List<X509Certificate> certificates = new ArrayList<>();
    Matcher block = CERTIFICATE.matcher(read(file));
    try {
      CertificateFactory factory = CertificateFactory.getInstance("X.509");
      while (block.find()) {
        certificates.add(
            (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(der(block))));
      }
    } catch (CertificateException | IOException e) {
      throw new BadCertificateException(file + ": a certificate in it is damaged", e);
    }
    if (certificates.isEmpty()) {
      throw new BadCertificateException(file + ": holds no certificate in PEM");
    }
    return List.copyOf(certificates);
  }

  /**
   * The {@link #certificates} of a node's or client's file, its own first.
   *
   * @throws BadCertificateException when there is none, or a damaged one
   */
  public static List<X509Certificate> leafFirst(Path file) {
    return certificates(file).stream()
        .sorted(Comparator.comparing(certificate -> certificate.getBasicConstraints() >= 0))
        .toList();
  }

  /**
   * The private key in {@code file}: PKCS#8, PKCS#1 or SEC1.
   *
   * @param certificate what the key must belong to
   * @param certificateFile where that is from
   * @throws BadCertificateException when there is none, or it is another certificate's
   */
  public static PrivateKey key(Path file, X509Certificate certificate, Path certificateFile) {
    Matcher block = KEY.matcher(read(file));
    if (!block.find()) {
      throw new BadCertificateException(file + ": holds no private key in PEM");
    }
    if (block.group(1).startsWith("ENCRYPTED") || block.group(2).contains("4,ENCRYPTED")) {
      throw new BadCertificateException(
          file
              + ": the private key has a password, which a node cannot prompt for (openssl pkcs8"
              + " -topk8 -nocrypt removes it)");
    }
    Optional<PrivateKey> key;
    try {
      key = decode(block.group(1), der(block), certificate.getPublicKey());
    } catch (GeneralSecurityException | IOException e) {
      throw new BadCertificateException(
          file + ": the private key in it is damaged, or neither EC, RSA nor EdDSA", e);
    }
    return key.filter(found -> Credentials.fit(found, certificate.getPublicKey()))
        .orElseThrow(() ->
            new BadCertificateException(
                file + ": is not the private key of the certificate in " + certificateFile));
  }

  /** {@code certificate} as PEM. */
  public static String text(X509Certificate certificate) {
    try {
      return text("CERTIFICATE", certificate.getEncoded());
    } catch (CertificateException e) {
      throw new IllegalStateException("a certificate that was read cannot be written", e);
    }
  }

  /** {@code key} as PEM. */
  public static String text(PrivateKey key) {
    return text("PRIVATE KEY", key.getEncoded());
  }

  private static String text(String kind, byte[] der) {
    String lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
    return "-----BEGIN " + kind + "-----\n" + lines + "\n-----END " + kind + "-----\n";
  }

  /** Without comments: an authority that is commented out is not trusted. */
  private static String read(Path file) {
    try {
      if (Files.exists(file) && !Files.isRegularFile(file)) {
        throw new BadCertificateException(file + ": not a file");
      }
      if (Files.size(file) > BYTES_MAX) {
        throw new BadCertificateException(file + ": longer than 1 MiB, so it is not a PEM file");
      }
      try (TextLines text = TextLines.of(file, BYTES_MAX)) {
        String whole = text.wholeLeniently();
        if (OTHER_ENCODING.matcher(whole).find()) {
          throw new BadCertificateException(file + ": mixes UTF-8 and UTF-16; save it as UTF-8");
        }
        return COMMENT.matcher(whole).replaceAll("");
      }
    } catch (UnreadableTextException e) {
      throw new BadCertificateException(e.getMessage() + " (a PEM file is expected)", e);
    } catch (NoSuchFileException e) {
      throw new BadCertificateException(file + ": there is no such file", e);
    } catch (IOException e) {
      throw new BadCertificateException(file + ": cannot be read: " + IoErrors.reason(e), e);
    }
  }

  private static byte[] der(Matcher block) throws IOException {
    if (block.group(3) == null) {
      throw new EOFException("no END line");
    }
    try {
      return Base64.getDecoder().decode(block.group(2).replaceAll("\\s", ""));
    } catch (IllegalArgumentException e) {
      throw new IOException("not Base64", e);
    }
  }

  /** Empty if the key cannot be that of {@code certified}. */
  private static Optional<PrivateKey> decode(String label, byte[] der, PublicKey certified)
      throws GeneralSecurityException, IOException {
    if (label.startsWith("EC ")) {
      return certified instanceof ECPublicKey point
          ? Optional.of(decode(Pkcs8.ofSec1(der, point)))
          : Optional.empty();
    }
    return Optional.of(decode(label.startsWith("RSA ") ? Pkcs8.ofPkcs1(der) : der));
  }

  private static PrivateKey decode(byte[] pkcs8) throws GeneralSecurityException {
    GeneralSecurityException last = null;
    for (String algorithm : KEY_ALGORITHMS) {
      try {
        return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
      } catch (GeneralSecurityException e) {
        last = e;
      }
    }
    throw last;
  }
}
