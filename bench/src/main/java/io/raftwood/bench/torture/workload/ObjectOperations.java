package io.raftwood.bench.torture.workload;

import io.raftwood.bench.history.Action;
import io.raftwood.bench.history.HistoryRecorder;
import io.raftwood.bench.history.OperationOutcome;
import io.raftwood.bench.torture.workload.RedisConnection.Refusal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;

/**
 * Executes commands on objects, and records what they show of each element. Elements have no
 * versions, so they are recorded like tree entries. Not thread-safe.
 */
final class ObjectOperations {
  /** The element is there, or was there until it was removed. */
  static final OperationOutcome DONE = OperationOutcome.written(1);

  /** An outcome that no state of an element explains. */
  private static final OperationOutcome IMPOSSIBLE = OperationOutcome.written(-1);

  /** Equal to no reply. */
  private static final Object NOTHING = new Object();

  private static final int CLIENTS_MAX = 1000;

  private final RedisSession session;
  private final int number;
  private final HistoryRecorder recorder;
  private final Queue<String> faults;
  private long written;

  /**
   * The operations of one client.
   *
   * @param number unique among the clients
   * @param faults collects violations that concern whole objects
   */
  ObjectOperations(
      RedisSession session, int number, HistoryRecorder recorder, Queue<String> faults) {
    this.session = session;
    this.number = number;
    this.recorder = recorder;
    this.faults = faults;
  }

  /** Adds an element unless it exists. False if the outcome is unknown. */
  boolean add(int node, RedisObject object, String element) {
    String value = nextValue(object);
    HistoryRecorder.Invocation call = invoke(object, element, new Action.Insert(value));
    Object reply = session.ask(node, object.add(element, value));
    call.complete(count(reply, new OperationOutcome.Kept()));
    return !(reply instanceof Refusal);
  }

  /** Removes an element. */
  boolean remove(int node, RedisObject object, String element) {
    HistoryRecorder.Invocation call = invoke(object, element, removal());
    Object reply = session.ask(node, object.remove(element));
    call.complete(count(reply, new OperationOutcome.Absent()));
    return !(reply instanceof Refusal);
  }

  /** Asks for an element. */
  boolean find(int node, RedisObject object, String element) {
    HistoryRecorder.Invocation call = invoke(object, element, new Action.Get());
    Object reply = session.ask(node, object.find(element));
    boolean told = !(reply instanceof Refusal);
    call.complete(told ? read(object.found(reply)) : expect(reply, NOTHING));
    return told;
  }

  /** Gives an element another value, unless the object changes meanwhile. */
  boolean replace(int node, RedisObject object, String element) {
    List<Object> before = session.watch(node, object.name(), List.of(object.find(element)));
    if (before.isEmpty()) {
      return false;
    }
    Optional<String> old = object.found(before.get(0));
    String value = nextValue(object);
    HistoryRecorder.Invocation call = invoke(object, element, new Action.Swap(old, value));
    Object reply = session.transaction(node, List.of(object.put(element, value)));
    boolean gaveWay = reply.equals(List.of());
    long added = old.isPresent() ? 0 : 1;
    call.complete(gaveWay ? new OperationOutcome.Failed() : expect(reply, List.of(added)));
    return !(reply instanceof Refusal);
  }

  /** Reads a whole object, which has no other elements than {@code elements}. */
  Optional<Map<String, String>> look(int node, RedisObject object, Collection<String> elements) {
    Map<String, HistoryRecorder.Invocation> reads = invoke(object, elements, new Action.Get());
    Object reply = session.ask(node, object.all());
    if (!(reply instanceof List<?> all)) {
      reads.values().forEach(read -> read.complete(expect(reply, NOTHING)));
      return Optional.empty();
    }
    Map<String, String> found = elements(object, all, elements);
    reads.forEach((element, read) -> read.complete(read(Optional.ofNullable(found.get(element)))));
    return Optional.of(found);
  }

