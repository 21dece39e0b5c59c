package io.raftwood.redis.machine;

import io.raftwood.bytes.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Random calls of few keys, so that they meet.
 *
 * @param calls each is a command with the kinds of its words: {@code k} a key, {@code h} and {@code
 *     t} one that mostly is a hash or a set, {@code f} a key for decimal numbers only, {@code e} a
 *     field or member, {@code v} a value, {@code n} a number, {@code d} a decimal number, {@code s}
 *     and {@code m} seconds or milliseconds from now, {@code at-s} and {@code at-m} from 1970,
 *     {@code o} options, {@code +} more of the same
 */
record RandomCalls(SplittableRandom random, List<String> calls) {
  /** About strings and names. */
  static final List<String> OF_KEYS =
      List.of(
          "get k",
          "mget k+",
          "strlen k",
          "getrange k n n",
          "substr k n n",
          "set k v",
          "set k v o",
          "set k v o",
          "set k n",
          "setnx k v",
          "getset k v",
          "setex k s v",
          "psetex k m v",
          "mset k v+",
          "msetnx k v+",
          "getdel k",
          "getex k o",
          "append k v",
          "setrange k n v",
          "incr k",
          "decr k",
          "incrby k n",
          "decrby k n",
          "incrbyfloat f d",
          "incrbyfloat f d",
          "set f d",
          "get f",
          "del k+",
          "unlink k+",
          "exists k+",
          "touch k+",
          "type k",
          "expire k s o",
          "pexpire k m o",
          "expireat k at-s o",
          "pexpireat k at-m o",
          "expire k s",
          "ttl k",
          "pttl k",
          "expiretime k",
          "pexpiretime k",
          "persist k",
          "rename k k",
          "renamenx k k",
          "copy k k",
          "copy k k o",
          "dbsize",
          "keys p",
          "scan 0 count n",
          "scan 0 match p count 1000");

  /** About hashes and sets, with some that have them meet strings. */
  static final List<String> OF_OBJECTS =
      List.of(
          "hget h e",
          "hmget h e+",
          "hgetall h",
          "hkeys h",
          "hvals h",
          "hlen h",
          "hstrlen h e",
          "hexists h e",
          "hrandfield h",
          "hrandfield h n",
          "hrandfield h n withvalues",
          "hrandfield h n what",
          "hscan h 0 count 1000",
          "hscan h 0 match p count 1000",
          "hscan h n",
          "hset h e v",
          "hset h e v",
          "hset h e v e v",
          "hset h e n e d",
          "hmset h e v",
          "hsetnx h e v",
          "hdel h e+",
          "hincrby h e n",
          "hincrbyfloat h e d",
          "scard t",
          "sismember t e",
          "smismember t e+",
          "smembers t",
          "srandmember t",
          "srandmember t n",
          "sscan t 0 match p count 1000",
          "sinter t+",
          "sunion t+",
          "sdiff t+",
          "sintercard n t+",
          "sintercard 2 t t limit n",
          "sintercard 1 t",
          "sadd t e+",
          "sadd t e+",
          "sadd t e+",
          "srem t e+",
          "spop t 100",
          "spop t n n",
          "smove t t e",
          "sinterstore t t+",
          "sunionstore t t+",
          "sdiffstore t t+",
          "del h",
          "del t",
          "type h",
          "expire h s",
          "pexpire t m o",
          "ttl h",
          "persist h",
          "persist t",
          "rename h h",
          "renamenx t t",
          "copy t t",
          "copy h h replace",
          "copy h t replace",
          "exists h t k",
          "set h v",
          "set t v o",
          "setnx h v",
          "get h",
          "getdel t",
          "mget h t k",
          "mset h v t v",
          "msetnx h v",
          "append h v",
          "strlen t",
          "incr t",
          "getex h o",
          "setrange h n v",
          "expiretime t",
          "dbsize",
          "keys p",
          "scan 0 match p count 1000",
          "scan 0 count 1000 type hash",
          "scan 0 count 1000 type string",
          "scan 0 count 1000 type set");

