package io.raftwood.cli.client;

import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.client.transport.NodeUrl;
import io.raftwood.client.transport.Tls;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;

/**
 * A command's TLS configuration. It is loaded lazily, since most commands need no TLS and its setup
 * costs more than they do. Thread-safe.
 */
public final class Encryption implements Tls {
  private final Optional<Path> ca;
  private final Optional<Path> certificate;
  private final Optional<Path> key;
  private Optional<SSLContext> context = Optional.empty();
  private Optional<SSLSocketFactory> sockets = Optional.empty();

  /**
   * Uses these PEM files.
   *
   * @param ca the trusted CA; if empty, the system's trust store
   * @param certificate the client certificate, if any
   */
  public Encryption(Optional<Path> ca, Optional<Path> certificate, Optional<Path> key) {
    this.ca = ca;
    this.certificate = certificate;
    this.key = key;
  }

  public static SSLContext contextOf(
      Optional<Path> ca, Optional<Path> certificate, Optional<Path> key) {
    return new Encryption(ca, certificate, key).context();
  }

  /** No client certificate, and the system's trust store. */
  public static Encryption none() {
    return new Encryption(Optional.empty(), Optional.empty(), Optional.empty());
  }

  @Override
  public String adviceOnHttps() {
    return ", and --ca FILE for the cluster's CA certificate";
  }

  @Override
  public String adviceOnRejection() {
    return ", see --cert and --key";
  }

  @Override
  public String trustedIssuers() {
    return ca.isPresent()
        ? "the CA in --ca"
        : "a CA that this machine trusts; give the cluster's CA certificate with --ca FILE";
  }

  /** The user that the client's certificate stands for. */
  Optional<String> user() {
    return certificate.flatMap(ClientFiles::user);
  }

  /**
   * Loads the TLS context if an endpoint needs it, before any request is in flight.
   *
   * @throws CommandFailedException (usage) when a file cannot be used
   */
  public void prepare(List<String> endpoints) {
    for (String endpoint : endpoints) {
      if (NodeUrl.isEncrypted(endpoint)) {
        context();
      }
    }
  }

  public synchronized SSLContext context() {
    if (context.isEmpty()) {
      context = Optional.of(ClientFiles.context(ca, certificate, key));
    }
    return context.get();
  }

  @Override
  public synchronized SSLSocketFactory sockets() {
    if (sockets.isEmpty()) {
      sockets = Optional.of(context().getSocketFactory());
    }
    return sockets.get();
  }
}
