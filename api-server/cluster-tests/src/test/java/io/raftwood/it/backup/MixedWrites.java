package io.raftwood.it.backup;

import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.client.HustdbClient;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.TestSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;

/**
 * One thread that changes data of every kind through any node, whatever fails, until it is closed.
 */
final class MixedWrites implements AutoCloseable {
  /** {@code #} is one of a few numbers, {@code @} the round. */
  private static final List<String> REDIS =
      List.of(
          "SET s# @",
          "SET brief# @ PX 150",
          "INCR n#",
          "HSET h f# @",
          "HPEXPIRE h 300 FIELDS 1 f#",
          "RPUSH l @ #",
          "LPOP l",
          "SADD set @ x@",
          "SPOP set",
          "ZADD z @ m#",
          "XADD x MAXLEN 20 * f @",
          "PFADD p @",
          "DEL s1#",
          "EVAL \"return redis.call('set',KEYS[1],redis.call('time')[2]..math.random(99))\" 1 lua#");

  private static final List<String> HUSTDB =
      List.of(
          "/put?key=k#&val=@",
          "/put?key=t#&val=@&ttl=1",
          "/hset?tb=fields&key=#&val=@",
          "/zadd?tb=scores&key=m#&score=@");
  private static final List<HttpReply.Header> FORM =
      List.of(new HttpReply.Header("Content-Type", "application/x-www-form-urlencoded"));
  private static final long PACE_NANOS = 100_000_000;

  private final Cluster cluster;
  private final Random random = new Random(TestSettings.seed("mixed-writes"));
  private final AtomicLong wholeRounds = new AtomicLong();
  private final Thread thread = new Thread(this::run, "mixed-writes");
  private volatile String lastFailure = "";
  private volatile boolean closed;

  /** Needs {@code dt.autocreate}. */
  MixedWrites(Cluster cluster) {
    this.cluster = cluster;
    thread.start();
  }

  /** Waits for another round in which every write succeeds. */
  void awaitRound() {
    long before = wholeRounds.get();
    Await.until(
        "a round of writes",
        Cluster.READY_LIMIT,
        () -> wholeRounds.get() > before,
        () -> lastFailure + "\n" + cluster.logs());
  }

  private void run() {
    for (int round = 1; !closed; round++) {
      try (HustdbClient client =
          cluster.client(random.nextInt(cluster.size()), Duration.ofSeconds(10))) {
        write(client, round);
        wholeRounds.incrementAndGet();
      } catch (IOException e) {
        lastFailure = e.toString();
      }
      Await.pause(PACE_NANOS);
    }
  }

  private void write(HustdbClient client, int round) throws IOException {
    UnaryOperator<String> filled =
        text -> text.replace("#", "" + random.nextInt(20)).replace("@", "" + round);
    for (String command : REDIS) {
      send(client, "/redis?db=" + round % 3, List.of(), filled.apply(command));
    }
    for (String target : HUSTDB) {
      send(client, filled.apply(target), List.of(), "");
    }
    send(client, "/dt/insert", FORM, filled.apply("tree_id=tree&key=@&value=#"));
    send(client, "/sadd?tb=members", List.of(), "m" + round);
    // Fills segments of the log, so that replays read archived ones.
    send(client, "/put?key=large", List.of(), round + "v".repeat(600_000));
    if (round % 7 == 0) {
      send(client, "/redis?db=2", List.of(), "FLUSHDB");
    }
  }

  private static void send(
      HustdbClient client, String target, List<HttpReply.Header> headers, String body)
      throws IOException {
    HttpReply reply =
        client.request("POST", target, headers, body.getBytes(StandardCharsets.UTF_8));
    if (reply.status() != 200
        || reply.text().startsWith("-")
        || reply.text().contains("\"fail\"")) {
      throw new IOException(target + ": " + reply.status() + " " + reply.text());
    }
  }

  @Override
  public void close() throws InterruptedException {
    closed = true;
    thread.join();
  }
}
