package io.raftwood.it.workload;

import io.raftwood.bench.client.HttpReply;
import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.KvResult.Listed;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What a client sees of an answer: everything but what every answer has ({@code Date}, {@code
 * Server}, {@code Connection}, {@code Content-Length}, {@code Cache-Control}).
 *
 * @param status of HTTP
 * @param headers by lower-case name
 * @param body one character for each byte
 */
record HustdbResponse(int status, Map<String, String> headers, String body) {
  /** Besides what frames an answer: who is not up to date, and a record's TTL and revision. */
  private static final Set<String> UNCOMPARED =
      Set.of(
          "date",
          "server",
          "connection",
          "content-length",
          "cache-control",
          "sync",
          "sync-all",
          "fail",
          "etag",
          "ttl");

  /** What came. */
  static HustdbResponse of(HttpReply reply) {
    Map<String, String> headers = new TreeMap<>();
    for (HttpReply.Header header : reply.headers()) {
      String name = header.name().toLowerCase(Locale.ROOT);
      if (!UNCOMPARED.contains(name)) {
        headers.put(name, header.value());
      }
    }
    return new HustdbResponse(reply.status(), headers, latin(reply.body()));
  }

  /** What should come, in default mode, for {@code result} of {@code command}. */
  static HustdbResponse expected(KvCommand command, KvResult result) {
    return result.dispatch(new Expected(command instanceof KvCommand.Increment));
  }

  /** What should come, in default mode, for {@code result} of a query. */
  static HustdbResponse expected(KvResult result) {
    return result.dispatch(new Expected(false));
  }

  /** Whether this says that nothing was done, for now, or that nobody knows. */
  boolean isPassing() {
    String error = headers.getOrDefault("error", "");
    return error.equals("no-quorum")
        || error.equals("overloaded")
        || error.equals("disk-full")
        || error.equals("database-full")
        || error.equals("outcome-unknown")
        || error.equals("not-ready")
        || headers.containsKey("stale");
  }

  /** An answer in {@code text/plain} with {@code headers}: names and values in turn. */
  static HustdbResponse plain(int status, String body, String... headers) {
    Map<String, String> map = new TreeMap<>(Map.of("content-type", "text/plain"));
    for (int i = 0; i < headers.length; i += 2) {
      map.put(headers[i], headers[i + 1]);
    }
    return new HustdbResponse(status, map, body);
  }

  /** One character for each byte. */
  static String latin(byte[] bytes) {
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }

  /** The answers as a hustdb client gets them, with our {@code Error} tokens. */
  private record Expected(boolean increment) implements KvResult.Handler<HustdbResponse> {
    private HustdbResponse refused(String error) {
      return increment
          ? plain(404, "", "error", error)
          : plain(404, "", "version", "0", "error", error);
    }

    private static HustdbResponse ok(long version, String body) {
      return plain(200, body, "version", Long.toString(version));
    }

    @Override
    public HustdbResponse stored(KvResult.Stored result) {
      return ok(result.version(), "");
    }

    @Override
    public HustdbResponse deleted(KvResult.Deleted result) {
      return ok(result.version(), "");
    }

    @Override
    public HustdbResponse absent(KvResult.Absent result) {
      return refused("not-found");
    }

    @Override
    public HustdbResponse versionMismatch(KvResult.VersionMismatch result) {
      String current = Long.toString(result.current());
      return plain(409, "", "version", current, "error", "version-conflict");
    }

    @Override
    public HustdbResponse expiring(KvResult.Expiring result) {
      return result.record().dispatch(this);
    }

    @Override
    public HustdbResponse found(KvResult.Found result) {
      return ok(result.version(), latin(result.value().toArray()));
    }

    @Override
    public HustdbResponse exists(KvResult.Exists result) {
      return ok(result.version(), "");
    }

    @Override
    public HustdbResponse observed(KvResult.Observed result) {
      throw new IllegalArgumentException("no client asks one replica for a record");
    }

    @Override
    public HustdbResponse purged(KvResult.Purged result) {
      throw new IllegalArgumentException("no client asks for a purge");
    }

    @Override
    public HustdbResponse removed(KvResult.Removed result) {
      return plain(
          200,
          "{\"deleted\":" + result.count() + ",\"cursor\":null}",
          "content-type",
          "application/json");
    }

    @Override
    public HustdbResponse spread(KvResult.Spread result) {
      throw new AssertionError("the model has no groups");
    }

    @Override
    public HustdbResponse crowded(KvResult.Crowded result) {
      throw new AssertionError("the model has no budget");
    }

    @Override
    public HustdbResponse noExpiry(KvResult.NoExpiry result) {
      return plain(404, "", "error", "no-expiry");
    }

    @Override
    public HustdbResponse rank(KvResult.Rank result) {
      return ok(result.version(), Long.toString(result.rank()));
    }

    @Override
    public HustdbResponse wrongKind(KvResult.WrongKind result) {
      return refused("wrong-kind");
    }

    @Override
    public HustdbResponse notANumber(KvResult.NotANumber result) {
      return refused("not-a-number");
    }

    @Override
    public HustdbResponse outOfRange(KvResult.OutOfRange result) {
      return refused("out-of-range");
    }

    @Override
    public HustdbResponse aboveLimit(KvResult.AboveLimit result) {
      throw new AssertionError("the model has no limits");
    }

    @Override
    public HustdbResponse incremented(KvResult.Incremented result) {
      return plain(200, Long.toString(result.number()));
    }

    @Override
    public HustdbResponse page(KvResult.Page result) {
      String elements =
          result.records().stream().map(Expected::element).collect(Collectors.joining(","));
      String keys = Integer.toString(result.records().size());
      return plain(200, "[" + elements + "]", "keys", keys);
    }

    private static String element(Listed listed) {
      String key = Base64.getEncoder().encodeToString(listed.id().name().toArray());
      String score = listed.value().map(Bytes::toUtf8).orElseThrow();
      return "{\"key\":\"" + key + "\",\"val\":\"" + score + "\",\"ver\":" + listed.version() + "}";
    }

    @Override
    public HustdbResponse pageTooLarge(KvResult.PageTooLarge result) {
      return refused("page-too-large");
    }

    @Override
    public HustdbResponse range(KvResult.Range result) {
      throw new IllegalArgumentException("asked of a group, not of a record");
    }

    @Override
    public HustdbResponse rangeCount(KvResult.RangeCount result) {
      throw new IllegalArgumentException("asked of a group, not of a record");
    }

    @Override
    public HustdbResponse totals(KvResult.Totals result) {
      throw new IllegalArgumentException("asked of a node, not of a record");
    }

    @Override
    public HustdbResponse tables(KvResult.Tables result) {
      throw new IllegalArgumentException("asked of a node, not of a record");
    }
  }
}
