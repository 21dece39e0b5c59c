package io.raftwood.tls;

import java.security.PrivateKey;
import java.security.cert.X509Certificate;

/**
 * A certificate and its private key.
 *
 * @param certificate signed by an authority, or by itself
 * @param key never shown: records print their parts, keys do not
 */
public record IssuedCertificate(X509Certificate certificate, PrivateKey key) {}
