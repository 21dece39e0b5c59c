package io.raftwood.it.limits;

import static io.raftwood.it.Probe.http;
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
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The limits of HTTP requests, in {@code docs/api} and {@code docs/reference/limits.md}. */
final class StatedHttpLimits {
  private static final int BODY = 32 * MIB;
  private static final String PUT = "{\"call\":\"put\",\"key\":\"%s\",\"val\":\"%s\"}\n";
  private static final String GET = "{\"call\":\"get\",\"key\":\"%s\"}\n";

  private StatedHttpLimits() {}

  static List<StatedLimit> all() {
    return Stream.of(records(), cacheAndWatch(), listings(), batches(), transactions(), trees())
        .flatMap(List::stream)
        .toList();
  }

  private static List<StatedLimit> records() {
    String put = "/put?key=k";
    return List.of(
        exact("http head", 16 * KIB, "400", StatedHttpLimits::head),
        exact("http headers", 100, "400", n -> http(put, "v", headers(n - 4))),
        exact("http parameters", 100, "400", n -> http(put + "&a=1".repeat(n - 1), "v")),
        exact(
            "http idempotency",
            128,
            "too-long",
            n -> http(put, "v", "Idempotency-Key: " + text(n))),
        exact("http key", 64 * KIB, "too-long", n -> http("/batch", PUT.formatted(text(n), "v"))),
        exact("http table", 64, ":tb", n -> http("/hset?key=k&tb=" + text(n), "v")),
        exact("http member", 2 * MIB, "too-long", n -> http("/sadd?tb=members", text(n))),
        exact("http value", BODY, "413", n -> put("longest", n)),
        largest("http get", () -> ofLongest("/get?key=longest")),
        largest(
            "http get, linearizable", () -> ofLongest("/get?key=longest&consistency=linearizable")),
        largest("http get2", () -> ofLongest("/get2?key=longest")));
  }

  private static List<StatedLimit> cacheAndWatch() {
    String put = "/cache/put?key=k";
    String line = PUT.replace("put", "cache/put");
    String state = "/watch?from=start&key=%s&wait=%ds";
    return List.of(
        exact("cache value", 8 * MIB, "too-long", n -> http(put, text(n))),
        largest("cache get", () -> http("/cache/get?key=k", "").after(http(put, text(8 * MIB)))),
        exact("cache name", 64 * KIB, "too-long", n -> http("/batch", line.formatted(text(n), 1))),
        exact(
            "watch wait", 600, ":wait", n -> http(state.formatted("w", n), "").after(put("w", 1))),
        largest("watch value", () -> ofLongest(state.formatted("longest", 10))));
  }

  private static List<StatedLimit> listings() {
    String ranks = "/zrangebyrank?tb=long&offset=%d&size=%d";
    String fields = "/hkeys?peer=0&tb=fields&noval=false&offset=0&size=";
    return List.of(
        exact("page size", 1000, ":size", n -> ofMembers(ranks.formatted(4, n))),
        exact("page offset", 100_000_000, ":offset", n -> ofMembers(ranks.formatted(n, 1))),
        exact("page bytes", 4, "page-too-large", n -> ofMembers(ranks.formatted(0, n))),
        exact("page bytes of a node", 8, "page-too-large", n -> ofFields(fields + n)),
        exact("scan limit", 1000, ":limit", n -> ofMembers("/scan?tb=long&limit=" + n)),
        largest("scan value", () -> ofLongest("/scan?prefix=longest&noval=false")),
        exact("range limit", 1000, ":limit", n -> ofFields("/range?tb=fields&limit=" + n)),
        exact(
            "range separator", 16, ":sep", n -> ofFields("/range?tb=fields&separator=" + text(n))),
        largest("range value", () -> ofLongest("/range?prefix=longest")),
        exact("range form", BODY, "413", n -> http("/range", padded("prefix=no&other=", n, ""))),
        between("stat_all tables", 99, 101, "page-too-large", StatedHttpLimits::tables));
  }

  private static List<StatedLimit> batches() {
    String atomic = "/batch?atomic=true";
    return List.of(
        exact("batch lines", 1000, "too-long:body", n -> http("/batch", puts(n, 1))),
        exact("batch body", BODY, "413", n -> http("/batch", longLine(n))),
        between("batch body in lines", 33_500, 33_600, "413", n -> http("/batch", puts(1000, n))),
        exact("batch fields", 100_000, "malformed-line", n -> http("/batch", fields(n))),
        exact("batch atomic lines", 512, "not-atomic", n -> http(atomic, puts(n, 1))),
        between("batch atomic bytes", 255, 257, "not-atomic", n -> http(atomic, puts(n, 1010))),
        between("batch neighbours", 64_000, 67_000, "overloaded", n -> gets("/batch", 64, text(n))),
        between("batch answers", 33_000, 34_000, "overloaded", n -> gets("/batch", 1000, text(n))),
        largest("batch get", () -> gets("/batch", 1, text(BODY))),
        largest("batch get of control characters", () -> gets("/batch", 1, "\0".repeat(10 * MIB))));
  }

