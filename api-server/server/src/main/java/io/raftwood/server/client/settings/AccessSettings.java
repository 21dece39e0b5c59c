package io.raftwood.server.client.settings;

import io.raftwood.cluster.user.PasswordHash;
import java.nio.file.Path;
import java.security.interfaces.RSAPublicKey;
import java.util.Optional;
import java.util.Set;

/**
 * Access control settings.
 *
 * @param authentication whether clients have to authenticate
 * @param iterations of the hash of new passwords
 * @param tableKey what the ids of {@code set_table} are encrypted with; absent = there are none
 * @param names under which browsers reach the node, beside its addresses and {@code localhost}
 * @param setupDirectory for the token of the first user; absent if no client may create that user
 */
public record AccessSettings(
    boolean authentication,
    int iterations,
    Optional<RSAPublicKey> tableKey,
    Set<String> names,
    Optional<Path> setupDirectory) {

  public AccessSettings {
    Bounds.check(
        "iterations", iterations, PasswordHash.ITERATIONS_MIN, PasswordHash.ITERATIONS_MAX);
    names = Set.copyOf(names);
  }

  /** Settings without host names, under which no client creates the first user. */
  public AccessSettings(boolean authentication, int iterations, Optional<RSAPublicKey> tableKey) {
    this(authentication, iterations, tableKey, Set.of(), Optional.empty());
  }
}
