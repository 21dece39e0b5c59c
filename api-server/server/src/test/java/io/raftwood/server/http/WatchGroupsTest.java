package io.raftwood.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.Bytes;
import io.raftwood.change.ChangeRing;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.RecordId;
import io.raftwood.peer.NodeAddress;
import io.raftwood.raft.Query;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.apply.ChangeSource;
import io.raftwood.slot.Slot;
import io.raftwood.slot.SlotRange;
import io.raftwood.watch.ChangeHosts;
import io.raftwood.watch.NodeChanges;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** {@code /watch} over two groups: one cursor, whatever group a change is from. */
class WatchGroupsTest {
  private static final int HALF = Slot.COUNT / 2;

  private final Map<String, FakeKvStore> stores =
      Map.of("data-0", new FakeKvStore(), "data-1", new FakeKvStore());

  /** Runs once, behind the next answer of the first group. */
  private final AtomicReference<Runnable> whenAsked = new AtomicReference<>(() -> {});

  private NodeChanges changes() {
    return changes(stores::get);
  }

  private NodeChanges changes(Function<String, ChangeSource> replicas) {
    NodeAddress address = new NodeAddress("127.0.0.1", 1);
    ClusterMap map =
        new ClusterMap(
            "c".repeat(32),
            1,
            List.of(new NodeRecord("n1", address, address, "a".repeat(32), 0, 1)),
            List.of(
                new GroupRecord("data-0", 0, HALF, List.of("n1"), List.of()),
                new GroupRecord("data-1", HALF, Slot.COUNT, List.of("n1"), List.of())));
    return new NodeChanges(
        ChangeHosts.asWanted("n1"),
        () -> Optional.of(map),
        group -> Optional.of(replicas.apply(group)),
        (node, kind, request, timeout) -> {
          throw new AssertionError("there is no other node");
        },
        1 << 20);
  }

  @Test
  void oneStreamHasTheStateAndTheChangesOfAllGroups() throws IOException {
    for (int at = 0; at < 200; at++) {
      put("key" + at);
    }
    Map<String, Long> seen = new HashMap<>();
    try (NodeChanges changes = changes();
        TestServer server =
            new TestServer(TestServer.settings(), usual -> in(usual, new TwoGroups(), changes))) {
      String cursor = "start";
      boolean synced = false;
      while (!synced) {
        // Each connection breaks after a few lines, in the midst of the state.
        try (WatchClient client = new WatchClient(server, "/watch?from=" + cursor)) {
          for (int line = 0; line < 30 && !synced; line++) {
            JSONObject next = client.next();
            synced = next.getString("op").equals("synced");
            cursor = next.getString("cursor");
            take(next, seen);
          }
        }
        put("key" + seen.size() / 2);
      }
      try (WatchClient client = new WatchClient(server, "/watch?from=" + cursor)) {
        put("last");
        while (!seen.containsKey("bGFzdA==")) {
          take(client.next(), seen);
        }
      }
    }
    assertThat(seen).hasSize(201);
  }

  @Test
  void everyCursorKnowsAllGroups() throws IOException {
    put(nameIn("data-1", "old"));
    try (NodeChanges changes = changes();
        TestServer server =
            new TestServer(TestServer.settings(), usual -> in(usual, new TwoGroups(), changes))) {
      String early = nameIn("data-0", "early");
      whenAsked.set(() -> put(early));
      String cursor;
      try (WatchClient client = new WatchClient(server, "/watch")) {
        JSONObject first = client.next();
        assertThat(first.getString("key")).isEqualTo(base64(early));
        cursor = first.getString("cursor");
      }
      String late = nameIn("data-1", "late");
      put(late);
      try (WatchClient client = new WatchClient(server, "/watch?from=" + cursor)) {
        assertThat(client.next().getString("key")).isEqualTo(base64(late));
      }
    }
  }

