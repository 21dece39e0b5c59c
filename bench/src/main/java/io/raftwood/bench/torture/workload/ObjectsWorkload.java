package io.raftwood.bench.torture.workload;

import io.raftwood.bench.history.HistoryRecorder;
import io.raftwood.bench.torture.check.CheckResult;
import io.raftwood.bench.torture.timeline.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * The workload of Redis hashes, sets and sorted sets: some that all clients change and delete, some
 * that only grow, and some that expire. Each element must be linearizable, and every node must show
 * all of them at the end.
 */
public final class ObjectsWorkload implements Workload {
  private static final Set<String> SHARED = Set.of("a", "b", "c", "d");
  private static final List<RedisObject.Expires> EXPIRIES =
      List.of(
          RedisObject.Expires.KEY,
          RedisObject.Expires.KEY,
          RedisObject.Expires.ALL_FIELDS,
          RedisObject.Expires.SOME_FIELDS);
  private static final int LIFETIME_MAX = 2000;
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final HistoryRecorder recorder = new HistoryRecorder();
  private final Queue<String> faults = new ConcurrentLinkedQueue<>();
  private final Queue<ObjectsClient> clients = new ConcurrentLinkedQueue<>();

  /** Every object, with all elements that it can have. */
  private final Map<RedisObject, Set<String>> elements = new ConcurrentHashMap<>();

  private final int lifetimeMax;
  private final Duration patience;

  public ObjectsWorkload() {
    this(LIFETIME_MAX, PATIENCE);
  }

  /**
   * A workload with other times.
   *
   * @param lifetimeMax of expiring objects, in milliseconds
   * @param patience how late an object may expire once all faults are over
   */
  ObjectsWorkload(int lifetimeMax, Duration patience) {
    this.lifetimeMax = lifetimeMax;
    this.patience = patience;
    for (RedisObject.Kind kind : RedisObject.Kind.values()) {
      elements.put(shared(kind), SHARED);
      elements.put(growing(kind), ConcurrentHashMap.newKeySet());
    }
  }

  @Override
  public String name() {
    return Workloads.OBJECTS;
  }

  @Override
  public Client client(Endpoints endpoints, int number) {
    ObjectsClient client = new ObjectsClient(endpoints.redisSession(name(), number), number);
    clients.add(client);
    return client;
  }

  @Override
  public void finish(Endpoints endpoints) throws IOException {
    try (RedisSession session = endpoints.redisSession(name(), 99)) {
      ObjectOperations last = new ObjectOperations(session, 99, recorder, faults);
      Waits.until(
          patience, () -> clients.stream().allMatch(client -> client.expiring.isOver(last)));
      clients.forEach(client -> client.expiring.end());
      for (int node = 0; node < endpoints.redis().size(); node++) {
        int asked = node;
        for (RedisObject object : elements.keySet()) {
          FinalReads.require(
              object.all(), () -> last.look(asked, object, elements.get(object)).isPresent());
        }
      }
    }
  }

  @Override
  public List<CheckResult> check() {
    String name = "objects: complete, in order, none expires early or comes back";
    return List.of(
        Linearizability.check("objects: every element linearizable", recorder),
        faults.isEmpty()
            ? CheckResult.passed(name, elements.size() + " objects")
            : CheckResult.failed(name, faults.toString()));
  }

  @Override
  public void keep(Path directory) throws IOException {
    recorder.writeTo(directory.resolve("objects.jsonl"));
    Files.write(directory.resolve("objects.txt"), faults);
  }

  private static RedisObject shared(RedisObject.Kind kind) {
    return new RedisObject(kind, "shared:" + kind);
  }

  private static RedisObject growing(RedisObject.Kind kind) {
    return new RedisObject(kind, "growing:" + kind);
  }

  private final class ObjectsClient implements Client {
    private final RedisSession session;
    private final int number;
    private final ObjectOperations calls;
    private final ExpiringObjects expiring;
    private int made;

    ObjectsClient(RedisSession session, int number) {
      this.session = session;
      this.number = number;
      this.calls = new ObjectOperations(session, number, recorder, faults);
      this.expiring = new ExpiringObjects(session, calls, faults, lifetimeMax);
    }

    @Override
    public boolean step() {
      int node = session.anyNode();
      RedisObject.Kind[] kinds = RedisObject.Kind.values();
      RedisObject.Kind kind = kinds[session.random().nextInt(kinds.length)];
      int choice = session.random().nextInt(100);
      if (choice < 25) {
        return expiring.none() ? makeExpiring(node, kind) : expiring.goOn(node);
      }
      if (choice < 40) {
        return grow(node, growing(kind));
      }
      return change(node, shared(kind), choice);
    }

    @Override
    public void close() {
      session.close();
    }

    private boolean makeExpiring(int node, RedisObject.Kind kind) {
      RedisObject.Expires expires = EXPIRIES.get(session.random().nextInt(EXPIRIES.size()));
      RedisObject object =
          new RedisObject(
              expires == RedisObject.Expires.KEY ? kind : RedisObject.Kind.HASH,
              "expiring:" + nextName(),
              expires);
      elements.put(object, ExpiringObjects.elements(object));
      return expiring.make(node, object);
    }

    private boolean grow(int node, RedisObject object) {
      String element = nextName();
      elements.get(object).add(element);
      return calls.add(node, object, element);
    }

    private boolean change(int node, RedisObject object, int choice) {
      String element = Character.toString('a' + session.random().nextInt(SHARED.size()));
      if (choice < 55) {
        return calls.add(node, object, element);
      }
      if (choice < 65) {
        return calls.remove(node, object, element);
      }
      if (choice < 75) {
        return calls.replace(node, object, element);
      }
      if (choice < 87) {
        return calls.find(node, object, element);
      }
      return choice < 97
          ? calls.look(node, object, SHARED).isPresent()
          : calls.clear(node, object, SHARED);
    }

    private String nextName() {
      made++;
      return number + "-" + made;
    }
  }
}
