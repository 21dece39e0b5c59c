package io.raftwood.bench.torture.workload;

import io.raftwood.bench.history.HistoryRecorder;
import io.raftwood.bench.history.OperationOutcome;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;

/**
 * The expiring objects of one client, created one after another. Each must expire atomically, not
 * early, and eventually, unless the client persists or deletes it; what it then creates under that
 * name must stay. No other client changes them, so the client knows which case applies. An expired
 * object is read again at any node, and must not reappear. In some hashes it is the fields that
 * expire, and one may have to outlive the others.
 */
final class ExpiringObjects {
  /** The elements that expire. */
  private static final Set<String> EXPIRING = Set.of("a", "b");

  private static final Set<String> WITH_LASTING = Set.of("a", "b", "lasting");

  /** Clocks may be 5 % too fast, and get nearer to the wall clock by 0.5 %. */
  private static final double EARLY = 0.9;

  private static final int NANOS = 1_000_000;

  private final RedisSession session;
  private final ObjectOperations calls;
  private final Queue<String> faults;
  private final int lifetimeMax;
  private Optional<Life> present = Optional.empty();
  private Optional<RedisObject> lastExpired = Optional.empty();
  private long lastEnd;

  /**
   * An object that is to expire.
   *
   * @param earliestEnd the time of the run before which it must not expire
   * @param expiry of each element: may have happened until it is known
   */
  private record Life(
      RedisObject object, long earliestEnd, Collection<HistoryRecorder.Invocation> expiry) {
    void end(OperationOutcome outcome) {
      expiry.forEach(element -> element.complete(outcome));
    }
  }

  /**
   * Objects of one client.
   *
   * @param lifetimeMax in milliseconds
   */
  ExpiringObjects(
      RedisSession session, ObjectOperations calls, Queue<String> faults, int lifetimeMax) {
    this.session = session;
    this.calls = calls;
    this.faults = faults;
    this.lifetimeMax = lifetimeMax;
  }

  /** The initial elements of {@code object}. */
  static Set<String> elements(RedisObject object) {
    return object.expires() == RedisObject.Expires.SOME_FIELDS ? WITH_LASTING : EXPIRING;
  }

  /** Reads the whole object, and returns those of its elements that are to expire. */
  private static Optional<List<String>> left(
      ObjectOperations reader, int node, RedisObject object) {
    return reader
        .look(node, object, elements(object))
        .map(found -> found.keySet().stream().filter(EXPIRING::contains).toList());
  }

  /** Whether it is time for {@link #make}. */
  boolean none() {
    return present.isEmpty();
  }

  /** Creates the next object, under a new name. */
  boolean make(int node, RedisObject object) {
    int millis = 1 + session.random().nextInt(lifetimeMax);
    long start = session.now();
    long earliestEnd = start + (long) (EARLY * millis * NANOS);
    Life life = new Life(object, earliestEnd, calls.expiry(object, EXPIRING));
    OperationOutcome made = calls.make(node, object, elements(object), EXPIRING, millis);
    if (made instanceof OperationOutcome.Failed) {
      life.end(made);
    }
    if (!made.equals(ObjectOperations.DONE)) {
      return false;
    }
    lastEnd = Math.max(lastEnd, session.now() + (long) millis * NANOS);
    present = Optional.of(life);
    return true;
  }

  /** Reads the current object, and sometimes cancels its expiry. */
  boolean goOn(int node) {
    Life life = present.orElseThrow();
    int choice = session.random().nextInt(100);
    if (choice < 20 && lastExpired.isPresent()) {
      return lookAgain(node, lastExpired.get());
    }
    if (choice < 94) {
      return look(node, life);
    }
    boolean outlives = life.object().expires() == RedisObject.Expires.SOME_FIELDS;
    return choice < 97 || outlives ? persist(node, life) : replace(node, life);
  }

  private boolean look(int node, Life life) {
    Optional<List<String>> found = left(calls, node, life.object());
    if (found.isPresent() && found.get().isEmpty()) {
      expired(life);
      lastExpired = Optional.of(life.object());
    } else if (found.isPresent() && found.get().size() < EXPIRING.size()) {
      faults.add(life.object().name() + " has expired in part, there is " + found.get());
    }
    return found.isPresent();
  }

  private boolean lookAgain(int node, RedisObject expired) {
    Optional<List<String>> found = left(calls, node, expired);
    if (found.isPresent() && !found.get().isEmpty()) {
      faults.add(expired.name() + " had expired and is back");
    }
    return found.isPresent();
  }

  private boolean persist(int node, Life life) {
    RedisObject object = life.object();
    Object reply = session.ask(node, object.persist(EXPIRING));
    return prevented(
        life,
        reply.equals(object.expiryReply(EXPIRING, false))
            ? new OperationOutcome.Absent()
            : ObjectOperations.expect(reply, object.expiryReply(EXPIRING, true)));
  }

  private boolean replace(int node, Life life) {
    OperationOutcome removed = calls.delete(node, life.object(), EXPIRING);
    return prevented(life, removed) && calls.add(node, life.object(), "a");
  }

  /**
   * Records the cancellation of an expiry.
   *
   * @param outcome absent if the object had already expired
   */
  private boolean prevented(Life life, OperationOutcome outcome) {
    if (outcome instanceof OperationOutcome.Failed) {
      return false;
    }
    if (outcome instanceof OperationOutcome.Absent) {
      expired(life);
    } else if (outcome.definite()) {
      life.end(new OperationOutcome.Failed());
    }
    present = Optional.empty();
    return outcome.definite();
  }

  private void expired(Life life) {
    if (session.now() < life.earliestEnd()) {
      faults.add(life.object().name() + " has expired too early");
    }
    life.end(ObjectOperations.DONE);
    present = Optional.empty();
  }

  /**
   * Whether the current object has expired, and the cancelled expiries would have passed. Called
   * after the client has stopped.
   */
  boolean isOver(ObjectOperations last) {
    return session.now() > lastEnd
        && present
            .map(life -> left(last, 0, life.object()).filter(List::isEmpty).isPresent())
            .orElse(true);
  }

  /** From now on an object that has not expired contradicts the history. */
  void end() {
    present.ifPresent(life -> life.end(ObjectOperations.DONE));
    present = Optional.empty();
  }
}
