package io.raftwood.cli.transfer;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.ElementItem;
import io.raftwood.kv.ObjectType;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordItem;
import java.util.Map;
import java.util.Optional;

/**
 * A key of the source, as it was when it was looked at.
 *
 * @param type empty if it is a string
 * @param elements 1 if it is a string
 * @param bytes about how much it holds
 * @param budget how many bytes a reply may have
 */
record RedisKey(Bytes name, Optional<ObjectType> type, long elements, long bytes, long budget) {
  /**
   * At most about so much is asked for at once: Redis holds all replies of a pipeline in its
   * memory.
   */
  static final int PIPELINE_BYTES = 4 << 20;

  /** So many elements are asked for in one call, while Redis serves nobody else. */
  static final int PIECE_ELEMENTS = 1000;

  /** What an element has in a reply beside what it has in memory: framing, a number as text. */
  private static final int ELEMENT_REPLY_BYTES = 40;

  /** About what Redis needs to answer a read of all of it, with its expiry. */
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
   * What one call has read of a key.
   *
   * @param expiryMillis 0 = never
   * @param cursor where the next piece begins
   * @param values by element, as items have them; the value of a string stands at the empty name
   */
  record Piece(RedisKey key, long expiryMillis, String cursor, Map<Bytes, Bytes> values) {
    boolean isLast() {
      return cursor.equals(RedisReads.FIRST_CURSOR);
    }

    long bytes() {
      return values.entrySet().stream()
          .mapToLong(
              one -> (long) key.name.length() + one.getKey().length() + one.getValue().length())
          .sum();
    }

    void giveTo(ImportSink sink, int database) {
      if (key.type.isEmpty()) {
        sink.record(
            database,
            new RecordItem(RecordId.key(key.name), 1, 0, expiryMillis, values.get(Bytes.EMPTY)));
        return;
      }
      values.forEach(
          (element, value) ->
              sink.element(
                  database,
                  new ElementItem(key.type.get(), key.name, 0, 0, expiryMillis, element, value)));
    }
  }
}
