package io.raftwood.bench.torture.workload;

import io.raftwood.bench.torture.check.Append;
import io.raftwood.bench.torture.check.AppendCheck;
import io.raftwood.bench.torture.workload.RedisConnection.Refusal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/** The history of unique elements that are added to lists, channels or streams. Thread-safe. */
final class Appends {
  private final Queue<Append> history = new ConcurrentLinkedQueue<>();
  private final AtomicLong last = new AtomicLong();

  /**
   * Adds a new element to {@code key}; false if that was not acknowledged.
   *
   * @param call sends the element, and returns the reply
   */
  boolean add(RedisSession session, String key, Function<String, Object> call) {
    String element = Long.toString(last.incrementAndGet()) + AppendCheck.END;
    long start = session.now();
    if (!(call.apply(element) instanceof Refusal refusal)) {
      history.add(new Append(key, element, true, start, session.now()));
      return true;
    }
    if (refusal.isUnknown()) {
      history.add(new Append(key, element, true, start, Long.MAX_VALUE));
    }
    return false;
  }

  /** Records that a read that began at {@code start} found {@code elements}. */
  void found(RedisSession session, String key, long start, List<String> elements) {
    history.add(new Append(key, String.join("", elements), false, start, session.now()));
  }

  /** All operations so far. */
  List<Append> history() {
    return List.copyOf(history);
  }

  /** Writes a line of JSON for each. */
  void writeTo(Path file) throws IOException {
    Files.write(file, history.stream().map(Append::toJson).toList());
  }
}
