package io.raftwood.bench.load;

import io.raftwood.bench.client.TlsAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import picocli.CommandLine.Option;

/** Certificates for servers at {@code https://}. */
public final class TlsOptions {
  @Option(
      names = "--ca",
      paramLabel = "FILE",
      description = "CA certificate for https:// endpoints")
  private Optional<Path> ca = Optional.empty();

  @Option(
      names = "--cert",
      paramLabel = "FILE",
      description = "client certificate that identifies the user, if the servers accept one")
  private Optional<Path> certificate = Optional.empty();

  @Option(names = "--key", paramLabel = "FILE", description = "private key of --cert")
  private Optional<Path> key = Optional.empty();

  /** Reads PEM files. */
  @FunctionalInterface
  public interface Contexts {
    /** A context that trusts {@code ca} and shows {@code certificate}, as far as they are given. */
    SSLContext of(Optional<Path> ca, Optional<Path> certificate, Optional<Path> key);
  }

  /** The caller reads this file before parsing, since it holds the other options' defaults. */
  @Option(
      names = "--client-config",
      paramLabel = "FILE",
      description = "file with these options (~/.config/raftwood/client.yaml)")
  void clientFile(Path file) {
    // Nothing is left to do.
  }

  /** {@code endpoints}, with a TLS context added to those that use HTTPS. */
  List<InetSocketAddress> ready(List<InetSocketAddress> endpoints, Contexts contexts) {
    if (endpoints.stream().noneMatch(TlsAddress.class::isInstance)) {
      return endpoints;
    }
    SSLContext context = contexts.of(ca, certificate, key);
    return endpoints.stream()
        .map(one -> one instanceof TlsAddress encrypted ? encrypted.with(context) : one)
        .toList();
  }
}
