package io.raftwood.server.http.admin;

import io.raftwood.bytes.Bytes;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.storage.PrivateFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.UUID;

/**
 * The secret in a file by which the creator of the first user proves that it acts as the node's
 * owner. Its address cannot prove that: a proxy on the same host has a local one. Thread-safe;
 * blocks on the disk.
 */
public final class SetupToken {
  /** The name of the file in the data directory. */
  public static final String FILE = "setup-token";

  private final Path file;
  private String token = UUID.randomUUID().toString();

  SetupToken(Path directory) {
    this.file = directory.resolve(FILE);
  }

  /**
   * Accepts a token once, since the log of slow requests may show it.
   *
   * @throws RequestRefusedException that names the file, unless {@code given} is the token
   */
  synchronized void redeem(Optional<String> given) {
    try {
      if (!MessageDigest.isEqual(
          Bytes.utf8(token).toArray(), Bytes.utf8(given.orElse("")).toArray())) {
        if (!Files.exists(file) || !Files.readString(file).equals(token)) {
          PrivateFiles.write(file, token);
        }
        throw new RequestRefusedException(Outcome.TOKEN_REQUIRED, file.toUri().toASCIIString());
      }
      token = UUID.randomUUID().toString();
      Files.deleteIfExists(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
