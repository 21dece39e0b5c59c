package io.raftwood.it.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Clients that pop from, add to and empty keys of every type, and remember what they have taken. A
 * key's name begins with its type. The elements of a source begin with "old", theirs with "new".
 */
final class KeyUsers {
  static final List<String> TYPES = List.of("list", "set", "zset", "hash", "stream");

  private final RespClient redis;
  private final Random random;
  private final Map<String, List<String>> taken = new TreeMap<>();
  private int added;

  KeyUsers(RespClient redis, long seed, List<String> keys) {
    this.redis = redis;
    this.random = new Random(seed);
    keys.forEach(key -> taken.put(key, new ArrayList<>()));
  }

  private static String type(String key) {
    return key.split("-", 2)[0];
  }

  static List<String> elements(int count) {
    return IntStream.rangeClosed(1, count).mapToObj(i -> "old" + i).toList();
  }

  /** The lines of the reply, without its framing. */
  List<String> ask(String call) throws IOException {
    String reply = redis.ask(call.split(" "));
    assertThat(reply).as(call).doesNotStartWith("-");
    return reply.lines().filter(line -> !line.matches("[$*].*")).toList();
  }

  /** Gives {@code key} its {@link #elements}. */
  void fill(String key, int count) throws IOException {
    String call =
        adding(key, "1-ID", "ELEMENT")
            .replaceAll("[^ ]+", "'$0',")
            .replace("ID'", "'..i")
            .replace("'ELEMENT'", "'old'..i")
            .replaceFirst(",$", "");
    for (int from = 1; from <= count; from += 1000) {
      String script =
          "for i = %d, %d do redis.call(%s) end".formatted(from, Math.min(count, from + 999), call);
      assertThat(redis.ask("EVAL", script, "1", key)).doesNotStartWith("-");
    }
  }

  private static String adding(String key, String id, String element) {
    return switch (type(key)) {
      case "list" -> "RPUSH " + key + " " + element;
      case "set" -> "SADD " + key + " " + element;
      case "zset" -> "ZADD " + key + " 1 " + element;
      case "hash" -> "HSET " + key + " " + element + " v";
      default -> "XADD " + key + " " + id + " f " + element;
    };
  }

  /** Does something to each key that exists. */
  void act() throws IOException {
    for (String key : taken.keySet()) {
      if (ask("EXISTS " + key).contains(":1")) {
        int choice = random.nextInt(6);
        if (choice < 2) {
          empty(key);
        } else if (choice < 4) {
          pop(key, 1 + random.nextInt(700));
        }
        if (choice % 2 == 1) {
          String call = adding(key, "*", "new" + added++);
          ask(random.nextBoolean() ? call : call.replace("RPUSH", "LPUSH"));
        }
      }
    }
  }

  private void empty(String key) throws IOException {
    taken.get(key).addAll(stored(key));
    ask(
        type(key).equals("stream") && random.nextInt(3) > 0
            ? "XTRIM " + key + " MAXLEN 0"
            : "DEL " + key);
  }

  private void pop(String key, int count) throws IOException {
    String some = " " + key + " " + count;
    List<String> popped =
        switch (type(key)) {
          case "list" -> ask((random.nextBoolean() ? "LPOP" : "RPOP") + some);
          case "set" -> ask("SPOP" + some);
          case "zset" -> ask("ZPOPMIN" + some);
          case "hash" -> remove("HDEL " + key, ask("HRANDFIELD" + some), ".*");
          default ->
              remove("XDEL " + key, ask("XRANGE " + key + " - + COUNT " + count), "[0-9]+-[0-9]+");
        };
    taken.get(key).addAll(popped);
  }

  private List<String> remove(String call, List<String> read, String names) throws IOException {
    List<String> named = read.stream().filter(line -> line.matches(names)).toList();
    if (!named.isEmpty()) {
      ask(call + " " + String.join(" ", named));
    }
    return read;
  }

  private List<String> stored(String key) throws IOException {
    return ask(
        switch (type(key)) {
          case "list" -> "LRANGE " + key + " 0 -1";
          case "set" -> "SMEMBERS " + key;
          case "zset" -> "ZRANGE " + key + " 0 -1";
          case "hash" -> "HKEYS " + key;
          default -> "XRANGE " + key + " - +";
        });
  }

  /** The source's elements that {@code key} has now. */
  List<String> left(String key) throws IOException {
    return stored(key).stream().filter(line -> line.startsWith("old")).toList();
  }

  /** The source's elements that were taken from {@code key} or are left, sorted. */
  List<String> arrived(String key) throws IOException {
    List<String> all = new ArrayList<>(taken.get(key));
    all.addAll(stored(key));
    return all.stream().filter(line -> line.startsWith("old")).sorted().toList();
  }
}
