package io.raftwood.backup;

import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.level.Feature;
import io.raftwood.level.FeatureLevel;

/**
 * The rule for conflicts between items and stored data. Numbers are part of the format and never
 * reused.
 */
public enum RestoreRule {
  /** As in the backup, mod-revisions too; only while a restore is in progress in the group. */
  RESTORE(0),
  /** With the item's version, unless a record of that version or a higher one is there. */
  IMPORT(1),
  /** With the item's version, whatever is there. */
  OVERWRITE(2),
  /** A key with all its elements, unless anything has its name. */
  KEEP(3),
  /** A key with all its elements, in the place of whatever has its name. */
  REPLACE(4);

  private final int number;

  RestoreRule(int number) {
    this.number = number;
  }

  /** Whether it decides, and counts, once for all adjacent elements of an object. */
  public boolean isOfWholeKeys() {
    return this == KEEP || this == REPLACE;
  }

  /** The lowest feature level that has it. */
  public int level() {
    return isOfWholeKeys() ? Feature.WHOLE_KEY_IMPORTS.level() : FeatureLevel.FIRST;
  }

  int number() {
    return number;
  }

  static RestoreRule of(int number) {
    for (RestoreRule rule : values()) {
      if (rule.number == number) {
        return rule;
      }
    }
    throw new MalformedBytesException("rule " + number + " is unknown");
  }
}
