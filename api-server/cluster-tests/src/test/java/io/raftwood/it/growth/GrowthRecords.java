package io.raftwood.it.growth;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.torture.check.SlotNames;
import io.raftwood.it.Cluster;
import io.raftwood.it.PlainHttp;
import java.io.IOException;
import java.util.Base64;
import java.util.EnumSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Records of all kinds that follow from their numbers, and never change. Thread-safe. */
final class GrowthRecords {
  /** The Redis keys among them have a database of their own, so that its size is known. */
  static final String DATABASE = "1";

  private static final int BATCH = 500;
  private static final int COLLECTIONS = 200;
  private static final int VALUE_BYTES_MIN = 100;

  /** Few records get larger values, so that they outweigh what every replica has. */
  private static final int TOTAL_BYTES_MIN = 8 << 20;

  private final PlainHttp http;
  private final int ofEachKind;
  private final int valueBytes;

  /**
   * How a record is written and read, and what the response contains. {@code $n} is its name,
   * {@code $v} its value, {@code $c} its collection and {@code $i} its index there.
   */
  enum Kind {
    KEY("'put','key':'$n','val':'$v','ttl':86400", "'get','key':'$n'", "$v"),
    FIELD("'hset','tb':'$c','key':'$n','val':'$v'", "'hget','tb':'$c','key':'$n'", "$v"),
    MEMBER("'sadd','tb':'$c','body':'$n'", "'sismember','tb':'$c','body':'$n'", "'status':200"),
    SCORED("'zadd','tb':'$c','key':'$n','score':$i", "'zscore','tb':'$c','key':'$n'", "'$i'"),
    ENTRY(
        "'dt/insert','tree_id':'$c','key':'$n','value':'$v'",
        "'dt/get','tree_id':'$c','key':'$n'",
        "$v"),
    STRING("SET {$c}$n $v", "GET {$c}$n", "$v"),
    HASH("HSET $c $n $v", "HGET $c $n", "$v"),
    SET("SADD {$c}s $n", "SISMEMBER {$c}s $n", ":1"),
    ZSET("ZADD $c $i $n", "ZRANK $c $n", ":$i\r"),
    LIST("RPUSH {$c}l $v", "LINDEX {$c}l $i", "$v"),
    STREAM("XADD $c $i-1 f $v", "XRANGE $c $i-1 $i-1", "$v");

    private final String write;
    private final String read;
    private final String found;

    Kind(String write, String read, String found) {
      this.write = write;
      this.read = read;
      this.found = found;
    }

    boolean ofRedis() {
      return compareTo(STRING) >= 0;
    }
  }

  /** At least {@code records}. */
  GrowthRecords(Cluster cluster, int records) {
    http = new PlainHttp(cluster);
    ofEachKind = Math.max(COLLECTIONS, (records - 1) / Kind.values().length + 1);
    valueBytes = Math.max(VALUE_BYTES_MIN, TOTAL_BYTES_MIN / size());
  }

  int size() {
    return ofEachKind * Kind.values().length;
  }

  int ofEachKind() {
    return ofEachKind;
  }

  /** The size of {@link #DATABASE}. */
  int redisKeys() {
    return ofEachKind + COLLECTIONS * EnumSet.range(Kind.HASH, Kind.STREAM).size();
  }

  /** The tables or other collections of one kind. */
  List<String> collections(Kind kind) {
    return IntStream.range(0, COLLECTIONS).mapToObj(number -> fill("$c", kind, number)).toList();
  }

  void write(Kind kind) throws IOException {
    for (int first = 0; first < ofEachKind; first += BATCH) {
      assertThat(send(0, kind, kind.write, first).lines())
          .noneMatch(line ->
              line.startsWith("-") || line.contains("\"error\"") || line.contains("\"fail\""));
    }
  }

  /** Reads every record of {@code kind}, through all nodes in turn. */
  void assertReadable(Kind kind) throws IOException {
    for (int first = 0; first < ofEachKind; first += BATCH) {
      int node = (kind.ordinal() + first / BATCH) % http.cluster().size();
      String responses = send(node, kind, kind.read, first);
      int at = 0;
      for (int number : batch(first).toArray()) {
        at = responses.indexOf(fill(kind.found, kind, number), at) + 1;
        assertThat(at).as("%s %d", kind, number).isPositive();
      }
    }
  }

  private IntStream batch(int first) {
    return IntStream.range(first, Math.min(first + BATCH, ofEachKind));
  }

  private String send(int node, Kind kind, String call, int first) throws IOException {
    String line = kind.ofRedis() ? call : "{'call':" + call + "}";
    String body =
        batch(first).mapToObj(number -> fill(line, kind, number)).collect(Collectors.joining("\n"));
    HttpReply reply =
        http.ask(node, "POST", kind.ofRedis() ? "/redis?db=" + DATABASE : "/batch", "", body);
    assertThat(reply.status()).as("%s", reply.header("Error")).isEqualTo(200);
    return reply.text();
  }

  private String fill(String template, Kind kind, int number) {
    byte[] value = new byte[valueBytes * 3 / 4];
    new SplittableRandom((long) kind.ordinal() * ofEachKind + number).nextBytes(value);
    return template
        .replace('\'', '"')
        .replace("$n", SlotNames.name("record", number))
        .replace("$c", SlotNames.name("kind" + kind.ordinal(), number % COLLECTIONS))
        .replace("$i", Integer.toString(number / COLLECTIONS))
        .replace("$v", Base64.getEncoder().encodeToString(value));
  }
}
