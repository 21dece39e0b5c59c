package io.raftwood.it.limits;

import static io.raftwood.bench.client.RespClient.request;
import static io.raftwood.it.Probe.redis;
import static io.raftwood.it.limits.StatedLimit.KIB;
import static io.raftwood.it.limits.StatedLimit.MIB;
import static io.raftwood.it.limits.StatedLimit.between;
import static io.raftwood.it.limits.StatedLimit.each;
import static io.raftwood.it.limits.StatedLimit.exact;
import static io.raftwood.it.limits.StatedLimit.largest;
import static io.raftwood.it.limits.StatedLimit.steps;
import static io.raftwood.it.limits.StatedLimit.text;

import io.raftwood.it.Probe;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** The limits of Redis commands in {@code docs/reference/limits.md}, but for lists and streams. */
final class StatedRedisLimits {
  private static final int VALUE = 32 * MIB - 1;
  private static final int MANY = 100_000;
  private static final int WRITTEN = 500_000;
  private static final String TOO_MUCH = "ERR nothing was done";
  private static final String TOO_LONG = "nothing was changed";

  private StatedRedisLimits() {}

  static List<StatedLimit> all() {
    return Stream.of(
            strings(),
            objects(),
            transactions(),
            scripts(),
            scriptReplies(),
            scriptCalls(),
            listings())
        .flatMap(List::stream)
        .toList();
  }

  private static List<StatedLimit> strings() {
    return List.of(
        exact("redis key", 64 * KIB, "a key has", n -> redis("SET", text(n), "v")),
        exact("redis value", VALUE, "ERR", n -> set("value", n)),
        exact(
            "redis SETRANGE", VALUE, "exceeds", n -> redis("SETRANGE", "value", "" + (n - 1), "v")),
        largest("redis GET", () -> redis("GET", "value").after(set("value", VALUE))),
        largest("redis pipeline of GET", () -> repeated(50, "GET mib\r\n").after(set("mib", MIB))),
        largest("redis pipeline of PING", () -> repeated(MANY, "PING\r\n")),
        between(
            "redis old value",
            MIB - 100,
            MIB + 1,
            TOO_LONG,
            n -> redis("GETEX", "old", "PERSIST").after(set("old", n))),
        exact("redis keys of MGET", MANY, "at most", n -> many("MGET", n, i -> "m" + i)),
        exact("redis keys of MSET", MANY, "at most", n -> many("MSET", n, i -> "m" + i + " v")),
        exact(
            "redis bytes of MGET",
            32,
            "fewer keys",
            n -> many("MGET", n, i -> "mib").after(set("mib", MIB - 1))),
        exact(
            "redis bytes of MSET",
            32,
            "at most",
            n -> many("MSET", n, i -> "c" + i + " " + text(MIB))),
        exact("redis message", 8 * MIB, "a message has", n -> redis("PUBLISH", "c", text(n))),
        exact("redis client name", KIB, "longer than", n -> redis("CLIENT", "SETNAME", text(n))));
  }

  private static List<StatedLimit> objects() {
    return List.of(
        exact("redis member", 2 * MIB, "at most", n -> redis("SADD", "member", text(n))),
        largest(
            "redis HGETALL",
            () -> redis("HGETALL", "field").after(redis("HSET", "field", "f", text(VALUE)))),
        exact("redis elements of HSET", MANY, "at most", n -> many("HSET hash", n, i -> i + " v")),
        exact("redis elements of ZADD", MANY, "at most", n -> scores("scores", 0, n)),
        exact(
            "redis elements of SUNIONSTORE",
            WRITTEN,
            "ERR",
            n -> redis("SUNIONSTORE", "union", "part").after(members("part", n))),
        exact(
            "redis elements of ZREMRANGE",
            WRITTEN,
            "ERR",
            n ->
                redis("ZREMRANGEBYSCORE", "cut" + n, "0", "(" + n)
                    .after(steps(11, k -> scores("cut" + n, k * MANY, MANY)))),
        exact(
            "redis elements that ZREMRANGE keeps",
            WRITTEN,
            "ERR",
            n ->
                redis("ZREMRANGEBYSCORE", "kept" + n, "" + n, "inf")
                    .after(steps(11, k -> scores("kept" + n, k * MANY, MANY)))),
        exact(
            "redis elements returned",
            1_000_000,
            "exceeds 1000000",
            n -> redis("SMEMBERS", "set").after(members("set", n))),
        between(
            "redis bytes returned",
            20,
            21,
            "or 40 MiB",
            n -> redis("SRANDMEMBER", "long", "-" + n).after(redis("SADD", "long", text(2 * MIB)))),
        largest("redis elements looked at", () -> intersection(11)),
        between(
            "redis bytes of SPOP",
            MIB - 100,
            MIB + 1,
            TOO_LONG,
            n -> redis("SPOP", "popped").after(redis("SADD", "popped", text(n)))),
        between(
            "redis bytes of ZPOPMIN",
            MIB - 100,
            MIB + 1,
            TOO_LONG,
            n -> redis("ZPOPMIN", "queue").after(redis("ZADD", "queue", "1", text(n)))));
  }

