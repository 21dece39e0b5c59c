package io.raftwood.bench.torture.workload;

import io.raftwood.client.Change;
import io.raftwood.client.CursorGoneException;
import io.raftwood.client.Database;
import io.raftwood.client.Range;
import io.raftwood.client.UnavailableException;
import io.raftwood.client.Watch;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A copy of a range of keys, which a thread keeps current through the Java client. */
final class WatchedCopy implements AutoCloseable {
  private final Map<String, String> copy = new ConcurrentHashMap<>();
  private final Set<String> seen = ConcurrentHashMap.newKeySet();
  private final Thread thread;
  private volatile boolean closed;

  WatchedCopy(Database database, Range range) {
    thread = Thread.ofPlatform().daemon().name("watched-copy").start(() -> keep(database, range));
  }

  private void keep(Database database, Range range) {
    Watch.Start start = Watch.fromStart();
    while (!closed) {
      try (Watch watch = database.watch(range, start)) {
        for (Change change : watch) {
          apply(change);
          start = Watch.after(change.cursor());
        }
      } catch (CursorGoneException _) {
        copy.clear();
        start = Watch.fromStart();
      } catch (UnavailableException _) {
        Pace.afterFailure();
      }
    }
  }

  private void apply(Change change) {
    if (change.type() == Change.Type.PUT) {
      String value = change.text().orElseThrow();
      copy.put(change.keyText(), value);
      seen.add(value);
    } else if (change.type() == Change.Type.DELETE) {
      copy.remove(change.keyText());
    }
  }

  Map<String, String> now() {
    return Map.copyOf(copy);
  }

  boolean hasSeen(String value) {
    return seen.contains(value);
  }

  @Override
  public void close() {
    closed = true;
    thread.interrupt();
  }
}
