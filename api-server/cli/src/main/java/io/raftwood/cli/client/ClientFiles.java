package io.raftwood.cli.client;

import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.tls.BadCertificateException;
import io.raftwood.tls.CertificateNames;
import io.raftwood.tls.ClientContext;
import io.raftwood.tls.PemFile;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/** Reads a client's PEM files. Separate from {@link Encryption}, which every command loads. */
final class ClientFiles {
  private ClientFiles() {}

  static SSLContext context(Optional<Path> ca, Optional<Path> certificate, Optional<Path> key) {
    return read(() -> ClientContext.of(ca, certificate, key));
  }

  /** The user that the certificate in {@code file} stands for. */
  static Optional<String> user(Path file) {
    return read(() -> CertificateNames.user(PemFile.leafFirst(file).get(0)));
  }

  private static <T> T read(Supplier<T> reading) {
    try {
      return reading.get();
    } catch (BadCertificateException e) {
      throw CommandFailedException.usage("--ca, --cert, --key: " + e.getMessage());
    }
  }
}
