package io.raftwood.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/** Checks the other side's certificate against the newest authorities. */
final class CurrentTrust extends X509ExtendedTrustManager {
  private final Supplier<Authorities> authorities;

  CurrentTrust(Supplier<Authorities> authorities) {
    this.authorities = authorities;
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    check(chain, pkix -> pkix.checkClientTrusted(chain, type, engine));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    check(chain, pkix -> pkix.checkServerTrusted(chain, type, engine));
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    check(chain, pkix -> pkix.checkClientTrusted(chain, type, socket));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    check(chain, pkix -> pkix.checkServerTrusted(chain, type, socket));
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    check(chain, pkix -> pkix.checkClientTrusted(chain, type));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    check(chain, pkix -> pkix.checkServerTrusted(chain, type));
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return authorities.get().pkix().getAcceptedIssuers();
  }

  private void check(X509Certificate[] chain, Validation validation) throws CertificateException {
    Authorities newest = authorities.get();
    validation.by(newest.pkix());
    newest.validUntil(chain, Instant.now());
  }

  private interface Validation {
    void by(X509ExtendedTrustManager pkix) throws CertificateException;
  }
}
