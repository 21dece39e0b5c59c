package io.raftwood.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.X509ExtendedKeyManager;

/**
 * A certificate chain and its matching key, as read at one time.
 *
 * @param alias the key's name in {@code keys}, another for each reading
 * @param chain as the certificate's file has it
 */
record Credentials(String alias, Chain chain, X509ExtendedKeyManager keys) {
  private static final char[] NO_PASSWORD = {};

  /**
   * Reads and checks two files, which may be the same one.
   *
   * @param authorities the intermediates among them complete the chain that is presented
   * @throws BadCertificateException when one cannot be used, or they do not fit each other
   */
  static Credentials read(
      Path certificate, Path key, List<X509Certificate> authorities, String alias) {
    Instant now = Instant.now();
    Chain chain = Chain.of(PemFile.leafFirst(certificate), now);
    PrivateKey secret = PemFile.key(key, chain.leaf(), certificate);
    List<X509Certificate> presented =
        chain.extended(authorities, now).certificates().stream()
            .filter(one -> chain.certificates().contains(one) || !Chain.isRoot(one))
            .toList();
    try {
      return new Credentials(alias, chain, keys(alias, secret, presented));
    } catch (GeneralSecurityException | IOException e) {
      throw new BadCertificateException(certificate + ": cannot be used for TLS", e);
    }
  }

  private static X509ExtendedKeyManager keys(
      String alias, PrivateKey key, List<X509Certificate> chain)
      throws GeneralSecurityException, IOException {
    KeyStore store = emptyStore();
    store.setKeyEntry(alias, key, NO_PASSWORD, chain.toArray(X509Certificate[]::new));
    // By name, because the other factory of the JDK changes aliases.
    KeyManagerFactory factory = KeyManagerFactory.getInstance("SunX509");
    factory.init(store, NO_PASSWORD);
    return (X509ExtendedKeyManager) factory.getKeyManagers()[0];
  }

  static KeyStore emptyStore() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    return store;
  }

  /** Whether {@code key} is that of {@code certified}. */
  static boolean fit(PrivateKey key, PublicKey certified) {
    try {
      byte[] text = {1, 2, 3};
      Signature signature = Signature.getInstance(signatureOf(key));
      signature.initSign(key);
      signature.update(text);
      byte[] signed = signature.sign();
      signature.initVerify(certified);
      signature.update(text);
      return signature.verify(signed);
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  /** The signature algorithm for {@code key}. */
  static String signatureOf(PrivateKey key) {
    return switch (key.getAlgorithm()) {
      case "EC" -> "SHA256withECDSA";
      case "RSA" -> "SHA256withRSA";
      default -> "EdDSA";
    };
  }
}