  private static final List<String> ELEMENTS = List.of("a", "b", "c", "", "field", "7", "\u00e9");
  private static final List<String> VALUES =
      List.of("", "a", "abc", "Hello", "x".repeat(50), "\u00e9\r\n", "12", "-7", "1 ", " 1", "007");
  private static final List<String> NUMBERS =
      List.of(
          "0",
          "1",
          "-1",
          "2",
          "5",
          "-3",
          "100",
          "x",
          "",
          "1.5",
          "+1",
          "9223372036854775807",
          "-9223372036854775808",
          "9223372036854775808",
          "600000000");
  private static final List<String> DECIMALS =
      List.of("0.5", "-0.25", "3", "1e2", "-1.5e-1", "0", "abc", "", " 1", "1 ", ".5", "7.", "0.1");
  private static final List<String> PATTERNS =
      List.of("*", "k*", "k?", "k[12]", "k[^1]", "*2*", "k1", "[", "\\k1", "nothing");
  private static final List<String> OPTIONS =
      List.of(
          "nx",
          "XX",
          "get",
          "keepttl",
          "persist",
          "gt",
          "LT",
          "replace",
          "db 0",
          "db 99",
          "ex s",
          "px m",
          "exat at-s",
          "pxat at-m",
          "ex",
          "what");

  private String one(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  List<Bytes> next() {
    List<Bytes> arguments = new ArrayList<>();
    for (String kind : one(calls).split(" ")) {
      add(arguments, kind);
    }
    // Without its count SPOP chooses, and then nothing is the same any more.
    if (random.nextInt(50) == 0 && !arguments.get(0).equals(Bytes.utf8("spop"))) {
      arguments.removeLast();
    } else if (random.nextInt(50) == 0) {
      arguments.add(Bytes.utf8("x"));
    }
    return arguments.isEmpty() ? next() : arguments;
  }

  private void add(List<Bytes> arguments, String kind) {
    switch (kind) {
      case "k+", "e+", "t+" -> several(arguments, kind.substring(0, 1));
      case "v+" -> {
        add(arguments, "v");
        for (int more = random.nextInt(3); more > 0; more--) {
          add(arguments, "k");
          add(arguments, "v");
        }
      }
      case "o" -> {
        for (int count = 1 + random.nextInt(2); count > 0; count--) {
          for (String part : one(OPTIONS).split(" ")) {
            add(arguments, part);
          }
        }
      }
      default -> arguments.add(Bytes.utf8(word(kind)));
    }
  }

  private void several(List<Bytes> arguments, String kind) {
    for (int count = 1 + random.nextInt(3); count > 0; count--) {
      add(arguments, kind);
    }
  }

  private String word(String kind) {
    return switch (kind) {
      case "k" -> "k" + random.nextInt(4);
      case "f" -> "f" + random.nextInt(2);
      case "h", "t" -> (random.nextInt(20) == 0 ? "k" : kind) + random.nextInt(3);
      case "e" -> one(ELEMENTS);
      case "v" -> one(VALUES);
      case "n" -> one(NUMBERS);
      case "d" -> one(DECIMALS);
      case "p" -> one(PATTERNS);
      default -> timeOrItself(kind);
    };
  }

  private String timeOrItself(String kind) {
    return switch (kind) {
      case "s" -> time(1, scatter());
      case "m" -> time(1000, scatter());
      case "at-s" -> time(1, 0);
      case "at-m" -> time(1000, 0);
      default -> kind;
    };
  }

  /**
   * Keeps times that count from now apart. Of two equal ones the second is later only if the clock
   * has moved meanwhile, which {@code GT} tells. Those from 1970 may be equal.
   */
  private long scatter() {
    return 100L * random.nextInt(900_000);
  }

  /** Far in the future whether it counts from now or from 1970, or over; sometimes no time. */
  private String time(long unit, long secondsMore) {
    return random.nextInt(8) == 0
        ? one(NUMBERS.subList(7, NUMBERS.size() - 1))
        : random.nextInt(8) == 0
            ? Long.toString(-random.nextInt(2))
            : Long.toString(
                (4_000_000_000L + 100_000_000L * random.nextInt(5) + secondsMore) * unit);
  }
}
