package io.raftwood.server.config;

import java.util.List;

/**
 * Users of the HTTP port.
 *
 * @param enabled whether a name and a password are asked for
 * @param iterations of the hash of passwords that are set through this node
 */
public record AuthConfig(boolean enabled, int iterations) {
  public static final Setting<Boolean> ENABLED =
      new Setting<>(
          "auth.enabled",
          SettingTypes.flag(),
          "false",
          "Whether clients of HTTP and Redis need a user's name and password. Equal on all nodes.");

  public static final Setting<Integer> ITERATIONS =
      new Setting<>(
          "auth.iterations",
          SettingTypes.integer(1_000, 10_000_000),
          "600000",
          "Rounds of PBKDF2-HMAC-SHA256 for passwords that are set through this node.");

  /** All of them, in the order of the documentation. */
  static final List<Setting<?>> ALL = List.of(ENABLED, ITERATIONS);

  /** Checks the range of {@link Settings}. */
  public AuthConfig {
    ITERATIONS.require(iterations);
  }
}
