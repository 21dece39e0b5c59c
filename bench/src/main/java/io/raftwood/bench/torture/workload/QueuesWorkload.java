package io.raftwood.bench.torture.workload;

import io.raftwood.bench.torture.check.AppendCheck;
import io.raftwood.bench.torture.check.CheckResult;
import io.raftwood.bench.torture.check.Pop;
import io.raftwood.bench.torture.check.QueueCheck;
import io.raftwood.bench.torture.timeline.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;

/**
 * The job queue workload, on lists. Workers take from two with {@code BLPOP}, and now and then
 * leave while they wait for the second. From a third they move elements to a list that keeps them
 * all.
 */
public final class QueuesWorkload implements Workload {
  private static final String PLAIN = "queue:plain";
  private static final String ABANDONED = "queue:abandoned";
  private static final String MOVED = "queue:moved";
  private static final String DESTINATION = "{" + MOVED + "}:done";
  private static final List<String> QUEUES = List.of(PLAIN, ABANDONED, MOVED);

  /** Workers are quick and slow in turn, so that queues are sometimes empty and sometimes long. */
  private static final int PHASE_STEPS = 50;

  /** The leader puts back what a silent node has taken after 30 s. */
  private static final Duration PUT_BACK_LIMIT = Duration.ofSeconds(45);

  private final Appends pushes = new Appends();
  private final Appends pushesToMove = new Appends();
  private final Queue<Pop> pops = new ConcurrentLinkedQueue<>();
  private final Queue<Pop> moves = new ConcurrentLinkedQueue<>();
  private List<Pop> leftOver = List.of();
  private List<String> moved = List.of();

  @Override
  public String name() {
    return Workloads.QUEUES;
  }

  @Override
  public Client client(Endpoints endpoints, int number) {
    return new QueueClient(endpoints, number);
  }

  @Override
  public void finish(Endpoints endpoints) throws IOException {
    try (RedisSession session = endpoints.redisSession(name(), 99)) {
      for (int node = 0; node < endpoints.redis().size(); node++) {
        int asked = node;
        FinalReads.require(MOVED, () -> readMoved(session, asked));
      }
      FinalReads.require("the queues", () -> readLeftOver(session));
      boolean calm = endpoints.timeline().faults().isEmpty();
      Waits.until(
          calm ? endpoints.timeout() : PUT_BACK_LIMIT,
          () -> readLeftOver(session) && noneLost().green());
    }
  }

  private boolean readMoved(RedisSession session, int node) {
    long start = session.now();
    List<String> reads = List.of("LRANGE " + DESTINATION + " 0 -1", "LRANGE " + MOVED + " 0 -1");
    if (!(session.transaction(node, reads) instanceof List<?> both)) {
      return false;
    }
    moved = RedisConnection.strings(both.get(0));
    List<String> all = new ArrayList<>(moved);
    all.addAll(RedisConnection.strings(both.get(1)));
    pushesToMove.found(session, MOVED, start, all);
    return true;
  }

  private boolean readLeftOver(RedisSession session) {
    List<Pop> rest = new ArrayList<>();
    for (String key : List.of(PLAIN, ABANDONED)) {
      if (!(session.ask(session.anyNode(), "LRANGE " + key + " 0 -1") instanceof List<?> list)) {
        return false;
      }
      long time = session.now();
      for (String element : RedisConnection.strings(list)) {
        time++;
        rest.add(new Pop(key, Optional.of(element), time, time, Long.MAX_VALUE));
      }
    }
    leftOver = rest;
    return true;
  }

  private QueueCheck popped() {
    List<Pop> all = new ArrayList<>(pops);
    all.addAll(leftOver);
    return new QueueCheck(pushes.history(), all);
  }

  private CheckResult noneLost() {
    return popped().noneLost("queues: no element lost");
  }

  @Override
  public List<CheckResult> check() {
    return List.of(
        noneLost(),
        popped().inOrder("queues: order kept"),
        popped().twiceOnlyAfterAFailure("queues: twice only after a node failed"),
        checkMoves());
  }

  private CheckResult checkMoves() {
    String name = "queues: every element moved once, in order";
    Set<String> unclaimed = new HashSet<>(moved);
    for (Pop move : moves) {
      if (move.element().isPresent() && !unclaimed.remove(move.element().get())) {
        return CheckResult.failed(name, "not in the destination, or returned twice: " + move);
      }
    }
    return AppendCheck.check(name, pushesToMove.history());
  }

  @Override
  public void keep(Path directory) throws IOException {
    pushes.writeTo(directory.resolve("queues-pushes.jsonl"));
    pushesToMove.writeTo(directory.resolve("queues-moved.jsonl"));
    Files.write(directory.resolve("queues-pops.txt"), pops.stream().map(Pop::toString).toList());
  }

  private final class QueueClient implements Client {
    private final RedisSession session;
    private final List<QueueConsumer> consumers;
    private int steps;

    QueueClient(Endpoints endpoints, int number) {
      session = endpoints.redisSession(name(), number);
      consumers =
          IntStream.range(0, endpoints.redis().size())
              .mapToObj(node -> new QueueConsumer(endpoints, node, this::note))
              .toList();
    }

    private void note(Pop pop) {
      (pop.key().equals(MOVED) ? moves : pops).add(pop);
    }

    @Override
    public boolean step() {
      boolean quick = steps++ / PHASE_STEPS % 3 != 0;
      for (QueueConsumer consumer : consumers) {
        consumer.poll();
        if (quick || session.random().nextInt(10) == 0) {
          String key = anyQueue();
          consumer.begin(
              key,
              key.equals(MOVED)
                  ? "BLMOVE " + key + " " + DESTINATION + " LEFT RIGHT 0.2"
                  : "BLPOP " + key + " 0.2");
        }
        if (session.random().nextInt(20) == 0) {
          consumer.abandon(ABANDONED);
        }
      }
      String key = anyQueue();
      return (key.equals(MOVED) ? pushesToMove : pushes)
          .add(session, key, one -> session.ask(session.anyNode(), "RPUSH " + key + " " + one));
    }

    private String anyQueue() {
      return QUEUES.get(session.random().nextInt(QUEUES.size()));
    }

    @Override
    public void close() {
      consumers.forEach(QueueConsumer::close);
      session.close();
    }
  }
}
