package io.raftwood.server.redis;

import io.raftwood.bench.client.RespClient;
import io.raftwood.kv.KvLimits;
import io.raftwood.redis.syntax.CommandSignature;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Turns a fuzzer's bytes into what a client sends. Input that begins with an ASCII character is
 * sent as it is, and tries the protocol. In other input a byte stands for a whole command name or
 * argument, so that most mutations get past the syntax and reach the machine.
 */
final class FuzzInput {
  /** Gives {@link #KEYS} their types. */
  private static final String PRELUDE =
      "MSET s text n 10\r\nHSET h a 1 b 2.5 c x\r\nSADD t a b c 1\r\nSADD u c d\r\n"
          + "ZADD z 1 a 2 b 2 c inf d -inf e\r\nZADD y 0 a 0 b 0 x\r\nPEXPIRE y 20\r\n"
          + "PFADD p a b\r\nGEOADD g 13.4 52.5 a 2.3 48.9 b\r\nRPUSH l a b 1 a\r\n"
          + "RPUSH m c\r\nXADD e 1 a 1\r\nXADD e 2 a 2 b 3\r\nXADD e 2-1 c 4\r\nXADD e 3 a 5\r\n"
          + "XGROUP CREATE e a 0\r\nXGROUP CREATE e b $\r\nXGROUP CREATE f a $ MKSTREAM\r\n"
          + "XREADGROUP GROUP a a COUNT 2 STREAMS e >\r\nXREADGROUP GROUP a b COUNT 1 STREAMS e >\r\n"
          + "XDEL e 2\r\n";

  private static final List<String> KEYS = arguments("s n h t u z y p g l m e f absent");

  private static final List<String> NUMBERS =
      arguments(
          "0 1 -1 2 -2 3 100 -100 2147483647 2147483648 -2147483648 -2147483649 4294967295"
              + " 4294967296 4611686018427387904 -4611686018427387904 9223372036854775"
              + " 9223372036854775806 9223372036854775807 -9223372036854775807"
              + " -9223372036854775808 9223372036854775808 1700000000010 inf -inf nan -0 0.5"
              + " 1.7976931348623157e308 -1.7976931348623157e308 4.9e-324 1e4000");

  private static final List<String> OPTIONS =
      arguments(
          "aggregate bylex byscore ch count ex exat get gt incr keepttl limit lt match max min"
              + " novalues nx persist px pxat rev sum type weights withscores withvalues xx");

  /** Of bitmaps, geo, {@code SORT}, {@code LCS} and databases. */
  private static final List<String> RARER_OPTIONS =
      arguments(
          "alpha and any asc bit by bybox byradius byte db desc fail fromlonlat frommember h*->a"
              + " i64 idx incrby km len minmatchlen not overflow replace sat set store storedist"
              + " u63 u8 withcoord withdist withhash withmatchlen xor # #1");

  private static final List<String> OTHERS =
      Stream.concat(
              arguments("a b c x - + (1 (inf [a (b [ ( * *a* [^a-]?\\ zset").stream(),
              Stream.of(
                  "",
                  "\0",
                  "\u00ff",
                  "\r\n",
                  "k".repeat(KvLimits.KEY_BYTES_MAX),
                  "return redis.pcall(ARGV[1], KEYS[1], unpack(ARGV, 2))",
                  "if redis.call('get',KEYS[1]) == ARGV[1] then"
                      + " return redis.call('pexpire',KEYS[1],ARGV[2]) else return 0 end"))
          .toList();

  private static final List<String> ARGUMENTS =
      Stream.of(NUMBERS, KEYS, OPTIONS, OPTIONS, RARER_OPTIONS, OTHERS)
          .flatMap(List::stream)
          .toList();

  /** What may stand for each capital letter of a shape. With the first of each, it succeeds. */
  private static final Map<String, List<String>> BLANKS =
      Map.of(
          "L", arguments("l m l m absent s e"),
          "S", arguments("e f e e absent s l"),
          "A", arguments("a b c 1"),
          "N", Stream.concat(Stream.of("1"), NUMBERS.stream()).toList(),
          "E", arguments("left right"),
          "T", arguments("maxlen minid"),
          "I",
              arguments(
                  "1 0 2 2-1 3 4 0-1 3-* * $ > - + (1 (2-1 1700000000010 9223372036854775808"
                      + " 1-18446744073709551615 18446744073709551615-* 18446744073709551616"
                      + " 18446744073709551615-18446744073709551615"));