  @Test
  void noChangeOfAnotherGroupComesIntoATransaction() throws IOException {
    try (NodeChanges changes = changes();
        TestServer server =
            new TestServer(TestServer.settings(), usual -> in(usual, new TwoGroups(), changes))) {
      String cursor;
      try (WatchClient client = new WatchClient(server, "/watch")) {
        cursor = client.next().getString("cursor");
      }
      stores.forEach((group, store) -> {
        RecordId id = RecordId.key(Bytes.utf8(nameIn(group, "key")));
        store.transact(
            Collections.nCopies(20, new KvCommand.Put(id, Bytes.wrap(new byte[5000]), 0, 0)));
      });
      for (int connection = 0; connection < 4; connection++) {
        try (WatchClient client = new WatchClient(server, "/watch?from=" + cursor)) {
          for (int line = 1; line <= 10; line++) {
            JSONObject next = client.next();
            int version = connection % 2 * 10 + line;
            assertThat(next.getIntValue("ver")).isEqualTo(version);
            assertThat(next.getBooleanValue("more")).isEqualTo(version < 20);
            cursor = next.getString("cursor");
          }
        }
      }
    }
  }

  /** What was acknowledged before the request is in the state, whichever node is asked. */
  @Test
  void aReplicaThatIsBehindHasTheStateWait() throws IOException {
    String key = nameIn("data-0", "key");
    FakeKvStore behind = new FakeKvStore();
    put(stores.get("data-0"), key);
    put(behind, key);
    put(stores.get("data-0"), key);
    AtomicInteger asked = new AtomicInteger();
    ChangeSource replica =
        new ChangeSource() {
          @Override
          public ChangeRing changes() {
            return behind.changes();
          }

          @Override
          public CompletableFuture<Moment> queryMoment(Query query) {
            asked.incrementAndGet();
            return behind.queryMoment(query);
          }
        };
    try (NodeChanges changes =
            changes(group -> group.equals("data-0") ? replica : stores.get(group));
        TestServer server =
            new TestServer(TestServer.settings(), usual -> in(usual, new TwoGroups(), changes));
        WatchClient client = new WatchClient(server, "/watch?from=start")) {
      TestServer.await("it looks again", () -> asked.get() > 10);
      put(behind, key);
      Map<String, Long> seen = new HashMap<>();
      for (JSONObject line = client.next();
          !line.getString("op").equals("synced");
          line = client.next()) {
        take(line, seen);
      }
      assertThat(seen).containsExactly(Map.entry(base64(key), 2L));
    }
  }

  private static String nameIn(String group, String beginning) {
    return IntStream.range(0, 1000)
        .mapToObj(number -> beginning + number)
        .filter(name -> group(Bytes.utf8(name)).equals(group))
        .findFirst()
        .orElseThrow();
  }

  private static String base64(String name) {
    return Base64.getEncoder().encodeToString(name.getBytes(StandardCharsets.UTF_8));
  }

  /** Nothing comes twice. */
  private static void take(JSONObject line, Map<String, Long> seen) {
    if (line.getString("op").equals("put")) {
      Long before = seen.put(line.getString("key"), line.getLong("ver"));
      assertThat(line.getLong("ver")).isGreaterThan(before == null ? 0 : before);
    }
  }

  private void put(String key) {
    put(stores.get(group(Bytes.utf8(key))), key);
  }

  private static void put(FakeKvStore store, String key) {
    Bytes name = Bytes.utf8(key);
    store.execute(new KvCommand.Put(RecordId.key(name), name, 0, 0), TestServer.direct()).join();
  }

  private static String group(Bytes name) {
    return Slot.of(name) < HALF ? "data-0" : "data-1";
  }

  static Stores in(Stores usual, KvGroups groups, NodeChanges changes) {
    DatabaseStores first = usual.databases().apply(0);
    return new Stores(
        _ -> new DatabaseStores(first.records(), first.compare(), groups, first.trees()),
        usual.cache(),
        usual.backups(),
        usual.bundles(),
        usual.transactions(),
        changes,
        usual.events(),
        new InMemoryRedis());
  }

  private final class TwoGroups implements KvGroups {
    @Override
    public List<Group> groups() {
      return List.of(
          new Group("data-0", new SlotRange(0, HALF), nodes()),
          new Group("data-1", new SlotRange(HALF, Slot.COUNT), nodes()));
    }

    @Override
    public List<String> nodes() {
      return List.of("n1");
    }

    @Override
    public CompletableFuture<Replicated<KvResult>> query(
        String group, KvQuery query, RequestOptions options) {
      return stores
          .get(group)
          .query(query, options)
          .whenComplete((response, failure) -> whenAsked.getAndSet(() -> {}).run());
    }

    @Override
    public CompletableFuture<Replicated<KvResult>> queryReplica(
        String node, String group, KvQuery query, RequestOptions options) {
      return query(group, query, options);
    }
  }
}
