package io.raftwood.bench.torture.workload;

import io.raftwood.bench.torture.check.MessageCheck.Received;
import io.raftwood.bench.torture.timeline.Timeline;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** One connection that subscribes once, and notes what it receives. Not thread-safe. */
final class Subscriber implements AutoCloseable {
  private final RedisConnection connection;
  private final Timeline timeline;
  private final Consumer<Received> history;
  private final Map<String, List<String>> messages = new HashMap<>();
  private int unconfirmed;
  private long confirmedAt = Long.MAX_VALUE;
  private boolean open = true;

  /**
   * Sends {@code command} with {@code names}; {@code history} gets the messages when the connection
   * ends.
   */
  Subscriber(
      Endpoints endpoints,
      int node,
      String command,
      List<String> names,
      Consumer<Received> history) {
    this.connection = new RedisConnection(endpoints.redis().get(node), endpoints.timeout());
    this.timeline = endpoints.timeline();
    this.history = history;
    this.unconfirmed = names.size();
    try {
      connection.send(command + " " + String.join(" ", names));
    } catch (IOException e) {
      close();
    }
  }

  /** Reads the messages that have arrived; false if the connection has ended. */
  boolean poll() {
    try {
      connection.drain(this::take);
    } catch (IOException e) {
      close();
    }
    return open;
  }

  private void take(Object reply) {
    if (!(reply instanceof List<?> parts)) {
      close();
    } else if (parts.getLast() instanceof String message) {
      String channel = (String) parts.get(parts.size() - 2);
      messages.computeIfAbsent(channel, any -> new ArrayList<>()).add(message);
    } else if (--unconfirmed == 0) {
      confirmedAt = timeline.now();
    }
  }

  /** The messages received from {@code channel}. */
  List<String> received(String channel) {
    return messages.getOrDefault(channel, List.of());
  }

  @Override
  public void close() {
    open = false;
    connection.close();
    messages.forEach((channel, all) -> history.accept(new Received(channel, confirmedAt, all)));
    messages.clear();
  }
}