  /** Calls on lists and streams, whose keywords words drawn one by one would rarely hit. */
  static final List<String> SHAPES =
      """
      lpush L A A, rpush L A, lpushx L A, rpushx L A A, lpop L, lpop L N, rpop L, rpop L N, llen L
      lindex L N, lset L N A, lrange L N N, ltrim L N N, lrem L N A, lmove L L E E, rpoplpush L L
      linsert L before A A, linsert L after A A, lpos L A rank N, lpos L A rank N count N maxlen N
      lmpop 2 L L E count N, blmpop N 2 L L E count N, blpop L L N, brpop L N, blmove L L E E N
      brpoplpush L L N, xadd S * A A, xadd f I A A A A, xadd S nomkstream T N * A A
      xadd f T ~ N limit N I A A, xlen S, xdel S I I, xtrim S T N, xtrim S minid I
      xtrim S T ~ N limit N, xrange S I I, xrange S - + count N, xrevrange S I I count N
      xsetid f I, xsetid f I entriesadded N maxdeletedid I, xread streams S I
      xread count N block N streams S S I I, xreadgroup group A A streams S >
      xreadgroup group A A count N streams S I, xreadgroup group A A block N noack streams S S > I
      xack S A I I, xpending S A, xpending S A - + N, xpending S A idle N I I N A
      xclaim S A A 0 I I, xclaim S A A N I idle N retrycount N force justid
      xclaim S A A 0 I time N lastid I, xautoclaim S A A 0 I, xautoclaim S A A N I count N justid
      xgroup create S c I mkstream entriesread N, xgroup setid S A I, xgroup destroy S A
      xgroup setid S A I entriesread N, xgroup createconsumer S A A, xgroup delconsumer S A A
      xinfo stream S, xinfo stream S full count N, xinfo groups S, xinfo consumers S A
      copy S f replace, rename S L, move S 1, pexpire S N, memory usage S, sort L alpha store L
      """
          .lines()
          .flatMap(line -> Stream.of(line.split(", ", -1)))
          .toList();

  /** In the second byte of a call: the first one chooses among {@link #SHAPES}. */
  private static final int SHAPED = 64;

  /** In the second byte of a call: a script makes the call. */
  private static final int SCRIPTED = 128;

  /** From here on a byte announces an argument that is spelled out. */
  private static final int LITERAL = 232;

  private static final List<String> KEY_COUNTS = arguments("1 2 3");
  private static final List<Integer> OPTIONAL_ARGUMENTS =
      List.of(0, 0, 0, 0, 1, 1, 2, 2, 3, 3, 4, 5, 6, 7, 9, 12);

  private final List<CommandSignature> forms;

  /** Draws its commands from {@code forms}. */
  FuzzInput(List<CommandSignature> forms) {
    this.forms = forms;
  }

  /** An input that makes one call of {@link #SHAPES}, itself or through a script. */
  static byte[] seed(String shape, boolean scripted) {
    byte[] input =
        new byte[3 + (int) arguments(shape).stream().filter(BLANKS::containsKey).count()];
    input[0] = Byte.MIN_VALUE;
    input[1] = (byte) SHAPES.indexOf(shape);
    input[2] = (byte) (scripted ? SHAPED | SCRIPTED : SHAPED);
    return input;
  }

  /** What is sent for {@code input}. */
  byte[] sent(byte[] input) {
    if (input.length == 0 || input[0] >= 0) {
      return input;
    }
    ByteBuffer in = ByteBuffer.wrap(input);
    int flags = next(in);
    boolean transaction = (flags & 1) != 0;
    StringBuilder sent = new StringBuilder(PRELUDE);
    sent.append((flags & 2) == 0 ? "" : "HELLO 3\r\n").append(transaction ? "MULTI\r\n" : "");
    while (in.hasRemaining()) {
      sent.append(request(in));
    }
    sent.append(transaction ? "EXEC\r\n" : "");
    return sent.toString().getBytes(StandardCharsets.ISO_8859_1);
  }

  private String request(ByteBuffer in) {
    int choice = next(in);
    int style = next(in);
    List<String> arguments = new ArrayList<>();
    if ((style & SCRIPTED) != 0) {
      arguments.addAll(List.of("eval", "return redis.call(unpack(ARGV))", "0"));
    }
    if ((style & SHAPED) == 0) {
      arguments.addAll(call(pick(forms, choice), style, in));
    } else {
      for (String argument : arguments(pick(SHAPES, choice))) {
        arguments.add(BLANKS.containsKey(argument) ? argument(in, BLANKS.get(argument)) : argument);
      }
    }
    return RespClient.request(arguments.toArray(String[]::new));
  }

  private static List<String> call(CommandSignature form, int style, ByteBuffer in) {
    List<String> likely = style % 2 == 0 ? NUMBERS : ARGUMENTS;
    int optional = form.arity() < 0 ? pick(OPTIONAL_ARGUMENTS, style / 2) : 0;
    List<String> arguments = new ArrayList<>(List.of(form.name()));
    int countedKeysEnd = 0;
    for (int at = 1; at < Math.max(countedKeysEnd, Math.abs(form.arity()) + optional); at++) {
      if (at == form.keyCount()) {
        arguments.add(argument(in, KEY_COUNTS));
        countedKeysEnd = at + 2 + KEY_COUNTS.indexOf(arguments.get(at));
      } else {
        arguments.add(argument(in, at < countedKeysEnd || isKey(form, at) ? KEYS : likely));
      }
    }
    return arguments;
  }

  private static boolean isKey(CommandSignature form, int at) {
    return form.firstKey() > 0
        && at >= form.firstKey()
        && (form.lastKey() < 0 || at <= form.lastKey())
        && (at - form.firstKey()) % form.keyStep() == 0;
  }

  private static String argument(ByteBuffer in, List<String> likely) {
    int choice = next(in);
    if (choice < LITERAL) {
      return pick(likely, choice);
    }
    byte[] literal = new byte[Math.min(in.remaining(), choice - LITERAL)];
    in.get(literal);
    return new String(literal, StandardCharsets.ISO_8859_1);
  }

  private static <T> T pick(List<T> all, int choice) {
    return all.get(choice % all.size());
  }

  private static int next(ByteBuffer in) {
    return in.hasRemaining() ? Byte.toUnsignedInt(in.get()) : 0;
  }

  private static List<String> arguments(String text) {
    return List.of(text.split(" "));
  }
}
