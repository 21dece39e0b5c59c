package io.raftwood.change;

/**
 * The kind of data that changed. A kind's number is part of a message between nodes and never
 * reused.
 */
public enum ChangeKind {
  /** A key of its own. */
  KEY(0),
  /** A field of a hash. */
  HASH_FIELD(1),
  /** A member of a set. */
  SET_MEMBER(2),
  /** A member of a sorted set; its value is the score as text. */
  SORTED_SET_MEMBER(3),
  /** An entry of a tree, or a whole tree. */
  TREE(4),
  /** A key of the cache, a field of a hash there, or a whole hash. */
  CACHE(5),
  /** A Redis key of any type and database: a {@link KeyEvent}. */
  OBJECT(6),
  /** A {@link Message}. */
  MESSAGE(7);

  private static final ChangeKind[] BY_NUMBER = values();

  private final int number;

  ChangeKind(int number) {
    this.number = number;
  }

  /** The number in messages. */
  public int number() {
    return number;
  }

  /** Whether changes of this kind are {@link Event}s. */
  public boolean isEvent() {
    return this == OBJECT || this == MESSAGE;
  }

  static boolean isKnown(int number) {
    return number >= 0 && number < BY_NUMBER.length;
  }

  /**
   * The kind of {@code number}.
   *
   * @throws IllegalArgumentException when there is none
   */
  public static ChangeKind of(int number) {
    if (!isKnown(number)) {
      throw new IllegalArgumentException("no kind of change has the number " + number);
    }
    return BY_NUMBER[number];
  }
}
