package io.raftwood.bench.torture.workload;

import io.raftwood.bench.torture.check.Pop;
import io.raftwood.bench.torture.timeline.Timeline;
import io.raftwood.bench.torture.workload.RedisConnection.Refusal;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A connection to one node with at most one blocking pop in flight. It waits for a reply however
 * long that takes: a client that drops its connection may lose an element, as in Redis, and then no
 * loss could be blamed on the servers. Not thread-safe.
 */
final class QueueConsumer implements AutoCloseable {
  private static final Duration LAST_REPLY = Duration.ofSeconds(45);

  private final RedisConnection connection;
  private final Timeline timeline;
  private final int node;
  private final Consumer<Pop> history;

  /** The pops of the current connection, whose fate is not known yet. */
  private final List<Pop> pops = new ArrayList<>();

  private Optional<String> awaited = Optional.empty();
  private long invokedAt;
  private long upUntil;

  QueueConsumer(Endpoints endpoints, int node, Consumer<Pop> history) {
    this.connection = new RedisConnection(endpoints.redis().get(node), endpoints.timeout());
    this.timeline = endpoints.timeline();
    this.node = node;
    this.history = history;
  }

  /** Sends {@code call}, which pops from {@code key}, unless it still waits for a reply. */
  void begin(String key, String call) {
    if (awaited.isPresent()) {
      return;
    }
    invokedAt = timeline.now();
    try {
      connection.send(call);
      awaited = Optional.of(key);
    } catch (IOException e) {
      end(upUntil);
    }
  }

  /**
   * Half-closes the connection if it waits for {@code key}; replies already sent are still read.
   */
  void abandon(String key) {
    if (awaited.equals(Optional.of(key))) {
      connection.endOutput();
    }
  }

  /** Takes the reply if it has come. */
  void poll() {
    await(Duration.ofMillis(1));
  }

  private void await(Duration time) {
    if (awaited.isEmpty()) {
      return;
    }
    try {
      connection.poll(time).ifPresent(this::responded);
    } catch (IOException e) {
      note(Optional.empty(), Timeline.End.UNKNOWN);
      end(upUntil);
    }
  }

  private void responded(Object reply) {
    upUntil = invokedAt;
    if (reply instanceof Refusal) {
      note(Optional.empty(), Timeline.End.UNKNOWN);
    } else if (reply instanceof String element) {
      note(Optional.of(element), Timeline.End.DONE);
    } else if (reply instanceof List<?> keyAndElement && !keyAndElement.isEmpty()) {
      note(Optional.of((String) keyAndElement.get(1)), Timeline.End.DONE);
    }
    awaited = Optional.empty();
  }

  private void note(Optional<String> element, Timeline.End how) {
    pops.add(new Pop(awaited.orElseThrow(), element, invokedAt, timeline.now(), Long.MAX_VALUE));
    timeline.operation(Workloads.QUEUES, node, invokedAt, how);
  }

  private void end(long nodeUpUntil) {
    pops.forEach(pop -> history.accept(pop.upUntil(nodeUpUntil)));
    pops.clear();
    awaited = Optional.empty();
    connection.close();
  }

  @Override
  public void close() {
    await(LAST_REPLY);
    if (awaited.isPresent()) {
      note(Optional.empty(), Timeline.End.UNKNOWN);
    }
    try {
      boolean up = !pops.isEmpty() && connection.ask("PING").equals(List.of("PONG"));
      end(up ? Long.MAX_VALUE : upUntil);
    } catch (IOException e) {
      end(upUntil);
    }
  }
}
