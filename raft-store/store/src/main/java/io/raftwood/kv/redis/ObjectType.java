package io.raftwood.kv.redis;

import io.raftwood.level.Feature;
import java.util.Arrays;
import java.util.Optional;

/**
 * The type of a Redis object: one key with many elements. A type's number is part of the formats
 * and never reused.
 *
 * <p>What differs by type is chosen by a switch expression without {@code default}, so that the
 * compiler names each place that must learn of a new one.
 */
public enum ObjectType {
  /** Fields with their values. */
  HASH(1, "hash", Feature.OBJECTS, "HLEN"),
  /** Members. */
  SET(2, "set", Feature.OBJECTS, "SCARD"),
  /** Members with their scores. */
  SORTED_SET(3, "zset", Feature.OBJECTS, "ZCARD"),
  /** Values by position. */
  LIST(4, "list", Feature.SEQUENCES, "LLEN"),
  /** Entries by ID, and further rows for their consumers. */
  STREAM(5, "stream", Feature.SEQUENCES, "XLEN"),
  /** A document: its text is the only element. */
  JSON(6, "ReJSON-RL", Feature.JSON, "EXISTS"),
  /** A filter: its elements are blocks of bits. */
  BLOOM(7, "MBbloom--", Feature.BLOOM_FILTERS, "BF.CARD");

  private static final ObjectType[] ALL = values();

  private final int number;
  private final String word;
  private final Feature feature;
  private final String sizeCommand;

  ObjectType(int number, String word, Feature feature, String sizeCommand) {
    this.number = number;
    this.word = word;
    this.feature = feature;
    this.sizeCommand = sizeCommand;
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
    return switch (this) {
      case HASH, SET, SORTED_SET, JSON, BLOOM -> false;
      case LIST, STREAM -> true;
    };
  }

  /** Whether it has more than its elements, and so exists without any. */
  public boolean mayBeEmpty() {
    return switch (this) {
      case HASH, SET, SORTED_SET, LIST, JSON, BLOOM -> false;
      case STREAM -> true;
    };
  }

  /** The feature level of groups that may have such objects. */
  public int level() {
    return feature.level();
  }

  /** The Redis command that takes a key of this type and replies with its size. */
  public String sizeCommand() {
    return sizeCommand;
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

  /** The type that clients of Redis call {@code word}, in any case, if there is one. */
  public static Optional<ObjectType> of(String word) {
    return Arrays.stream(values()).filter(type -> type.word.equalsIgnoreCase(word)).findFirst();
  }
}
