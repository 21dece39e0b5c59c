package io.raftwood.bench.torture.workload;

import io.raftwood.bench.history.Action;
import io.raftwood.bench.history.HistoryRecorder;
import io.raftwood.bench.history.OperationOutcome;
import io.raftwood.bench.torture.check.CheckResult;
import io.raftwood.bench.torture.workload.RedisConnection.Refusal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * The string operations of the Redis workload: shared registers, and pipelines that read their own
 * writes. Thread-safe.
 */
final class RedisStrings {
  /** The keys that all clients share. They always exist. */
  static final List<String> REGISTERS = List.of("register:0", "register:1", "register:2");

  private final HistoryRecorder recorder = new HistoryRecorder();
  private final AtomicLong lastValue = new AtomicLong();
  private final Map<Integer, String> pipelineKeys = new ConcurrentHashMap<>();
  private final AtomicLong pipelines = new AtomicLong();
  private final Queue<String> faults = new ConcurrentLinkedQueue<>();

  void prepare(RedisSession session, int client) throws IOException {
    for (String key : REGISTERS) {
      HistoryRecorder.Invocation call = recorder.invoke(client, key, new Action.Insert("0"));
      FinalReads.require(key, () -> session.ask(0, "SETNX " + key + " 0") instanceof Long);
      call.complete(ObjectOperations.DONE);
    }
  }

  /** Performs one operation; false if its reply was not definite. */
  boolean step(RedisSession session, int client, int node) {
    String key = anyRegister(session);
    return switch (session.random().nextInt(5)) {
      case 0 -> pipeline(session, client, node);
      case 1 -> send(session, node, List.of(set(client, key)));
      case 2 ->
          send(
              session,
              node,
              List.of(
                  set(client, key),
                  get(client, anyRegister(session)),
                  set(client, anyRegister(session))));
      default -> get(session, client, node, key);
    };
  }

  private static String anyRegister(RedisSession session) {
    return REGISTERS.get(session.random().nextInt(REGISTERS.size()));
  }

  /**
   * A call that is in the history; {@code complete} records its reply, and says if that is
   * definite.
   */
  private record Invoked(String call, Predicate<Object> complete) {}

  private static boolean send(RedisSession session, int node, List<Invoked> pipeline) {
    List<Object> replies = session.askAll(node, pipeline.stream().map(Invoked::call).toList());
    boolean told = true;
    for (int i = 0; i < pipeline.size(); i++) {
      // A broken connection has one reply for all.
      told &= pipeline.get(i).complete().test(replies.get(Math.min(i, replies.size() - 1)));
    }
    return told;
  }

  /**
   * {@code SET} returns neither a version nor the old value, so it is recorded as a removal and an
   * insertion. That allows nothing more, because no read is recorded as finding nothing.
   */
  private Invoked set(int client, String key) {
    String value = Long.toString(lastValue.incrementAndGet());
    List<HistoryRecorder.Invocation> halves =
        List.of(
            recorder.invoke(client, key, new Action.Remove(Optional.empty())),
            recorder.invoke(client, key, new Action.Insert(value)));
    return new Invoked(
        "SET " + key + " " + value,
        reply -> {
          OperationOutcome outcome = ObjectOperations.expect(reply, "OK");
          halves.forEach(half -> half.complete(outcome));
          return outcome.definite();
        });
  }

  /** Reads a register. Nil is recorded as a value that nobody wrote. */
  boolean get(RedisSession session, int client, int node, String key) {
    return send(session, node, List.of(get(client, key)));
  }

  private Invoked get(int client, String key) {
    HistoryRecorder.Invocation call = recorder.invoke(client, key, new Action.Get());
    return new Invoked(
        "GET " + key,
        reply -> {
          boolean told = !(reply instanceof Refusal);
          call.complete(
              told ? OperationOutcome.read(1, reply.toString()) : new OperationOutcome.Failed());
          return told;
        });
  }

  /** A pipeline on a key that no other client writes, so that every reply is predictable. */
  private boolean pipeline(RedisSession session, int client, int node) {
    long value = lastValue.incrementAndGet();
    String key = pipelineKeys.computeIfAbsent(client, any -> "pipeline:" + value);
    String get = "GET " + key;
    List<String> calls =
        List.of("SET " + key + " " + value, get, "INCR " + key, "APPEND " + key + " x", get);
    String last = (value + 1) + "x";
    List<Object> expected = List.of("OK", "" + value, value + 1, (long) last.length(), last);
    List<Object> replies = session.askAll(node, calls);
    List<Object> told = replies.stream().takeWhile(reply -> !isFailure(reply)).toList();
    if (!told.equals(expected.subList(0, told.size()))) {
      faults.add(calls + " answered " + replies);
    }
    if (told.size() < calls.size()) {
      // A write may still take effect, in the middle of the next pipeline.
      pipelineKeys.remove(client);
      return false;
    }
    pipelines.incrementAndGet();
    return true;
  }

  /** An {@code INCR} that finds no number is not a failure, but shows reordering. */
  private static boolean isFailure(Object reply) {
    return reply instanceof Refusal refusal && !refusal.text().contains("not an integer");
  }

  CheckResult checkRegisters() {
    return Linearizability.check("redis: strings linearizable", recorder);
  }

  CheckResult checkPipelines() {
    String name = "redis: pipelines read what they wrote";
    if (!faults.isEmpty()) {
      return CheckResult.failed(name, faults.size() + " did not, first " + faults.element());
    }
    return pipelines.get() == 0
        ? CheckResult.unknown(name, "UNKNOWN, no pipeline was answered")
        : CheckResult.passed(name, pipelines + " pipelines");
  }

  void keep(Path directory) throws IOException {
    recorder.writeTo(directory.resolve("redis-strings.jsonl"));
    Files.write(directory.resolve("redis-pipelines.txt"), faults);
  }
}
