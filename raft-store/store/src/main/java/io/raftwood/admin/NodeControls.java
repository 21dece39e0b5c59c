package io.raftwood.admin;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The administration interface of this process alone. Thread-safe; no method blocks. */
public interface NodeControls {
  String node();

  /** When the node's certificate ends, if it has one. */
  default Optional<Instant> certificateEnds() {
    return Optional.empty();
  }

  /** All settings as the process runs with them, secrets masked, in the order of the docs. */
  List<EffectiveSetting> settings();

  /** Every logger whose level is not that of its parent, by name; {@code root} is among them. */
  Map<String, LogLevel> logLevels();

  /**
   * Sets the level of a logger, and of its descendants that have none of their own, until the
   * process ends.
   *
   * @param logger {@code root}, a package or a class
   * @param level empty = as the configuration wants it
   * @return false when no logger of that name, or below it, has been used
   */
  boolean changeLogLevel(String logger, Optional<LogLevel> level);
}
