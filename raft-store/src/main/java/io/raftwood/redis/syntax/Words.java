package io.raftwood.redis.syntax;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisLimits;
import io.raftwood.redis.RedisNumbers;
import io.raftwood.redis.RedisSyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;

/** The words of one call behind its name, read one after another. For one thread. */
final class Words {

  private static final int SHOWN_BYTES_MAX = 128;

  private final String name;
  private final List<Bytes> all;
  private int next = 1;

  /**
   * The words of a call.
   *
   * @param name the command's, in lower case
   * @param all with the name
   */
  Words(String name, List<Bytes> all) {
    this.name = name;
    this.all = all;
  }

  /** {@code word} in lower case; only letters of ASCII matter. */
  static String lower(Bytes word) {
    return new String(word.unsafeArray(), StandardCharsets.ISO_8859_1).toLowerCase(Locale.ROOT);
  }

  /** {@code word} as a message shows it: its beginning, on one line. */
  static String shown(Bytes word) {
    return word.slice(0, Math.min(word.length(), SHOWN_BYTES_MAX))
        .toUtf8()
        .replaceAll("\\p{Cntrl}", " ");
  }

  /** The command's name, in lower case. */
  String name() {
    return name;
  }

  boolean hasNext() {
    return next < all.size();
  }

  /** What comes next, which there is; it is not taken. */
  Bytes peek() {
    return all.get(next);
  }

  /** Any bytes. */
  Bytes any() {
    if (!hasNext()) {
      throw syntaxError();
    }
    return all.get(next++);
  }

  /** The word of an option, in lower case. */
  String option() {
    return lower(any());
  }

  /** A key's name. */
  Bytes key() {
    Bytes key = any();
    if (key.isEmpty() || key.length() > KvLimits.KEY_BYTES_MAX) {
      throw RedisSyntaxException.of(
          "a key has 1 to %d bytes, not %d".formatted(KvLimits.KEY_BYTES_MAX, key.length()));
    }
    return key;
  }

  /** A field or member of an object. */
  Bytes element() {
    return element(any());
  }

  /** {@code element}, unless it is too long for one. */
  static Bytes element(Bytes element) {
    if (element.length() > KvLimits.ELEMENT_BYTES_MAX) {
      throw RedisSyntaxException.of(
          "a field or member has at most %d bytes, not %d"
              .formatted(KvLimits.ELEMENT_BYTES_MAX, element.length()));
    }
    return element;
  }

  /** All words that are left, as fields or members. */
  List<Bytes> elements() {
    requireElements(left());
    List<Bytes> elements = new ArrayList<>(left());
    while (hasNext()) {
      elements.add(element());
    }
    return elements;
  }

  /** Refuses more fields or members than one command may have. */
  static void requireElements(int count) {
    if (count > RedisLimits.KEYS_MAX) {
      throw RedisSyntaxException.of(
          "a command has at most %d fields or members, not %d"
              .formatted(RedisLimits.KEYS_MAX, count));
    }
  }

  /** All words that are left, as keys. */
  List<Bytes> keys() {
    return keys(left());
  }

  /** The next {@code count} words, which there are, as keys. */
  List<Bytes> keys(int count) {
    requireKeys(count);
    List<Bytes> keys = new ArrayList<>(count);
    while (keys.size() < count) {
      keys.add(key());
    }
    return keys;
  }

  /** Refuses more keys than one command may have. */
  static void requireKeys(int count) {
    if (count > RedisLimits.KEYS_MAX) {
      throw RedisSyntaxException.of(
          "a command has at most %d keys, not %d".formatted(RedisLimits.KEYS_MAX, count));
    }
  }

  /** How many words are left. */
  int left() {
    return all.size() - next;
  }

  /** What is to be stored. */
  Bytes value() {
    Bytes value = any();
    if (value.length() > KvLimits.FIRST_VALUE_BYTES_MAX) {
      throw RedisSyntaxException.of(
          "a value has at most %d bytes, not %d"
              .formatted(KvLimits.FIRST_VALUE_BYTES_MAX, value.length()));
    }
    return value;
  }

  long number() {
    return number(any());
  }

  static long number(Bytes word) {
    OptionalLong number = RedisNumbers.whole(word);
    return number.orElseThrow(() -> new RedisSyntaxException(RedisErrors.NOT_AN_INTEGER));
  }

  RedisSyntaxException syntaxError() {
    return RedisSyntaxException.of("syntax error");
  }

  RedisSyntaxException wrongNumber() {
    return wrongNumber(name);
  }

  static RedisSyntaxException wrongNumber(String name) {
    return RedisSyntaxException.of("wrong number of arguments for '" + name + "' command");
  }
}
