package io.raftwood.redis;

import io.raftwood.level.Feature;
import io.raftwood.level.FeatureLevel;

/**
 * The version of Redis that clients and scripts are told. Libraries choose their commands by it.
 */
public enum RedisVersion {
  V7_0("7.0.15", 0x07000f),
  V7_4("7.4.0", 0x070400);

  /** What clients are told. A script that is replayed has the version of its entry's level. */
  public static final RedisVersion SERVED = at(FeatureLevel.OLDEST_SERVED);

  private final String text;
  private final int number;

  RedisVersion(String text, int number) {
    this.text = text;
    this.number = number;
  }

  /** The version whose commands a feature level allows. */
  public static RedisVersion at(int level) {
    return Feature.NEWER_COMMANDS.isEnabledAt(level) ? V7_4 : V7_0;
  }

  public String text() {
    return text;
  }

  /** A byte each for the major version, the minor version and the patch. */
  public int number() {
    return number;
  }
}
