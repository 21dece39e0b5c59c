package io.raftwood.cli.transfer.redis;

import io.raftwood.bytes.PrintableBytes;
import io.raftwood.cli.transfer.source.DatabaseChoice;
import io.raftwood.redis.RedisReply;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A parsed {@code INFO} reply of a Redis. */
public final class RedisInfo {
  public static final String OTHER_TIME =
      "the clocks of Redis and this machine differ: keys may expire earlier or later than in Redis";

  private static final Pattern KEYS = Pattern.compile("keys=([1-9]\\d{0,17})");
  private static final Pattern EXPIRING = Pattern.compile("keys=\\d+,expires=[1-9]");
  private static final long CLOCKS_APART_MILLIS = 2000;

  private final Map<String, String> fields = new LinkedHashMap<>();

  private final long askedMillis = System.currentTimeMillis();
  private final long repliedMillis;

  /**
   * Sends {@code INFO} to {@code source}.
   *
   * @throws CommandFailedException if that fails, or the server is a Sentinel or a Raftwood node
   */
  public RedisInfo(RedisSource source) {

    take(source.text(source.ask("INFO")));
    repliedMillis = System.currentTimeMillis();
    if (fields.containsKey("raftwood_version")) {
      // It may be the target itself, where a large object would be removed before it is read.
      throw source.failure("is a Raftwood node: copy from it with 'raftwood export'");
    }
    if (fields.containsKey("sentinel_masters")) {
      throw source.failure("is a Sentinel: give the address of its master");
    }
    if (isInCluster() && source.ask("CLUSTER", "INFO") instanceof RedisReply.Bulk cluster) {
      take(cluster.value().toUtf8());
    }
  }

  private void take(String lines) {
    lines
        .lines()
        // Each module has a line with the same name.
        .map(line -> line.replaceFirst("^module:name=([^,]*),ver=(\\d+).*", "module $1:$2"))
        .map(line -> line.split(":", 2))
        .filter(pair -> pair.length == 2)
        .forEach(pair -> fields.put(pair[0], pair[1]));
  }

  private String field(String name) {
    return fields.getOrDefault(name, "");
  }

  /** An ID that changes at each restart of Redis; empty if it is not reported. */
  public String runId() {
    return field("run_id");
  }

  /** The write counter, which Redis resets whenever it saves. */
  public String writes() {
    return field("rdb_changes_since_last_save");
  }

  /** A text that changes whenever Redis saves. */
  String saves() {
    return field("rdb_saves") + "@" + field("rdb_last_save_time");
  }

  boolean hasExpiringKeys() {
    return fields.values().stream().anyMatch(value -> EXPIRING.matcher(value).lookingAt());
  }

  /** Whether it has counted a write since {@link #writes} was {@code before}. */
  public boolean hasWritesSince(String before) {
    return !writes().equals("0") && !writes().equals(before);
  }

  /** The keys that Redis has evicted since its start, in all databases. */
  public long evictedKeys() {
    return number("evicted_keys");
  }

  /** The free bytes below {@code maxmemory}: negative above it, and unbounded without one. */
  long headroom() {
    long limit = number("maxmemory");
    return limit == 0
        ? Long.MAX_VALUE
        : limit - number("used_memory") + number("mem_not_counted_for_evict");
  }

  /** The bytes by which the replication backlog can still grow. */
  long backlogGrowth() {
    return Math.max(0, number("repl_backlog_size") - number("repl_backlog_histlen"));
  }

  /** Whether it is about to exit, and waits for its replicas. */
  public boolean isShuttingDown() {
    return fields.containsKey("shutdown_in_milliseconds");
  }

  /** Whether Redis evicts keys at its limit. A replica leaves that to its master. */
  boolean evicts() {
    String policy = field("maxmemory_policy");
    boolean candidates =
        policy.startsWith("allkeys") || policy.startsWith("volatile") && hasExpiringKeys();
    return candidates && number("maxmemory") > 0 && !field("role").equals("slave");
  }

