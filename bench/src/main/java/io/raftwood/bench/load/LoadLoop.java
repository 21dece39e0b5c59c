package io.raftwood.bench.load;

import io.raftwood.bench.wire.LoadOperation;
import io.raftwood.bench.wire.ResponseFramer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;

/**
 * One thread that drives its connections until the control says stop. Broken connections are
 * counted and opened again.
 */
final class LoadLoop implements Runnable {
  private static final long HOUSEKEEPING_MILLIS = 100;
  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final long ARRIVAL_POLL_NANOS = 50_000;
  private static final long RESPONSE_POLL_NANOS = 20_000;

  private final LoadPlan plan;
  private final LoadControl control;
  private final List<LoadConnection> connections;
  private final LoadStatistics statistics = new LoadStatistics();
  private final SplittableRandom random;
  private final KeyChoice choice;
  private final Optional<ArrivalSchedule> arrivals;
  private final Deque<SelectionKey> idle = new ArrayDeque<>();
  private long lastHousekeeping = System.nanoTime();

  LoadLoop(LoadPlan plan, LoadControl control, List<LoadConnection> connections, long seed) {
    this.plan = plan;
    this.control = control;
    this.connections = connections;
    this.random = new SplittableRandom(seed);
    this.choice = new KeyChoice(plan.workload().shape().keys(), plan.workload().distribution());
    long rate = plan.timing().ratePerSecond();
    this.arrivals =
        rate == 0 ? Optional.empty() : Optional.of(new ArrivalSchedule(rate, plan.threads()));
  }

  /** What was counted; read it only after the thread has ended. */
  LoadStatistics statistics() {
    return statistics;
  }

  @Override
  public void run() {
    try (Selector selector = Selector.open()) {
      connections.forEach(connection -> open(connection, selector));
      while (control.phase() != LoadControl.Phase.STOPPED) {
        if (arrivals.isPresent() && !idle.isEmpty()) {
          awaitArrival(selector, arrivals.get());
        } else {
          awaitResponses(selector);
        }
        keepHouse(selector);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("the selector failed", e);
    } finally {
      connections.forEach(LoadConnection::close);
    }
  }

  /**
   * Polls briefly before sleeping: the kernel wakes this thread inside the server's write, so the
   * cost would be charged to the server, which remote clients do not cause.
   */
  private void awaitResponses(Selector selector) throws IOException {
    long start = System.nanoTime();
    while (selector.selectNow(this::handle) == 0) {
      if (System.nanoTime() - start > RESPONSE_POLL_NANOS) {
        selector.select(this::handle, HOUSEKEEPING_MILLIS);
        return;
      }
    }
  }

  /** A selector waits for milliseconds at least; arrivals are nearer than that. */
  private void awaitArrival(Selector selector, ArrivalSchedule schedule) throws IOException {
    long wait = schedule.untilNext(System.nanoTime());
    if (wait > 2 * NANOS_PER_MILLI) {
      selector.select(this::handle, Math.min(HOUSEKEEPING_MILLIS, wait / NANOS_PER_MILLI - 1));
    } else if (selector.selectNow(this::handle) == 0 && wait > 0) {
      LockSupport.parkNanos(Math.min(wait, ARRIVAL_POLL_NANOS));
    }
    long now = System.nanoTime();
    while (!idle.isEmpty() && schedule.untilNext(now) <= 0) {
      SelectionKey key = idle.poll();
      if (key.isValid()) {
        LoadConnection connection = (LoadConnection) key.attachment();
        connection.accept();
        try {
          request(connection, schedule.take());
          connection.flush(key);
        } catch (IOException e) {
          fail(connection, "broken connection");
        }
      }
    }
  }

  private void handle(SelectionKey key) {
    LoadConnection connection = (LoadConnection) key.attachment();
    try {
      if (key.isConnectable()) {
        connection.finishConnect(key);
        fill(connection, key);
        connection.flush(key);
        return;
      }
      if (key.isWritable()) {
        connection.flush(key);
      }
      if (key.isReadable()) {
        receive(connection, key);
      }
    } catch (IOException e) {
      fail(connection, "broken connection");
    }
  }

  private void receive(LoadConnection connection, SelectionKey key) throws IOException {
    do {
      connection.read();
      while (connection.responded()) {
        count(connection);
        if (connection.ending()) {
          connection.close();
          open(connection, key.selector());
          return;
        }
        fill(connection, key);
      }
    } while (connection.hasMore());
    connection.flush(key);
  }

  private void count(LoadConnection connection) {
    control.responded();
    long now = System.nanoTime();
    long latency = connection.latency(now);
    if (control.phase() == LoadControl.Phase.MEASURED) {
      if (connection.status() == ResponseFramer.OK && connection.refused()) {
        statistics.error("refusal with status 200");
      } else {
        statistics.respond(connection.status(), latency, now - control.measuredFrom());
      }
    }
    if (connection.preloading() >= 0 && connection.status() == ResponseFramer.OK) {
      control.preloaded();
      connection.preloading(-1);
    }
  }

  /** Fills the pipeline; preload requests go one at a time. */
  private void fill(LoadConnection connection, SelectionKey key) {
    if (connection.preloading() < 0) {
      connection.preloading(control.takePreload());
    }
    if (connection.preloading() >= 0) {
      if (connection.isIdle()) {
        connection.sendFirst(plan.workload().mix().preloading(), random.nextInt());
      }
      return;
    }
    while (connection.hasCapacity()) {
      if (arrivals.isPresent()) {
        connection.offer();
        idle.add(key);
      } else {
        request(connection, 0);
      }
    }
  }

  private void request(LoadConnection connection, long due) {
    LoadOperation operation = plan.workload().mix().operation(random.nextInt(100));
    connection.send(operation, number(operation), random.nextInt(), due);
  }

  private long number(LoadOperation operation) {
    switch (operation) {
      case TREE_INSERT:
        return random.nextLong(plan.workload().shape().keys() * TreePreload.SPACING);
      case TREE_GET, TREE_SEEK:
        return choice.next(random) * TreePreload.SPACING;
      default:
        return choice.next(random);
    }
  }

  private void keepHouse(Selector selector) {
    long now = System.nanoTime();
    if (now - lastHousekeeping < HOUSEKEEPING_MILLIS * NANOS_PER_MILLI) {
      return;
    }
    lastHousekeeping = now;
    long oldest = now - plan.timing().timeout().toNanos();
    for (LoadConnection connection : connections) {
      if (!connection.isOpen()) {
        open(connection, selector);
      } else if (connection.overdue(oldest)) {
        fail(connection, "time-out");
      }
    }
  }

  private void open(LoadConnection connection, Selector selector) {
    if (control.withheld().contains(connection.endpoint())) {
      return;
    }
    try {
      connection.open(selector);
    } catch (IOException e) {
      fail(connection, "broken connection");
    }
  }

  /** Reopened by the next housekeeping, so that a dead server is not hammered. */
  private void fail(LoadConnection connection, String kind) {
    connection.close();
    if (control.phase() == LoadControl.Phase.MEASURED) {
      statistics.error(kind);
    }
  }
}
