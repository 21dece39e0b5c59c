package io.raftwood.tls;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes certificates with {@code keytool}, which is in every Java runtime: Java itself has no
 * public way. Keys pass through an encrypted file in a directory of their own, which is gone
 * afterwards.
 */
final class Keytool {
  private static final String SIGNER = "signer";
  private static final String MADE = "made";
  private static final String PASSWORD_VARIABLE = "RAFTWOOD_KEYTOOL_PASSWORD";

  private final Path store;
  private final String password = new BigInteger(130, new SecureRandom()).toString(36);

  private Keytool(Path store) {
    this.store = store;
  }

  /** A new key and its certificate, signed by itself. */
  static IssuedCertificate selfSigned(String name, List<String> extensions, Validity validity) {
    List<String> arguments = arguments(name, extensions, validity);
    arguments.addAll(List.of("-sigalg", "SHA256withECDSA"));
    return inDirectory(null, arguments);
  }

  /** A new key and its certificate, signed by {@code signer}. */
  static IssuedCertificate signed(
      IssuedCertificate signer, String name, List<String> extensions, Validity validity) {
    List<String> arguments = arguments(name, extensions, validity);
    // Newer versions of keytool would take SHA-384, which TLS 1.3 allows with larger keys only.
    arguments.addAll(List.of("-sigalg", Credentials.signatureOf(signer.key())));
    arguments.addAll(List.of("-signer", SIGNER));
    return inDirectory(signer, arguments);
  }

  private static List<String> arguments(String name, List<String> extensions, Validity validity) {
    List<String> arguments = new ArrayList<>();
    arguments.addAll(List.of("-genkeypair", "-alias", MADE, "-dname", "CN=" + name));
    arguments.addAll(List.of("-keyalg", "EC", "-groupname", "secp256r1"));
    arguments.addAll(List.of("-startdate", String.format("%+dS", validity.startsIn().toSeconds())));
    arguments.addAll(List.of("-validity", String.valueOf(validity.days())));
    extensions.forEach(extension -> arguments.addAll(List.of("-ext", extension)));
    return arguments;
  }

  private static IssuedCertificate inDirectory(IssuedCertificate signer, List<String> arguments) {
    try {
      // Created for its owner alone.
      Path directory = Files.createTempDirectory("raftwood-keytool");
      Path store = directory.resolve("store.p12");
      try {
        Keytool keytool = new Keytool(store);
        if (signer != null) {
          keytool.put(signer);
        }
        keytool.run(arguments);
        return keytool.made();
      } finally {
        Files.deleteIfExists(store);
        Files.delete(directory);
      }
    } catch (IOException | GeneralSecurityException e) {
      throw new BadCertificateException(
          "keytool could not make a certificate: " + e.getMessage(), e);
    }
  }

  private void put(IssuedCertificate signer) throws IOException, GeneralSecurityException {
    KeyStore keys = KeyStore.getInstance("PKCS12");
    keys.load(null, null);
    Certificate[] chain = {signer.certificate()};
    keys.setKeyEntry(SIGNER, signer.key(), password.toCharArray(), chain);
    try (OutputStream out = Files.newOutputStream(store)) {
      keys.store(out, password.toCharArray());
    }
  }

  private void run(List<String> arguments) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.addAll(List.of("-J-XX:TieredStopAtLevel=1", "-J-Duser.language=en"));
    command.addAll(arguments);
    command.addAll(List.of("-keystore", store.toString(), "-storetype", "PKCS12"));
    // Every user of the machine can see arguments; only the owner can see the environment.
    command.addAll(List.of("-storepass:env", PASSWORD_VARIABLE));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put(PASSWORD_VARIABLE, password);
    Process process = builder.start();
    process.getOutputStream().close();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    try {
      if (process.waitFor() != 0) {
        throw new IOException(said.strip().replace('\n', ' '));
      }
    } catch (InterruptedException e) {
      process.destroy();
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  private IssuedCertificate made() throws IOException, GeneralSecurityException {
    KeyStore keys = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(store)) {
      keys.load(in, password.toCharArray());
    }
    return new IssuedCertificate(
        (X509Certificate) keys.getCertificate(MADE),
        (PrivateKey) keys.getKey(MADE, password.toCharArray()));
  }
}
