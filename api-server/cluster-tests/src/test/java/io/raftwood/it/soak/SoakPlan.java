package io.raftwood.it.soak;

import io.raftwood.it.TestSettings;
import java.time.Duration;

/** The times and sizes of {@link SoakIT}. Most follow from its length. */
final class SoakPlan {
  static final Duration LENGTH = Duration.ofMinutes(TestSettings.number("soak-minutes", 30));

  /** A shorter run does not fill the nodes' caches and histories in its first quarter. */
  static final boolean JUDGES_GROWTH = LENGTH.toMinutes() >= 30;

  /** Each quarter has three rounds, and so each fault once. */
  static final Duration ROUND = LENGTH.dividedBy(12);

  static final Duration HISTORY = part(12, 60);

  /** History is dropped a snapshot at a time, and not while it is replayed or the node is down. */
  static final Duration HISTORY_REACH_MAX = HISTORY.multipliedBy(2).plusMinutes(2);

  /** Of 1 kB each: four times the row cache, and as many events as a node keeps. */
  static final int CATALOG_KEYS =
      TestSettings.number("soak-keys", JUDGES_GROWTH ? 200_000 : 20_000);

  static final int CATALOG_DATABASE = 1;
  static final int JOB_DATABASE = 2;
  static final int CACHE_DATABASE = 3;
  static final int SESSION_DATABASE = 4;
  static final int FLUSHED_DATABASE = 5;
  static final int VISITOR_DATABASE = 6;

  private SoakPlan() {}

  /** A fraction of the run, in whole seconds. */
  static Duration part(int divisor, int secondsMin) {
    return Duration.ofSeconds(Math.max(secondsMin, LENGTH.toSeconds() / divisor));
  }

  /** The rate in this run of what usually happens so often a second. */
  static double rate(double usual) {
    return usual * TestSettings.number("soak-rate-percent", 100) / 100;
  }
}
