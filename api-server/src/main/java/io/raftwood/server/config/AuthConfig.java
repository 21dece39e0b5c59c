package io.raftwood.server.config;

/** Users of the HTTP port. */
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
}
