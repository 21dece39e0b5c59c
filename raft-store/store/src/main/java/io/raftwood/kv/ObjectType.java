package io.raftwood.kv;

import io.raftwood.level.Feature;
import java.util.Arrays;
import java.util.Optional;

/**
 * The type of a Redis object: one key with many elements. A type's number is part of the formats
 * and never reused.
 */
public enum ObjectType {
  /** Fields with their values. */
  HASH(1, "hash"),
  /** Members. */
  SET(2, "set"),
  /** Members with their scores. */
  SORTED_SET(3, "zset"),
  /** Values by position. */
  LIST(4, "list"),
  /** Entries by ID, and further rows for their consumers. It may be empty. */
  STREAM(5, "stream");

  private static final ObjectType[] ALL = values();

  private final int number;
  private final String word;

  ObjectType(int number, String word) {
    this.number = number;
    this.word = word;
  }

  /** The number in rows, commands and items. */
  public int number() {
    return number;
  }

  /** The type's name in Redis commands. */
  public String token() {
    return word;
  }

  /** Whether its elements stand in the order of their positions or IDs, and not of hashes. */
  public boolean isSequence() {
    return this == LIST || this == STREAM;
  }

  /** The feature level of groups that may have such objects. */
  public int level() {
    return isSequence() ? Feature.SEQUENCES.level() : Feature.OBJECTS.level();
  }

  /** The type of {@code number}, if there is one. */
  public static Optional<ObjectType> of(int number) {
    for (ObjectType type : ALL) {
      if (type.number == number) {
        return Optional.of(type);
      }
    }
    return Optional.empty();
  }

  /** The type that clients of Redis call {@code word}, if there is one. */
  public static Optional<ObjectType> of(String word) {
    return Arrays.stream(values()).filter(type -> type.word.equals(word)).findFirst();
  }
}
