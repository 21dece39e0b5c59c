package io.raftwood.cli.client;

import io.raftwood.cli.command.CommandFailedException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;

/**
 * How a command speaks TLS. Nothing is read or set up before the first request that needs it, for
 * most commands need none and TLS costs more than they do. Thread-safe.
 */
public final class Encryption {
  private final Optional<Path> ca;
  private final Optional<Path> certificate;
  private final Optional<Path> key;
  private Optional<SSLContext> context = Optional.empty();
  private Optional<SSLSocketFactory> sockets = Optional.empty();

  /**
   * With these PEM files.
   *
   * @param ca whom to trust; without it whom this machine trusts
   * @param certificate who the client is, if it has one
   */
  public Encryption(Optional<Path> ca, Optional<Path> certificate, Optional<Path> key) {
    this.ca = ca;
    this.certificate = certificate;
    this.key = key;
  }

  /** What all connections with these files are made with. */
  public static SSLContext contextOf(
      Optional<Path> ca, Optional<Path> certificate, Optional<Path> key) {
    return new Encryption(ca, certificate, key).context();
  }

  /** Without files. */
  public static Encryption none() {
    return new Encryption(Optional.empty(), Optional.empty(), Optional.empty());
  }

  /** Whether nodes are trusted that the cluster's authority has certified. */
  boolean namesAuthority() {
    return ca.isPresent();
  }

  /** The user that the client's certificate stands for. */
  Optional<String> user() {
    return certificate.flatMap(ClientFiles::user);
  }

  /**
   * Makes what {@code endpoints} need, before a request is under way.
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

  /** For all connections. */
  public synchronized SSLContext context() {
    if (context.isEmpty()) {
      context = Optional.of(ClientFiles.context(ca, certificate, key));
    }
    return context.get();
  }

  /** The same one each time: connections are kept by it. */
  synchronized SSLSocketFactory sockets() {
    if (sockets.isEmpty()) {
      sockets = Optional.of(context().getSocketFactory());
    }
    return sockets.get();
  }
}
