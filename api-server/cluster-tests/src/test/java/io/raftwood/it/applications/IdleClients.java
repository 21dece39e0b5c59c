package io.raftwood.it.applications;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.it.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Workers that wait for one queue, and as many subscribers of one channel, at all nodes. */
final class IdleClients implements AutoCloseable {
  private static final String QUEUE = "idle-queue";
  private static final String CHANNEL = "idle-channel";

  private final List<Integer> ports;
  private final List<RespClient> workers = new ArrayList<>();
  private final List<RespClient> subscribers = new ArrayList<>();

  IdleClients(List<Integer> ports) {
    this.ports = ports;
  }

  /** Connects so many of each; returns when the nodes know them all. */
  void connect(int count) throws IOException {
    for (int i = 0; i < count; i++) {
      int port = ports.get(i % ports.size());
      workers.add(new RespClient(port).send(RespClient.request("BRPOP", QUEUE, "0")));
      // A channel of its own too, as each client of Celery has.
      subscribers.add(new RespClient(port).send("SUBSCRIBE " + CHANNEL + " own-" + i + "\r\n"));
    }
    for (RespClient subscriber : subscribers) {
      assertThat(subscriber.reply() + subscriber.reply()).endsWith(":2\r\n");
    }
    Await.until("all workers are blocked", Duration.ofMinutes(1), () -> blocked() == count);
  }

  private int blocked() throws IOException {
    int blocked = 0;
    for (int port : ports) {
      String info = RespClient.askOnce(port, "INFO", "clients");
      blocked += Integer.parseInt(info.replaceAll("(?s).*\nblocked_clients:(\\d+).*", "$1"));
    }
    return blocked;
  }

  /** One more worker at each node in turn waits until its call times out. */
  void letCallsTimeOut() throws IOException {
    for (int port : ports) {
      assertThat(RespClient.askOnce(port, "BRPOP", QUEUE, "1")).isEqualTo("*-1\r\n");
    }
  }

  /** Each subscriber gets a message, and each worker a job of its own. */
  void assertAllAreServed() throws IOException {
    assertThat(RespClient.askOnce(ports.get(0), "PUBLISH", CHANNEL, "hello"))
        .isEqualTo(":" + subscribers.size() + "\r\n");
    for (RespClient subscriber : subscribers) {
      assertThat(subscriber.reply()).endsWith("\nhello\r\n");
    }
    Stream<String> jobs = IntStream.range(0, workers.size()).mapToObj(i -> "job-" + i);
    RespClient.askOnce(
        ports.get(0), Stream.concat(Stream.of("LPUSH", QUEUE), jobs).toArray(String[]::new));
    Set<String> replies = new HashSet<>();
    for (RespClient worker : workers) {
      replies.add(worker.reply());
    }
    assertThat(replies).hasSameSizeAs(workers).allMatch(reply -> reply.contains("\njob-"));
  }

  @Override
  public void close() throws IOException {
    for (List<RespClient> clients : List.of(workers, subscribers)) {
      for (RespClient client : clients) {
        client.close();
      }
    }
  }
}