  private static List<StatedLimit> transactions() {
    String peek = "BITPOS value 0\r\n";
    String search = request("SSCAN", "none", "0", "MATCH", "[]".repeat(32 * KIB));
    return List.of(
        exact("multi calls", MANY, "at most", n -> multi(n, each(n, i -> "SET t" + i + " v\r\n"))),
        exact("multi watched keys", MANY, "at most", n -> many("WATCH", n, i -> "w" + i)),
        exact("multi bytes", 33_620_991, "at most", StatedRedisLimits::twoSets),
        exact("multi bytes in many calls", 303, "at most", StatedRedisLimits::manySets),
        exact(
            "multi replies if it writes",
            8,
            TOO_MUCH,
            n -> multi(n + 1, "INCR n\r\n" + "GET mib\r\n".repeat(n)).after(set("mib", MIB - 100))),
        exact(
            "multi replies",
            33,
            TOO_MUCH,
            n -> multi(n, "GET mib\r\n".repeat(n)).after(set("mib", MIB - 100))),
        between(
            "multi replies about the node",
            1000,
            MANY,
            TOO_MUCH,
            n -> multi(n, "COMMAND\r\n".repeat(n))),
        largest("multi patterns", () -> multi(500, search.repeat(500))),
        between(
            "multi bytes read if it writes",
            61,
            64,
            TOO_MUCH,
            n -> multi(n + 1, "INCR n\r\n" + peek.repeat(n)).after(set("value", VALUE))),
        between(
            "multi bytes read",
            61,
            64,
            TOO_MUCH,
            n -> multi(n, peek.repeat(n)).after(set("value", VALUE))),
        largest(
            "multi rows",
            () -> multi(1000, each(1000, k -> "RPUSH rows" + each(1000, i -> " " + i) + "\r\n"))),
        between(
            "multi bytes rewritten",
            48,
            66,
            TOO_MUCH,
            n -> multi(n, each(n, i -> "COPY mib c" + i + " REPLACE\r\n")).after(set("mib", MIB))));
  }

  private static List<StatedLimit> scripts() {
    String keep = "local t = {} for i = 1, ARGV[1] + 0 do t[i] = string.rep('x', 2^20) end";
    return Stream.of("EVAL", "EVAL_RO")
        .flatMap(eval ->
            Stream.of(
                exact("script text of " + eval, MIB, "at most", n -> redis(eval, dense(n), "0")),
                between(
                    "script memory of " + eval,
                    60,
                    65,
                    "script",
                    n -> redis(eval, keep + " --" + n, "0", "" + n)),
                between(
                    "script steps of " + eval,
                    30_000_000,
                    67_108_865,
                    "script",
                    n -> redis(eval, "for i = 1, " + n + " do end", "0"))))
        .toList();
  }

  private static List<StatedLimit> scriptReplies() {
    String bytes = "return string.rep('x', %d)";
    String elements = "local t = {} for i = 1, %d do t[i] = i end return t";
    String nested = "local t = 1 for i = 1, %d do t = {t} end return t";
    return List.of(
        between(
            "script reply of EVAL", 8 * MIB - 100, 8 * MIB + 1, "size limit", eval("EVAL", bytes)),
        between("script reply of EVAL_RO", VALUE, 33 * MIB, "size limit", eval("EVAL_RO", bytes)),
        between("script elements of EVAL", 300_000, 350_000, "size limit", eval("EVAL", elements)),
        between(
            "script elements of EVAL_RO",
            300_000,
            350_000,
            "size limit",
            eval("EVAL_RO", elements)),
        exact("script nesting", 100, "stack limit", eval("EVAL", nested)));
  }

