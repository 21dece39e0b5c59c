package io.raftwood.peer.tls;

import java.util.Locale;

/** How far a node is on the way from plain connections to TLS: the setting tls.between-nodes. */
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
