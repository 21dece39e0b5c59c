package io.raftwood.it.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.it.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A Redis client that works in numbered rounds on keys of its own, so that every reply follows from
 * the round's number. After a failure it repeats the round at the next node. That is safe whatever
 * became of the first attempt: its plain writes are idempotent, and {@code WATCH} lets the round's
 * transaction take effect once. Rounds are for one thread at a time.
 */
public final class RedisLoad {
  private static final Duration LIMIT = Duration.ofMinutes(2);

  private static final List<String> RETRYABLE =
      List.of("-TRYAGAIN", "-CLUSTERDOWN", "-ERR outcome unknown");

  private static final String RELEASE =
      "if redis.call('get',KEYS[1]) == ARGV[1] then return redis.call('del',KEYS[1]) end return 0";

  private final String prefix;
  private final List<Integer> ports;
  private int node;
  private int locks;
  private volatile int rounds;

  /** Client {@code number}, which begins at the node of that number. */
  public RedisLoad(int number, List<Integer> ports) {
    this.prefix = "redis-" + number + ":";
    this.ports = ports;
    this.node = number;
  }

  /** How many rounds are done. */
  public int rounds() {
    return rounds;
  }

  /** Does the next round; fails at once if a reply is wrong. */
  public void round() {
    int round = rounds + 1;
    Await.until(prefix + " round " + round, LIMIT, () -> attempt(round));
    rounds = round;
  }

  private boolean attempt(int round) throws IOException {
    node = (node + 1) % ports.size();
    try (RespClient client = new RespClient(ports.get(node))) {
      writePlainly(client, round);
      lockAndRelease(client);
      ask(client, "WATCH @count");
      if (!ask(client, "GET @count").equals(bulk(round)) && !transact(client, round)) {
        return false;
      }
      verify(client, round);
      return true;
    }
  }

  private void writePlainly(RespClient client, int round) throws IOException {
    ask(client, "SET @key:" + round + " " + round + " EX 86400");
    ask(client, "HSET @fields " + round + " " + round);
    ask(client, "SADD @seen " + round);
    ask(client, "ZADD @ranks -" + round + " " + round);
    // Nobody looks at these but the comparison of the replicas.
    ask(client, "SADD @loose a" + round + " b" + round);
    ask(client, "SPOP @loose");
    ask(client, "HSET @brief f" + round + " v");
    ask(client, "PEXPIRE @brief 30");
  }

  /** In one pipeline: below feature level 6 the script must not fail or overtake its neighbours. */
  private void lockAndRelease(RespClient client) throws IOException {
    // An attempt that failed may still take effect, so each has its own key.
    String key = prefix + "lock:" + ++locks;
    client.send(
        RespClient.request("SET", key, "me", "PX", "600000")
            + RespClient.request("EVAL", RELEASE, "1", key, "me")
            + RespClient.request("DEL", key));
    List<String> replies = List.of(client.reply(), client.reply(), client.reply());
    if (replies.stream().anyMatch(reply -> RETRYABLE.stream().anyMatch(reply::startsWith))) {
      throw new IOException("a lock: " + replies);
    }
    assertThat(replies).containsExactly("+OK\r\n", number(1), number(0));
  }

  /** False if an earlier attempt has taken effect meanwhile. */
  private boolean transact(RespClient client, int round) throws IOException {
    List<String> commands =
        List.of(
            "INCR @count",
            "HINCRBY @totals sum 2",
            "ZADD @queue %1$d %1$d %2$d %2$d".formatted(2 * round - 1, 2 * round),
            "ZPOPMIN @queue",
            "ZRANGESTORE @newest @queue -1 -1",
            "SADD @pool a%1$d b%1$d".formatted(round),
            "SUNIONSTORE @copy @pool @absent",
            "SPOP @pool");
    ask(client, "MULTI");
    for (String command : commands) {
      assertThat(ask(client, command)).isEqualTo("+QUEUED\r\n");
    }
    String replies = ask(client, "EXEC");
    if (replies.equals("*-1\r\n")) {
      return false;
    }
    String popped = "*2\r\n" + bulk(round) + bulk(round);
    assertThat(replies)
        .startsWith(
            "*8\r\n"
                + number(round)
                + number(2 * round)
                + number(2)
                + popped
                + number(1)
                + number(2)
                + number(round + 1)
                + "$");
    return true;
  }

  private void verify(RespClient client, int round) throws IOException {
    for (String size :
        List.of("HLEN @fields", "SCARD @seen", "ZCARD @ranks", "ZCARD @queue", "SCARD @pool")) {
      assertThat(ask(client, size)).as(size).isEqualTo(number(round));
    }
    assertThat(ask(client, "GET @count")).isEqualTo(bulk(round));
    assertThat(ask(client, "HGET @totals sum")).isEqualTo(bulk(2 * round));
    assertThat(ask(client, "ZRANK @ranks 1")).isEqualTo(number(round - 1));
    assertThat(ask(client, "ZRANGE @newest 0 -1")).isEqualTo("*1\r\n" + bulk(2 * round));
  }

  /** Checks what all rounds have written, through each node, and then deletes it. */
  public void verifyAndDelete() throws IOException {
    List<String> keys = new ArrayList<>();
    StringBuilder values = new StringBuilder("*" + rounds + "\r\n");
    for (int round = 1; round <= rounds; round++) {
      keys.add("@key:" + round);
      values.append(bulk(round));
    }
    String strings = String.join(" ", keys);
    for (int port : ports) {
      try (RespClient client = new RespClient(port)) {
        verify(client, rounds);
        assertThat(ask(client, "MGET " + strings)).isEqualTo(values.toString());
      }
    }
    try (RespClient client = new RespClient(ports.get(0))) {
      ask(client, "DEL @count @totals @queue @newest @pool @copy @fields @seen @ranks @loose");
      ask(client, "DEL @brief " + strings);
      ask(
          client,
          IntStream.rangeClosed(1, locks)
              .mapToObj(lock -> " @lock:" + lock)
              .collect(Collectors.joining("", "DEL", "")));
    }
  }

  /** The reply to {@code command}, in which {@code @} stands for this client's prefix. */
  private String ask(RespClient client, String command) throws IOException {
    return checked(command, client.ask(command.replace("@", prefix).split(" ")));
  }

  /** Returns {@code reply} unless it is an error. One that may pass is an {@link IOException}. */
  public static String checked(String command, String reply) throws IOException {
    if (RETRYABLE.stream().anyMatch(reply::startsWith)) {
      throw new IOException(command + ": " + reply);
    }
    assertThat(reply).as(command).doesNotStartWith("-");
    return reply;
  }

  private static String number(int value) {
    return ":" + value + "\r\n";
  }

  private static String bulk(int value) {
    return "$" + Integer.toString(value).length() + "\r\n" + value + "\r\n";
  }
}