  private static List<StatedLimit> transactions() {
    return List.of(
        exact("txn lines", 512, "too-long:body", n -> http("/txn", puts(n, 1))),
        exact("txn body", BODY, "413", n -> http("/txn", longLine(n))),
        between("txn body in lines", 65_400, 65_600, "413", n -> http("/txn", puts(512, n))),
        between(
            "txn answers", 260_000, 263_000, "too-long:answers", n -> gets("/txn", 4, text(n))));
  }

  private static List<StatedLimit> trees() {
    return List.of(
        exact("tree name", 255, "805", n -> http("/dt/create", "tree_id=" + text(n))),
        exact("tree key", 4096, "805", n -> tree("insert", "value=v&key=" + text(n))),
        exact("tree value", MIB, "805", n -> tree("insert", "key=k&value=" + "%25".repeat(n))),
        exact("tree form", BODY, "413", n -> tree("get", padded("key=k&other=", n - 10, ""))),
        exact("tree load", 100_000, "805", n -> load(each(n, i -> i + "\tv\n"))),
        exact("tree page", 10_000, "805", StatedHttpLimits::treePage));
  }

  private static Probe head(int bytes) {
    int others = http("/put?key=k", "v", "Padding: ").request().get(0).length - 1;
    return http("/put?key=k", "v", "Padding: " + text(bytes - others));
  }

  private static String[] headers(int count) {
    return IntStream.range(0, count).mapToObj(i -> "H" + i + ": v").toArray(String[]::new);
  }

  private static Probe put(String key, int bytes) {
    return http("/put?key=" + key, text(bytes));
  }

  private static Probe ofLongest(String target) {
    return http(target, "").after(put("longest", BODY));
  }

  private static Probe ofMembers(String target) {
    return http(target, "")
        .after(steps(5, i -> http("/zadd?tb=long&score=1", i + text(2 * MIB - 100))));
  }

  private static Probe ofFields(String target) {
    return http(target, "")
        .after(atFirstNode(steps(9, i -> http("/hset?tb=fields&key=" + i, text(MIB - 100)))));
  }

  /** A listing of one node may lack what was just written; a comparison waits for the first two. */
  private static Probe atFirstNode(Probe... writes) {
    return http("/get2?key=k", "").after(put("k", 1).after(writes));
  }

  private static Probe tables(int thousands) {
    String line = "{\"call\":\"sadd\",\"tb\":\"t%d\",\"val\":1}\n";
    Probe[] writes =
        steps(thousands, k -> http("/batch", each(1000, i -> line.formatted(1000 * k + i))));
    return http("/stat_all?peer=0", "").after(atFirstNode(writes));
  }

  private static String puts(int lines, int valueBytes) {
    return each(lines, i -> PUT.formatted("b" + i, text(valueBytes)));
  }

  private static String fields(int count) {
    return "{\"call\":\"put\",\"key\":\"k\",\"val\":1" + ",\"a\":1".repeat(count - 3) + "}";
  }

  /** With an escape, and a character beyond Latin-1: both make parsers copy. */
  private static String longLine(int bytes) {
    return padded(
        "{\"call\":\"put\",\"key\":\"line\",\"val\":\"\\n\u00e2\u0082\u00ac", bytes, "\"}");
  }

  private static String padded(String before, int bytes, String behind) {
    return before + text(bytes - before.length() - behind.length()) + behind;
  }

  private static Probe gets(String target, int lines, String value) {
    return http(target, GET.formatted("read").repeat(lines)).after(http("/put?key=read", value));
  }

  private static Probe tree(String call, String form) {
    return http("/dt/" + call, "tree_id=t&" + form).after(http("/dt/create", "tree_id=t"));
  }

  private static Probe treePage(int limit) {
    return tree("range", "from=p&limit=" + limit)
        .after(load(each(5, i -> "p" + i + "\t" + text(MIB) + "\n")));
  }

  private static Probe load(String lines) {
    return http("/dt/load?tree_id=t", lines).after(http("/dt/create", "tree_id=t"));
  }
}
