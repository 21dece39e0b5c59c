package io.raftwood.peer.tls;

import java.util.Locale;

/** A node's stage in the migration from plain connections to TLS: {@code tls.between-nodes}. */
public enum TlsMigrationStage {
  /** Plain only. */
  OFF,
  /** Takes both, connects plain. */
  ACCEPT,
  /** Takes both, connects with TLS. */
  DIAL,
  /** TLS only. */
  REQUIRE;

  /** Whether others may connect without TLS. */
  public boolean takesPlain() {
    return this != REQUIRE;
  }

  /** Whether this node connects to others with TLS. */
  public boolean dialsTls() {
    return this == DIAL || this == REQUIRE;
  }

  /** As the setting writes it. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
