package io.raftwood.change;

/** The type of a change. A type's number is part of a message between nodes and never reused. */
public enum ChangeType {
  /** The record was written or restored. */
  PUT(0),
  /** A client deleted the record. */
  DELETED(1),
  /** The record expired. */
  EXPIRED(2),
  /** The cache or a database evicted the record to stay within its size. */
  EVICTED(3);

  private static final ChangeType[] BY_NUMBER = values();

  private final int number;

  ChangeType(int number) {
    this.number = number;
  }

  /** The number in messages. */
  public int number() {
    return number;
  }

  public boolean isPut() {
    return this == PUT;
  }

  static boolean isKnown(int number) {
    return number >= 0 && number < BY_NUMBER.length;
  }

  /**
   * The type of {@code number}.
   *
   * @throws IllegalArgumentException when there is none
   */
  public static ChangeType of(int number) {
    if (!isKnown(number)) {
      throw new IllegalArgumentException("no type of change has the number " + number);
    }
    return BY_NUMBER[number];
  }
}
