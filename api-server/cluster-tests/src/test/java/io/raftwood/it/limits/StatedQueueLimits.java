package io.raftwood.it.limits;

import static io.raftwood.it.Probe.redis;
import static io.raftwood.it.limits.StatedLimit.KIB;
import static io.raftwood.it.limits.StatedLimit.MIB;
import static io.raftwood.it.limits.StatedLimit.between;
import static io.raftwood.it.limits.StatedLimit.each;
import static io.raftwood.it.limits.StatedLimit.exact;
import static io.raftwood.it.limits.StatedLimit.largest;
import static io.raftwood.it.limits.StatedLimit.steps;
import static io.raftwood.it.limits.StatedLimit.text;
import static io.raftwood.it.limits.StatedRedisLimits.many;

import io.raftwood.it.Probe;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** The limits of lists, streams and blocking calls in {@code docs/reference/limits.md}. */
final class StatedQueueLimits {
  private static final int MANY = 100_000;
  private static final int WRITTEN = 500_000;
  private static final int MILLION = 1_000_000;
  private static final int ELEMENT = 8_000_000;
  private static final String TOO_FAR = "nearer to an end";
  private static final String TOO_LONG = "reply exceeds 40 MiB";

  /** How many short elements one step of a setup adds. */
  private static final int STEP = 25_000;

  private StatedQueueLimits() {}

  static List<StatedLimit> all() {
    return Stream.of(lists(), listEdits(), streams(), consumerGroups(), waits())
        .flatMap(List::stream)
        .toList();
  }

  private static List<StatedLimit> lists() {
    return List.of(
        exact("list element", ELEMENT, "at most", n -> redis("RPUSH", "l", text(n))),
        exact("list elements of RPUSH", MANY, "at most", n -> many("RPUSH many", n, i -> "" + i)),
        largest(
            "list element of LPOP",
            () -> redis("LPOP", "job").after(redis("RPUSH", "job", text(ELEMENT)))),
        exact(
            "list elements of LPOP",
            WRITTEN,
            "smaller count",
            n -> call("LPOP pop " + n).after(numbers("pop", n))),
        between(
            "list bytes of LPOP",
            7,
            9,
            "smaller count",
            n -> call("LPOP pops 9").after(mibs("pops", n))),
        between(
            "list elements of COPY",
            250_000,
            300_000,
            "too many elements",
            n -> call("COPY copied copy REPLACE").after(numbers("copied", n))),
        exact(
            "list elements of LRANGE",
            MILLION,
            "exceeds 1000000",
            n -> call("LRANGE million 1 " + n).after(numbers("million", n + 1))),
        between(
            "list bytes of LRANGE",
            40,
            41,
            "or 40 MiB",
            n -> call("LRANGE mibs 0 -1").after(mibs("mibs", n))),
        largest(
            "list search of LPOS",
            () -> call("LPOS million none").after(numbers("million", MILLION + 1))));
  }

  private static List<StatedLimit> listEdits() {
    return List.of(
        largest(
            "list search of LREM",
            () -> call("LREM million 0 none").after(numbers("million", MILLION + 1))),
        exact(
            "list elements of LINSERT",
            WRITTEN,
            TOO_FAR,
            n -> call("LINSERT in%d AFTER %d new".formatted(n, n)).after(numbers("in" + n, 2 * n))),
        between(
            "list bytes of LINSERT",
            32,
            35,
            TOO_FAR,
            n ->
                call("LINSERT in%d AFTER 40 new".formatted(n))
                    .after(mibsAndNumbers("in" + n, n, 100))),
        exact(
            "list elements of LREM",
            WRITTEN,
            TOO_FAR,
            n -> call("LREM same 0 v").after(filled("same", n, STEP, "llen", "'rpush', key, 'v'"))),
        exact(
            "list elements of LTRIM",
            WRITTEN,
            "several steps",
            n -> call("LTRIM trim 0 " + (n - 1)).after(numbers("trim", 2 * n))),
        between(
            "list bytes of LTRIM",
            32,
            35,
            "several steps",
            n ->
                call("LTRIM kept 0 " + (n - 1)).after(mibsAndNumbers("kept", n, n + WRITTEN + 1))));
  }

  private static List<StatedLimit> streams() {
    return List.of(
        exact("stream fields", 40_000, "at most", n -> many("XADD x MAXLEN 1 *", n, i -> i + " v")),
        exact("stream entry", ELEMENT, "at most", n -> entry("x", n)),
        exact(
            "stream IDs of XDEL",
            MANY,
            "at most",
            n -> many("XDEL del", n, i -> id(i)).after(entries("del", MANY))),
        between(
            "stream entries of XRANGE",
            MANY,
            120_000,
            TOO_LONG,
            n -> call("XRANGE range - +").after(entries("range", n))),
        between(
            "stream bytes of XREVRANGE",
            39,
            41,
            TOO_LONG,
            n -> call("XREVRANGE wide + - COUNT " + n).after(mibEntries("wide", n))),
        between(
            "stream bytes of XINFO",
            39,
            41,
            TOO_LONG,
            n -> call("XINFO STREAM wide FULL COUNT " + n).after(mibEntries("wide", n))),
        largest("stream XREAD", () -> call("XREAD STREAMS wide 0").after(mibEntries("wide", 41))),
        between(
            "stream entries of COPY",
            200_000,
            300_000,
            "too many elements",
            n -> call("COPY source copy REPLACE").after(entries("source", n))),
        largest(
            "stream XTRIM",
            () -> call("XTRIM trimmed MAXLEN " + MILLION).after(entries("trimmed", 2 * MILLION))));
  }

