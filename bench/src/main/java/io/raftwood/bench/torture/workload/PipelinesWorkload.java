package io.raftwood.bench.torture.workload;

import io.raftwood.bench.torture.check.CheckResult;
import io.raftwood.bench.torture.check.Findings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * The order of pipelined reads across groups. One client sets a chain of keys over all slots, each
 * after the last is acknowledged. The others read around its end, backwards, in one pipeline: once
 * a read has found its key, all later reads must find theirs.
 */
final class PipelinesWorkload implements Workload {
  /** How many keys beyond the last acknowledged one a pipeline begins. */
  private static final int AHEAD = 12;

  /** Written without a pause, so that several fall between two reads of a pipeline. */
  private static final int BURST = 4;

  /** A node serves these in different ways. Each replies 1 for a key of the chain. */
  private static final List<String> READS = List.of("GET ", "EXISTS ", "STRLEN ");

  private final AtomicInteger acknowledged = new AtomicInteger();
  private final Findings pipelines = new Findings("pipelines: reads in order", "pipelines");

  @Override
  public String name() {
    return Workloads.PIPELINES;
  }

  @Override
  public void prepare(Endpoints endpoints) throws IOException {
    try (RedisSession session = endpoints.redisSession(name(), 98)) {
      FinalReads.require("the first keys", () -> extend(session));
    }
  }

  @Override
  public Client client(Endpoints endpoints, int number) {
    RedisSession session = endpoints.redisSession(name(), number);
    return new Client() {
      @Override
      public boolean step() {
        return number == 0 ? extend(session) : read(session, session.anyNode());
      }

      @Override
      public void close() {
        session.close();
      }
    };
  }

  private static String key(int link) {
    return "link:"
        + UUID.nameUUIDFromBytes(Integer.toString(link).getBytes(StandardCharsets.US_ASCII));
  }

  /** A write of unknown outcome is repeated, and changes nothing if it takes effect later. */
  private boolean extend(RedisSession session) {
    int node = session.anyNode();
    for (int i = 0; i < BURST; i++) {
      if (!session.ask(node, "SET " + key(acknowledged.get() + 1) + " 1").equals("OK")) {
        return false;
      }
      acknowledged.incrementAndGet();
    }
    return true;
  }

  private boolean read(RedisSession session, int node) {
    int newest = acknowledged.get() + AHEAD;
    int kinds = 1 + session.random().nextInt(READS.size());
    List<String> calls =
        IntStream.rangeClosed(0, AHEAD)
            .mapToObj(i -> READS.get(session.random().nextInt(kinds)) + key(newest - i))
            .toList();
    List<Object> replies = session.askAll(node, calls);
    if (replies.stream().allMatch(RedisConnection.Refusal.class::isInstance)) {
      return false;
    }
    pipelines.add(
        violation(replies)
            .map(what ->
                "n%d, from key %d down: %s: %s".formatted(node + 1, newest, what, replies)));
    return true;
  }

  /** What is wrong with the replies to a pipeline whose last key was acknowledged before it. */
  static Optional<String> violation(List<Object> replies) {
    boolean found = false;
    for (int i = 0; i < replies.size(); i++) {
      Object reply = replies.get(i);
      boolean present = reply.toString().equals("1");
      boolean absent = !present && !(reply instanceof RedisConnection.Refusal);
      if (absent && found) {
        return Optional.of("read " + (i + 1) + " took effect before an earlier one");
      }
      if (absent && i == replies.size() - 1) {
        return Optional.of("an acknowledged key is missing");
      }
      found |= present;
    }
    return Optional.empty();
  }

  @Override
  public void finish(Endpoints endpoints) throws IOException {
    try (RedisSession session = endpoints.redisSession(name(), 99)) {
      for (int i = 0; i < endpoints.redis().size(); i++) {
        int node = i;
        FinalReads.require("the last keys", () -> read(session, node));
      }
    }
  }

  @Override
  public List<CheckResult> check() {
    return List.of(pipelines.result());
  }

  @Override
  public void keep(Path directory) throws IOException {
    Files.write(directory.resolve("pipelines-wrong.txt"), pipelines.violations());
  }
}