  /** A numeric field; 0 if it is missing. */
  private long number(String name) {
    return field(name).matches("\\d{1,18}") ? Long.parseLong(field(name)) : 0;
  }

  /** The version of the module called {@code name}, such as 20809; 0 if it is not loaded. */
  public long moduleVersion(String name) {
    return number("module " + name);
  }

  boolean hasLibraries() {
    return number("number_of_libraries") > 0;
  }

  boolean isInCluster() {
    return field("cluster_enabled").equals("1");
  }

  /** Whether the clock skew between Redis and this machine is enough to distort expiry times. */
  public boolean hasOtherTime() {
    String micros = field("server_time_usec");
    long millis = micros.matches("\\d{1,18}") ? Long.parseLong(micros) / 1000 : askedMillis;
    return Math.max(askedMillis - millis, millis - repliedMillis) > CLOCKS_APART_MILLIS;
  }

  /** The databases that have keys, with their number of keys. */
  public SortedMap<Integer, Long> databases() {
    SortedMap<Integer, Long> databases = new TreeMap<>();
    fields.forEach((name, value) -> {
      Matcher count = KEYS.matcher(value);
      if (name.matches("db\\d{1,9}") && count.lookingAt()) {
        databases.put(Integer.valueOf(name.substring(2)), Long.valueOf(count.group(1)));
      }
    });
    return databases;
  }

  private boolean hasOtherMasters() {
    // A node that has just started counts one master, however many there are.
    boolean alone = field("cluster_state").equals("ok") && field("cluster_size").equals("1");
    return isInCluster() && !alone;
  }

  /** Why this server cannot be followed. */
  public Optional<String> obstacleToFollowing() {
    if (field("redis_version").matches("[0-6]\\..*")) {
      return Optional.of("replicates scripts or relative expiries: upgrade it to Redis 7.0");
    }
    if (field("role").equals("slave")) {
      return Optional.of(
          PrintableBytes.escaped(
              "is a replica: give the address of its master, %s:%s"
                  .formatted(field("master_host"), field("master_port"))));
    }
    return hasOtherMasters()
        ? Optional.of("is a shard of a Redis Cluster: --follow needs a master with all keys")
        : Optional.empty();
  }

  /** The replication offset, if the replication ID is {@code history}. */
  public OptionalLong offsetIn(String history) {
    return field("master_replid").equals(history) && field("role").equals("master")
        ? OptionalLong.of(number("master_repl_offset"))
        : OptionalLong.empty();
  }

  /** The last offset that it shares with {@code history}, if that was its previous one. */
  public OptionalLong divergenceFrom(String history) {
    return field("master_replid2").equals(history)
        ? OptionalLong.of(number("second_repl_offset") - 1)
        : OptionalLong.empty();
  }

  /** Why it cannot send the changes after {@code offset} of {@code history}, as far as it tells. */
  public Optional<String> obstacleToResuming(String history, long offset) {
    if (field("loading").equals("1") || field("master_replid").isEmpty()) {
      return Optional.empty();
    }
    if (offsetIn(history).isEmpty() && divergenceFrom(history).isEmpty()) {
      return Optional.of(
          "has another replication ID: it is another server, has restarted or failed over twice,"
              + " or has dropped its backlog after repl-backlog-ttl");
    }
    return offset + 1 < number("repl_backlog_first_byte_offset")
        ? Optional.of(
            "no longer has the changes after offset "
                + offset
                + ": its repl-backlog-size is too small")
        : Optional.empty();
  }

  /** Descriptions of the data that an import of {@code choice} does not cover. */
  List<String> gaps(DatabaseChoice choice) {
    List<String> gaps = new ArrayList<>(choice.gaps(databases()));
    if (hasOtherMasters()) {
      gaps.add(
          "the keys of the other masters of this Redis Cluster: import each master"
              + " separately");
    }
    if (field("master_link_status").equals("down")) {
      gaps.add("what this replica has missed: it is not connected to its master");
    }
    return gaps;
  }
}