  private static List<StatedLimit> scriptCalls() {
    String calls = "local v = string.rep('x', 2^20) for i = 1, %%d do redis.call(%s) end";
    String peek = calls.formatted("'bitpos', 'value', 0");
    // Each size has keys of its own: one that exists takes fewer rows.
    String rows = "for i = 1, %1$d do redis.call('set', %1$d0 + i, 1) end";
    return List.of(
        between(
            "script arguments",
            48,
            66,
            "memory limit",
            eval("EVAL", calls.formatted("'hset', 'fields', i, v"))),
        between(
            "script strings",
            48,
            66,
            "memory limit",
            eval("EVAL", calls.formatted("'set', 'c' .. i, v"))),
        between("script rows", 330_000, 450_000, "memory limit", eval("EVAL", rows)),
        between(
            "script messages",
            11,
            13,
            "size limit",
            eval("EVAL", calls.formatted("'publish', 'c', v"))),
        between(
            "script work of EVAL",
            61,
            64,
            "work limit",
            n -> eval("EVAL", peek).apply(n).after(set("value", VALUE))),
        between(
            "script work of EVAL_RO",
            30,
            33,
            "work limit",
            n -> eval("EVAL_RO", peek).apply(n).after(set("value", VALUE))));
  }

  private static IntFunction<Probe> eval(String command, String format) {
    return n -> redis(command, format.formatted(n), "0");
  }

  /** The source with the largest compiled form. */
  private static String dense(int bytes) {
    String body = "if f then " + "f{}".repeat((bytes - 30) / 3) + " end";
    return "local f " + body + " ".repeat(bytes - body.length() - "local f ".length());
  }

  private static List<StatedLimit> listings() {
    return List.of(
        exact(
            "redis pattern",
            64 * KIB,
            "a pattern has",
            n -> redis("KEYS", "no" + "?".repeat(n - 2))),
        exact(
            "redis KEYS",
            3,
            "use SCAN",
            n -> redis("KEYS", "k:*").after(steps(n, StatedRedisLimits::keys))),
        largest(
            "redis SCAN of long keys",
            () ->
                redis("SCAN", "0", "MATCH", "long:*", "COUNT", "10000")
                    .after(longNames("SET"), longNames("SADD"))),
        largest("redis RANDOMKEY", () -> redis("RANDOMKEY")));
  }

  private static Probe set(String key, int bytes) {
    return redis("SET", key, text(bytes));
  }

  private static Probe repeated(int times, String command) {
    return Probe.pipeline(times, command.repeat(times));
  }

  /** {@code command} with so many {@code parts} behind it; blanks separate arguments. */
  static Probe many(String command, int count, IntFunction<String> part) {
    return redis((command + each(count, i -> " " + part.apply(i))).split(" ", -1));
  }

  private static Probe keys(int round) {
    return many("MSET", MANY, i -> "k:" + (round * MANY + i) + " v");
  }

  private static Probe scores(String set, int first, int count) {
    return many("ZADD " + set, count, i -> (first + i) + " " + (first + i));
  }

  private static Probe[] members(String set, int count) {
    return steps(
        (count + MANY - 1) / MANY,
        k -> many("SADD " + set, Math.min(MANY, count - k * MANY), i -> "" + (k * MANY + i)));
  }

  /** Each member is looked at in each of the sets. */
  private static Probe intersection(int sets) {
    return many("SINTERCARD " + sets, sets, i -> "seen" + i)
        .after(steps(sets, k -> many("SADD seen" + k, MANY, i -> "" + i)));
  }

  private static Probe multi(int commands, String text) {
    return Probe.pipeline(commands + 2, "MULTI\r\n" + text + "EXEC\r\n");
  }

  private static Probe twoSets(int bytes) {
    int rest = bytes - VALUE - 2 * ("SET".length() + "a".length() + 3 * 8);
    return multi(2, request("SET", "a", text(VALUE)) + request("SET", "b", text(rest)));
  }

  /** The largest entry of the log, with the most rows. */
  private static Probe manySets(int valueBytes) {
    return multi(MANY, each(MANY, i -> request("SET", "t%05d".formatted(i), text(valueBytes))));
  }

  private static Probe longNames(String command) {
    int names = 1000;
    return Probe.pipeline(
        names, each(names, i -> request(command, "long:" + command + text(65_000) + i, "v")));
  }
}