  private static List<StatedLimit> consumerGroups() {
    return List.of(
        exact(
            "stream consumer name",
            KIB,
            "at most",
            n -> redis("XGROUP", "CREATECONSUMER", "x" + n, "g", text(n)).after(group("x" + n))),
        largest(
            "stream XREADGROUP",
            () ->
                call("XREADGROUP GROUP g c STREAMS read 0")
                    .after(
                        group("read"),
                        entry("read", ELEMENT),
                        call("XREADGROUP GROUP g c STREAMS read >"))),
        between(
            "stream bytes of XCLAIM",
            7,
            9,
            "ERR",
            n ->
                many("XCLAIM claim%d g c 0".formatted(n), n, i -> id(i))
                    .after(pending("claim" + n, n, mibEntries("claim" + n, n)))),
        exact(
            "stream IDs of XACK",
            MANY,
            "at most",
            n -> many("XACK ack%d g".formatted(n), n, i -> id(i)).after(delivered("ack" + n, n))),
        between(
            "stream entries of XPENDING",
            MANY,
            120_000,
            TOO_LONG,
            n -> call("XPENDING due%d g - + %d".formatted(n, n)).after(delivered("due" + n, n))),
        exact(
            "stream entries of DELCONSUMER",
            MANY,
            "pending entries",
            n -> call("XGROUP DELCONSUMER own%d g c".formatted(n)).after(delivered("own" + n, n))));
  }

  private static List<StatedLimit> waits() {
    IntFunction<String> keys = n -> each(n, i -> " awaited" + i);
    // A call that times out before an overloaded node has read its keys gets nil, not the refusal.
    IntFunction<String> timeout = n -> n > 15_000 ? " 0" : " 1";
    IntFunction<String> block = n -> n > 15_000 ? " BLOCK 0" : " BLOCK 1000";
    return List.of(
        between(
            "list keys of BLPOP",
            15_000,
            17_000,
            "keys to wait for",
            n -> call("BLPOP" + keys.apply(n) + timeout.apply(n))),
        between(
            "stream keys of XREAD",
            15_000,
            17_000,
            "keys to wait for",
            n -> call("XREAD" + block.apply(n) + " STREAMS" + keys.apply(n) + " $".repeat(n))));
  }

  private static Probe call(String words) {
    return redis(words.split(" ", -1));
  }

  /** Calls {@code add} until {@code key} has {@code length}; {@code i} is the new length. */
  private static Probe filled(String key, int length, int step, String lengthOf, String add) {
    String script =
        """
        local key = KEYS[1]
        local had = redis.call('%s', key)
        for i = had + 1, math.min(had + %d, %d) do redis.call(%s) end
        """
            .formatted(lengthOf, step, length, add);
    Probe once = redis("EVAL", script, "1", key);
    return once.after(steps((length - 1) / step, i -> once));
  }

  private static Probe numbers(String list, int length) {
    return filled(list, length, STEP, "llen", "'rpush', key, i");
  }

  private static Probe mibs(String list, int length) {
    return filled(list, length, 8, "llen", "'rpush', key, string.rep('v', %d)".formatted(MIB));
  }

  private static Probe[] mibsAndNumbers(String list, int mibs, int length) {
    return new Probe[] {mibs(list, mibs), numbers(list, length)};
  }

  /** Entries with the IDs from {@link #id} 0 on. */
  private static Probe entries(String stream, int length) {
    return filled(stream, length, STEP, "xlen", "'xadd', key, '0-*', 'f', 'v'");
  }

  private static Probe mibEntries(String stream, int length) {
    String add = "'xadd', key, '0-*', 'f', string.rep('v', %d)".formatted(MIB);
    return filled(stream, length, 8, "xlen", add);
  }

  private static String id(int index) {
    return "0-" + (index + 1);
  }

  private static Probe entry(String stream, int bytes) {
    return redis("XADD", stream, "MAXLEN", "1", "*", "f", text(bytes - "f".length() - 2 * 8));
  }

  private static Probe group(String stream) {
    return call("XGROUP CREATE " + stream + " g 0 MKSTREAM");
  }

  /** Has {@code entries} added, and {@code count} of them pending for the consumer {@code c}. */
  private static Probe[] pending(String stream, int count, Probe entries) {
    IntFunction<Probe> claim =
        step -> {
          String ids = each(Math.min(STEP, count - step * STEP), i -> " " + id(step * STEP + i));
          return call("XCLAIM " + stream + " g c 0" + ids + " FORCE JUSTID");
        };
    return Stream.concat(
            Stream.of(group(stream), entries), Stream.of(steps((count - 1) / STEP + 1, claim)))
        .toArray(Probe[]::new);
  }

  private static Probe[] delivered(String stream, int count) {
    return pending(stream, count, entries(stream, count));
  }
}
