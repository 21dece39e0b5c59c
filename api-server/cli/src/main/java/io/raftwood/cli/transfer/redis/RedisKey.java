package io.raftwood.cli.transfer.redis;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.transfer.item.ItemSink;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordItem;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.kv.redis.ObjectType;
import java.util.Map;
import java.util.Optional;

/**
 * The type and size of a source key when it was inspected.
 *
 * @param type empty if it is a string
 * @param elements 1 if it is a string
 * @param bytes its estimated size
 * @param budget how many bytes a reply may have
 */
record RedisKey(Bytes name, Optional<ObjectType> type, long elements, long bytes, long budget) {
  /** The approximate limit of a pipeline's replies, all of which Redis holds in memory. */
  static final int PIPELINE_BYTES = 4 << 20;

  /** The most elements per command, during which Redis serves no other client. */
  static final int PIECE_ELEMENTS = 1000;

  /** An element's extra bytes in a reply compared to memory: framing, numbers as text. */
  private static final int ELEMENT_REPLY_BYTES = 40;

  /** Estimates the memory that Redis needs to reply with the whole key and its expiry. */
  long readBytes() {
    return bytes
        + elements * ELEMENT_REPLY_BYTES
        + 4L * (name.length() + RedisHeadroom.COMMAND_BYTES);
  }

  /** Whether it is read in several pieces. */
  boolean isLarge() {
    return type.isPresent() ? isStream() || elements >= pieceElements() : bytes > budget;
  }

  boolean isStream() {
    return type.equals(Optional.of(ObjectType.STREAM));
  }

  long pieceElements() {
    long fitting = Math.min(PIPELINE_BYTES, budget) * elements / readBytes();
    return Math.max(1, Math.min(PIECE_ELEMENTS, fitting));
  }

  /**
   * The part of a key that one command has read.
   *
   * @param expiryMillis 0 = never
   * @param cursor where the next piece begins
   * @param values by element, as items have them; the value of a string is under the empty name
   * @param fieldExpiries of those fields of a hash that have one
   */
  record Piece(
      RedisKey key,
      long expiryMillis,
      String cursor,
      Map<Bytes, Bytes> values,
      Map<Bytes, Long> fieldExpiries) {
    Piece(RedisKey key, long expiryMillis, String cursor, Map<Bytes, Bytes> values) {
      this(key, expiryMillis, cursor, values, Map.of());
    }

    boolean isLast() {
      return cursor.equals(RedisReads.FIRST_CURSOR);
    }

    long bytes() {
      return values.entrySet().stream()
          .mapToLong(
              one -> (long) key.name.length() + one.getKey().length() + one.getValue().length())
          .sum();
    }

    void giveTo(ItemSink sink, int database) {
      if (key.type.isEmpty()) {
        sink.record(
            database,
            new RecordItem(RecordId.key(key.name), 1, 0, expiryMillis, values.get(Bytes.EMPTY)));
        return;
      }
      values.forEach((element, value) ->
          sink.element(
              database,
              new ElementItem(key.type.get(), key.name, 0, 0, expiryMillis, element, value)
                  .withFieldExpiry(fieldExpiries.getOrDefault(element, 0L))));
    }
  }
}
