package io.raftwood.bench.torture.workload;

import io.raftwood.bench.torture.check.AppendCheck;
import io.raftwood.bench.torture.check.CheckResult;
import io.raftwood.bench.torture.check.GroupCheck;
import io.raftwood.bench.torture.check.GroupCheck.Kind;
import io.raftwood.bench.torture.check.GroupCheck.Use;
import io.raftwood.bench.torture.workload.RedisConnection.Refusal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * The consumer group workload, on one stream. Consumers acknowledge most of what they read, and
 * claim what others have left pending or never received.
 */
public final class GroupsWorkload implements Workload {
  private static final String STREAM = "stream:jobs";
  private static final String GROUP = STREAM + " workers";
  private static final int ALL = 100_000;

  private final Appends adds = new Appends();
  private final Queue<Use> uses = new ConcurrentLinkedQueue<>();
  private List<String> stream = List.of();
  private Set<String> pending = Set.of();

  @Override
  public String name() {
    return Workloads.GROUPS;
  }

  @Override
  public void prepare(Endpoints endpoints) throws IOException {
    try (RedisSession session = endpoints.redisSession(name(), 98)) {
      FinalReads.require(
          "XGROUP CREATE",
          () ->
              !(session.ask(0, "XGROUP CREATE " + GROUP + " 0 MKSTREAM") instanceof Refusal refusal)
                  || refusal.text().startsWith("BUSYGROUP"));
    }
  }

  @Override
  public Client client(Endpoints endpoints, int number) {
    return new GroupClient(endpoints.redisSession(name(), number), number);
  }

  @Override
  public void finish(Endpoints endpoints) throws IOException {
    try (GroupClient last = new GroupClient(endpoints.redisSession(name(), 99), 99)) {
      FinalReads.require(
          "the rest of the stream",
          () -> last.read("COUNT 1000").filter(List::isEmpty).isPresent());
      for (int node = 0; node < endpoints.redis().size(); node++) {
        int asked = node;
        FinalReads.require(STREAM, () -> readAll(last.session, asked));
      }
    }
  }

  private boolean readAll(RedisSession session, int node) {
    long start = session.now();
    List<String> reads = List.of("XRANGE " + STREAM + " - +", "XPENDING " + GROUP + " - + " + ALL);
    if (!(session.transaction(node, reads) instanceof List<?> both)) {
      return false;
    }
    stream = ids(both.get(0));
    pending = Set.copyOf(ids(both.get(1)));
    List<String> values =
        ((List<?>) both.get(0)).stream().map(entry -> (String) part(part(entry, 1), 1)).toList();
    adds.found(session, STREAM, start, values);
    return true;
  }

  private static List<String> ids(Object entries) {
    return ((List<?>) entries).stream().map(entry -> (String) part(entry, 0)).toList();
  }

  private static Object part(Object reply, int index) {
    return ((List<?>) reply).get(index);
  }

  @Override
  public List<CheckResult> check() {
    return List.of(
        AppendCheck.check("groups: every entry stored once, in order", adds.history()),
        GroupCheck.check(
            "groups: new once, pending until acknowledged", stream, pending, List.copyOf(uses)));
  }

  @Override
  public void keep(Path directory) throws IOException {
    adds.writeTo(directory.resolve("groups-entries.jsonl"));
    Files.write(directory.resolve("groups-uses.txt"), uses.stream().map(Use::toString).toList());
  }

  private final class GroupClient implements Client {
    private final RedisSession session;
    private final String consumer;

    GroupClient(RedisSession session, int number) {
      this.session = session;
      this.consumer = "consumer-" + number;
    }

    @Override
    public boolean step() {
      int choice = session.random().nextInt(10);
      if (choice < 5) {
        return adds.add(session, STREAM, value -> ask("XADD " + STREAM + " * job " + value));
      }
      Optional<List<String>> taken = choice < 9 ? read("COUNT 3 BLOCK 50") : claim();
      if (taken.isPresent() && session.random().nextInt(4) > 0) {
        return taken.get().stream().allMatch(this::acknowledge);
      }
      return taken.isPresent();
    }

    /** The ids of new entries; empty if the call failed. */
    Optional<List<String>> read(String options) {
      long start = session.now();
      String call = "XREADGROUP GROUP workers %s %s STREAMS %s >";
      if (!(ask(call.formatted(consumer, options, STREAM)) instanceof List<?> streams)) {
        return Optional.empty();
      }
      List<String> ids = streams.isEmpty() ? List.of() : ids(part(streams.get(0), 1));
      note(Kind.READ, ids, start, session.now());
      return Optional.of(ids);
    }

    private Optional<List<String>> claim() {
      long start = session.now();
      if (!(ask("XAUTOCLAIM " + GROUP + " " + consumer + " 300 0 COUNT 10")
          instanceof List<?> reply)) {
        return Optional.empty();
      }
      List<String> ids = ids(reply.get(1));
      note(Kind.CLAIM, ids, start, session.now());
      return Optional.of(ids);
    }

    /** A reply of 0 is not noted: then another call must have acknowledged the entry. */
    private boolean acknowledge(String id) {
      long start = session.now();
      Object reply = ask("XACK " + GROUP + " " + id);
      if (reply.equals(1L)) {
        uses.add(new Use(Kind.ACK, id, start, session.now()));
      } else if (reply instanceof Refusal refusal && refusal.isUnknown()) {
        uses.add(new Use(Kind.ACK, id, start, Long.MAX_VALUE));
      }
      return reply instanceof Long;
    }

    private void note(Kind kind, List<String> ids, long start, long end) {
      ids.forEach(id -> uses.add(new Use(kind, id, start, end)));
    }

    private Object ask(String call) {
      return session.ask(session.anyNode(), call);
    }

    @Override
    public void close() {
      session.close();
    }
  }
}
