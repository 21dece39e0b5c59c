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
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;

/** A cursor over the arguments of one call, after its name. For one thread. */
public final class Arguments {

  private static final int SHOWN_BYTES_MAX = 128;

  private final String name;
  private final List<Bytes> all;
  private final LongSupplier seeds;
  private int next;

  /**
   * Starts after the name.
   *
   * @param name the command's, in lower case; {@code command|subcommand} stands for two arguments
   * @param all with the name
   * @param seeds for what the command chooses at random
   */
  public Arguments(String name, List<Bytes> all, LongSupplier seeds) {
    this.name = name;
    this.all = all;
    this.seeds = seeds;
    this.next = name.indexOf('|') < 0 ? 1 : 2;
  }

  /** Arguments whose random seeds need not be repeatable. */
  Arguments(String name, List<Bytes> all) {
    this(name, all, () -> ThreadLocalRandom.current().nextLong());
  }

  /** A seed for a command that chooses at random. */
  long seed() {
    return seeds.getAsLong();
  }

  /**
   * {@code argument} in lower case, to be compared with keywords; only letters of ASCII matter. A
   * long one is cut, still longer than any keyword, since no budget counts its copies.
   */
  public static String lower(Bytes argument) {
    int length = Math.min(argument.length(), SHOWN_BYTES_MAX);
    return new String(argument.unsafeArray(), 0, length, StandardCharsets.ISO_8859_1)
        .toLowerCase(Locale.ROOT);
  }

  /** {@code argument} as a message shows it: its beginning, on one line. */
  public static String shown(Bytes argument) {
    return argument
        .slice(0, Math.min(argument.length(), SHOWN_BYTES_MAX))
        .toUtf8()
        .replaceAll("\\p{Cntrl}", " ");
  }

  /** The command's name, in lower case. */
  public String name() {
    return name;
  }

  /** The command's name as the client wrote it. */
  public String nameAsSent() {
    return shown(all.get(0));
  }

  /** The subcommand's name as the client wrote it. */
  public String subcommandAsSent() {
    return shown(all.get(1));
  }

  public boolean hasNext() {
    return next < all.size();
  }

  /** The next argument, which must exist, without consuming it. */
  public Bytes peek() {
    return all.get(next);
  }

  /** Consumes the next argument; a syntax error if there is none. */
  public Bytes any() {
    if (!hasNext()) {
      throw syntaxError();
    }
    return all.get(next++);
  }

  /** The next argument as an option name, in lower case. */
  public String option() {
    return lower(any());
  }

  public Bytes key() {
    return key(any());
  }

  /** {@code key}, unless it is empty or too long. */
  public static Bytes key(Bytes key) {
    if (key.isEmpty() || key.length() > KvLimits.KEY_BYTES_MAX) {
      throw RedisSyntaxException.of(
          "a key has 1 to %d bytes, not %d".formatted(KvLimits.KEY_BYTES_MAX, key.length()));
    }
    return key;
  }

  /** A field or member of an object. */
  public Bytes element() {
    return element(any());
  }

  /** {@code element}, unless it is too long for one. */
  public static Bytes element(Bytes element) {
    if (element.length() > KvLimits.ELEMENT_BYTES_MAX) {
      throw RedisSyntaxException.of(
          "a field or member has at most %d bytes, not %d"
              .formatted(KvLimits.ELEMENT_BYTES_MAX, element.length()));
    }
    return element;
  }

  /** All arguments that are left, as fields or members. */
  public List<Bytes> elements() {
    requireElements(left());
    List<Bytes> elements = new ArrayList<>(left());
    while (hasNext()) {
      elements.add(element());
    }
    return elements;
  }

  /** Refuses more fields or members than one command may have. */
  public static void requireElements(int count) {
    if (count > RedisLimits.KEYS_MAX) {
      throw RedisSyntaxException.of(
          "a command has at most %d fields or members, not %d"
              .formatted(RedisLimits.KEYS_MAX, count));
    }
  }

  /** All arguments that are left, as keys. */
  public List<Bytes> keys() {
    return keys(left());
  }

  /** The next {@code count} arguments, which must exist, as keys. */
  public List<Bytes> keys(int count) {
    requireKeys(count);
    List<Bytes> keys = new ArrayList<>(count);
    while (keys.size() < count) {
      keys.add(key());
    }
    return keys;
  }

  /** Refuses more keys than one command may have. */
  public static void requireKeys(int count) {
    if (count > RedisLimits.KEYS_MAX) {
      throw tooManyKeys(RedisLimits.KEYS_MAX, count);
    }
  }

  public static RedisSyntaxException tooManyKeys(int most, int count) {
    return RedisSyntaxException.of("a command has at most %d keys, not %d".formatted(most, count));
  }

  /** All arguments that are left, whatever they are. */
  public List<Bytes> rest() {
    List<Bytes> rest = all.subList(next, all.size());
    next = all.size();
    return rest;
  }

  public int left() {
    return all.size() - next;
  }

  /** The next argument as a value to store, within the size limit. */
  public Bytes value() {
    Bytes value = any();
    if (value.length() > KvLimits.FIRST_VALUE_BYTES_MAX) {
      throw RedisSyntaxException.of(
          "a value has at most %d bytes, not %d"
              .formatted(KvLimits.FIRST_VALUE_BYTES_MAX, value.length()));
    }
    return value;
  }

  /** An integer of 64 bits. */
  public long number() {
    return number(any());
  }

  /** {@code argument} as an integer of 64 bits. */
  public static long number(Bytes argument) {
    OptionalLong number = RedisNumbers.whole(argument);
    return number.orElseThrow(() -> new RedisSyntaxException(RedisErrors.NOT_AN_INTEGER));
  }

  /** The database that {@code argument} names. */
  public static int database(Bytes argument) {
    long database = number(argument);
    if (database != (int) database) {
      throw RedisSyntaxException.of(
          "value is out of range, value must between %d and %d"
              .formatted(Integer.MIN_VALUE, Integer.MAX_VALUE));
    }
    if (database < 0 || database >= KvLimits.DATABASES) {
      throw RedisSyntaxException.of("DB index is out of range");
    }
    return (int) database;
  }

  /** The error for an unknown or misplaced option. */
  public RedisSyntaxException syntaxError() {
    return RedisSyntaxException.of("syntax error");
  }

  /** The error for too few or too many arguments. */
  public RedisSyntaxException wrongNumber() {
    return wrongNumber(name);
  }

  /** The arity error for the command {@code name}. */
  public static RedisSyntaxException wrongNumber(String name) {
    return RedisSyntaxException.of("wrong number of arguments for '" + name + "' command");
  }
}
