package io.raftwood.server.config;

/** The TLS mode between nodes; the stages of a migration from plain connections, in order. */
public enum BetweenNodes {
  /** {@link #REQUIRE} with certificates, else {@link #OFF}. */
  AUTO,
  /** Plain connections only. */
  OFF,
  /** Accepts plain and TLS connections, opens plain ones. */
  ACCEPT,
  /** Accepts plain and TLS connections, opens TLS. */
  DIAL,
  /** TLS only. */
  REQUIRE
}
