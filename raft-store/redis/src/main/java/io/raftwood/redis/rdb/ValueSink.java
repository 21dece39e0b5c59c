package io.raftwood.redis.rdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.StrictNumbers;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.redis.ListIndex;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.kv.redis.ScoreValue;
import io.raftwood.kv.redis.StreamPart;
import io.raftwood.redis.RedisDoubles;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Takes the elements of one value. After one that Raftwood cannot store it passes on no more, while
 * the reader goes on to the next key.
 */
final class ValueSink {
  /** Valkey allows later ones, which Redis would not load from an export. */
  static final long FIELD_EXPIRY_MAX = (1L << 48) - 1;

  private final Consumer<RdbElement> consumer;
  private Optional<String> refusal = Optional.empty();
  private long count;

  /** Where strings come from; see {@link RdbInput#string}. */
  @FunctionalInterface
  interface Strings {
    Optional<Bytes> next(int most);
  }

  ValueSink(Consumer<RdbElement> consumer) {
    this.consumer = consumer;
  }

  /** Why the value cannot be stored. */
  Optional<String> refusal() {
    return refusal;
  }

  void refuse(String why) {
    refusal = refusal.or(() -> Optional.of(why));
  }

  /** The next string; if that has more than {@code most} bytes, the value is refused. */
  Bytes take(Strings from, int most) {
    Optional<Bytes> string = from.next(most);
    if (string.isEmpty()) {
      refuse("a value or element is too long");
    }
    return string.orElse(Bytes.EMPTY);
  }

  Bytes name(Strings from) {
    return take(from, KvLimits.ELEMENT_BYTES_MAX);
  }

  Bytes value(Strings from) {
    return take(from, KvLimits.FIRST_VALUE_BYTES_MAX);
  }

  void add(Bytes name, Bytes value, long expiryMillis) {
    RdbInput.require(expiryMillis >= 0, "a field's expiry is out of range");
    if (refusal.isEmpty()) {
      consumer.accept(new RdbElement(name, value, Math.min(expiryMillis, FIELD_EXPIRY_MAX)));
    }
    count++;
  }

  void add(StreamPart part) {
    add(part.place().encode(), part.value(), 0);
  }

  void addScored(Bytes member, double score) {
    RdbInput.require(!Double.isNaN(score), "a score is not a number");
    add(member, ScoreValue.of(score), 0);
  }

  /** Reads an element in which all is strings, a score too. */
  void add(ObjectType type, Strings from) {
    switch (type) {
      case LIST -> add(ListIndex.of(count), take(from, KvLimits.LIST_ELEMENT_BYTES_MAX), 0);
      case SET -> add(name(from), Bytes.EMPTY, 0);
      case HASH -> add(name(from), value(from), 0);
      case SORTED_SET -> addScored(name(from), score(from.next(StrictNumbers.TEXT_BYTES_MAX)));
      default -> throw new IllegalArgumentException(type + " has a reader of its own");
    }
  }

  static double score(Optional<Bytes> text) {
    return RedisDoubles.number(text.orElse(Bytes.EMPTY)).orElse(Double.NaN);
  }
}
