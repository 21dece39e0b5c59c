package io.raftwood.server.config;

import io.raftwood.bytes.NameRule;
import io.raftwood.cluster.user.UserRecord;
import java.nio.file.Path;
import java.util.Optional;

/** Settings of client authentication, for HTTP and Redis. */
public record AuthConfig(SettingValues values) {
  static final SettingSection SECTION = new SettingSection();

  public static final Setting<Boolean> ENABLED =
      SECTION.add(
          "auth.enabled",
          SettingTypes.flag(),
          "false",
          "Whether HTTP and Redis clients must authenticate. Must be the same on all nodes.");

  public boolean enabled() {
    return values.get(ENABLED);
  }

  public static final Setting<Integer> ITERATIONS =
      SECTION.add(
          "auth.iterations",
          SettingTypes.integer(1_000, 10_000_000),
          "600000",
          "Rounds of PBKDF2-HMAC-SHA256 for passwords that are set through this node.");

  public int iterations() {
    return values.get(ITERATIONS);
  }

  public static final Setting<Optional<Path>> ADMIN_PASSWORD_FILE =
      SECTION.add(
          "auth.admin-password-file",
          SettingTypes.optionalPath(),
          "",
          "With auth.enabled, a cluster without users creates the user admin with the first"
              + " line of this file as password. A single node generates a missing file."
              + " Ignored once there is a user.");

  /** Empty if an operator creates the first user, or if none is needed. */
  public Optional<Path> adminPasswordFile() {
    return values.get(ADMIN_PASSWORD_FILE).filter(file -> enabled());
  }

  public static final Setting<String> APP_USER =
      SECTION.add(
          "auth.app-user",
          SettingTypes.text(NameRule.USER.text(), UserRecord::isName),
          "default",
          "The user that auth.app-password-file creates. A Redis client that sends only a password"
              + " logs in as default.");

  public String appUser() {
    return values.get(APP_USER);
  }

  public static final Setting<Optional<Path>> APP_PASSWORD_FILE =
      SECTION.add(
          "auth.app-password-file",
          SettingTypes.optionalPath(),
          "",
          "With auth.enabled, a node that starts creates auth.app-user, with the roles read and"
              + " write and the first line of this file as password. A user that exists, or was"
              + " removed, stays so. A single node generates a missing file.");

  /** Empty if no user for applications is to be created. */
  public Optional<Path> appPasswordFile() {
    return values.get(APP_PASSWORD_FILE).filter(file -> enabled());
  }
}
