package io.raftwood.backup;

import io.raftwood.bytes.MalformedBytesException;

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
  REPLACE(4),
  /**
   * As {@link #IMPORT}, for a key that the import has begun or found absent: its elements and its
   * expiry arrive whatever clients have made of it since. Not idempotent.
   */
  CONTINUE(5),
  /** The same, but as {@link #OVERWRITE}; the key may also be a list that exists. */
  CONTINUE_OVERWRITE(6);

  private final int number;

  RestoreRule(int number) {
    this.number = number;
  }

  /** Whether it decides, and counts, once for all adjacent elements of an object. */
  public boolean isOfWholeKeys() {
    return this == KEEP || this == REPLACE;
  }

  /** Whether it continues keys. It counts once for all adjacent elements of an object. */
  public boolean continues() {
    return this == CONTINUE || this == CONTINUE_OVERWRITE;
  }

  /** Whether an item takes the place of the element of its name. */
  public boolean overwrites() {
    return this == OVERWRITE || this == CONTINUE_OVERWRITE;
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