  /** Atomically reads and deletes an object, so that the reply shows what was deleted. */
  boolean clear(int node, RedisObject object, Collection<String> elements) {
    Map<String, HistoryRecorder.Invocation> removals = invoke(object, elements, removal());
    Object reply = session.transaction(node, List.of(object.all(), "DEL " + object.name()));
    boolean told = reply instanceof List<?> both && both.size() == 2 && both.get(0) instanceof List;
    if (!told) {
      removals.values().forEach(removal -> removal.complete(expect(reply, NOTHING)));
      return false;
    }
    List<?> both = (List<?>) reply;
    Map<String, String> found = elements(object, (List<?>) both.get(0), elements);
    if (!both.get(1).equals(found.isEmpty() ? 0L : 1L)) {
      faults.add("DEL " + object.name() + " answered " + both.get(1) + " with " + found);
    }
    removals.forEach((element, removal) ->
        removal.complete(found.containsKey(element) ? DONE : new OperationOutcome.Absent()));
    return true;
  }

  /** Removes an object that has exactly {@code elements}, or is gone. */
  OperationOutcome delete(int node, RedisObject object, Collection<String> elements) {
    Map<String, HistoryRecorder.Invocation> removals = invoke(object, elements, removal());
    Object reply = session.ask(node, "DEL " + object.name());
    OperationOutcome outcome = count(reply, new OperationOutcome.Absent());
    removals.values().forEach(removal -> removal.complete(outcome));
    return outcome;
  }

  /**
   * Creates an object under an unused name. It, or the fields {@code expiring}, expire after {@code
   * millis}.
   */
  OperationOutcome make(
      int node,
      RedisObject object,
      Collection<String> elements,
      Collection<String> expiring,
      int millis) {
    List<HistoryRecorder.Invocation> additions = new ArrayList<>();
    List<String> calls = new ArrayList<>();
    for (String element : elements) {
      String value = nextValue(object);
      additions.add(invoke(object, element, new Action.Insert(value)));
      calls.add(object.add(element, value));
    }
    List<Object> expected = new ArrayList<>(Collections.nCopies(calls.size(), 1L));
    calls.add(object.expire(expiring, millis));
    expected.add(object.expiryReply(expiring, true));
    Object reply = session.transaction(node, calls);
    OperationOutcome outcome = expect(reply, expected);
    additions.forEach(addition -> addition.complete(outcome));
    return outcome;
  }

  /** Records that the elements may expire at any time from now on. */
  Collection<HistoryRecorder.Invocation> expiry(RedisObject object, Collection<String> elements) {
    return invoke(object, elements, removal()).values();
  }

  /** The outcome of a reply that counts elements or objects, at most 1. */
  static OperationOutcome count(Object reply, OperationOutcome ifNone) {
    return reply.equals(0L) ? ifNone : expect(reply, 1L);
  }

  /** The outcome of a reply that should be {@code expected} or an error. */
  static OperationOutcome expect(Object reply, Object expected) {
    // Each name is used for one kind of object only.
    if (reply instanceof Refusal refusal && !refusal.text().startsWith("WRONGTYPE")) {
      return refusal.isUnknown() ? new OperationOutcome.Unknown() : new OperationOutcome.Failed();
    }
    return reply.equals(expected) ? DONE : IMPOSSIBLE;
  }

  private static OperationOutcome read(Optional<String> value) {
    return value
        .map(text -> OperationOutcome.read(1, text))
        .orElseGet(OperationOutcome.Absent::new);
  }

  private Map<String, String> elements(
      RedisObject object, List<?> reply, Collection<String> possible) {
    try {
      Map<String, String> found = object.elements(reply);
      found.keySet().stream()
          .filter(element -> !possible.contains(element))
          .forEach(element -> faults.add(object.name() + " has " + element + ", never added"));
      return found;
    } catch (IllegalArgumentException e) {
      faults.add(e.getMessage());
      return Map.of();
    }
  }

  private static Action removal() {
    return new Action.Remove(Optional.empty());
  }

  private Map<String, HistoryRecorder.Invocation> invoke(
      RedisObject object, Collection<String> elements, Action action) {
    Map<String, HistoryRecorder.Invocation> calls = new LinkedHashMap<>();
    elements.forEach(element -> calls.put(element, invoke(object, element, action)));
    return calls;
  }

  private HistoryRecorder.Invocation invoke(RedisObject object, String element, Action action) {
    return recorder.invoke(number, object.name() + "/" + element, action);
  }

  /** Values of different clients interleave, so that the order of scores changes all the time. */
  private String nextValue(RedisObject object) {
    written++;
    return object.value(written * CLIENTS_MAX + number);
  }
}
