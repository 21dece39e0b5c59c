package io.raftwood.bench.torture.workload;

import com.alibaba.fastjson2.JSON;
import io.raftwood.bench.torture.check.AppendCheck;
import io.raftwood.bench.torture.check.CheckResult;
import io.raftwood.bench.torture.workload.RedisConnection.Refusal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Appends unique strings to the arrays of a few JSON documents, and adds unique items to Bloom
 * filters that grow by layers. Both are read at every node.
 */
public final class DocumentsWorkload implements Workload {
  private static final int KEYS = 6;
  private static final int ITEMS_ASKED = 50;

  private final Appends appends = new Appends();
  private final AtomicLong lastItem = new AtomicLong();

  /** For each filter, the items whose add was acknowledged. */
  private final List<Deque<String>> added =
      Stream.<Deque<String>>generate(ConcurrentLinkedDeque::new).limit(KEYS).toList();

  private final Queue<String> denied = new ConcurrentLinkedQueue<>();

  @Override
  public String name() {
    return Workloads.DOCUMENTS;
  }

  @Override
  public void prepare(Endpoints endpoints) throws IOException {
    try (RedisSession session = endpoints.redisSession(name(), 98)) {
      for (int key = 0; key < KEYS; key++) {
        String create = "JSON.SET " + document(key) + " $ '{\"log\":[]}' NX";
        FinalReads.require(create, () -> !(session.ask(0, create) instanceof Refusal));
      }
    }
  }

  private static String document(int key) {
    return key * 37 + ":document";
  }

  private static String filter(int key) {
    return key * 37 + ":filter";
  }

  @Override
  public Client client(Endpoints endpoints, int number) {
    RedisSession session = endpoints.redisSession(name(), number);
    return new Client() {
      @Override
      public boolean step() {
        int key = session.random().nextInt(KEYS);
        int node = session.anyNode();
        return switch (session.random().nextInt(10)) {
          case 0 -> read(session, node, key);
          case 1 -> find(session, node, key, added.get(key).stream().limit(ITEMS_ASKED).toList());
          case 2, 3, 4, 5 -> add(session, node, key);
          default ->
              appends.add(
                  session,
                  document(key),
                  element ->
                      session.ask(
                          node,
                          "JSON.ARRAPPEND %s $.log '\"%s\"'".formatted(document(key), element)));
        };
      }

      @Override
      public void close() {
        session.close();
      }
    };
  }

  private boolean add(RedisSession session, int node, int key) {
    String item = "item" + lastItem.incrementAndGet();
    return session.ask(node, "BF.ADD " + filter(key) + " " + item) instanceof Long
        && added.get(key).offerFirst(item);
  }

  private boolean read(RedisSession session, int node, int key) {
    long start = session.now();
    if (!(session.ask(node, "JSON.GET " + document(key) + " .log") instanceof String text)) {
      return false;
    }
    appends.found(session, document(key), start, JSON.parseArray(text, String.class));
    return true;
  }

  private boolean find(RedisSession session, int node, int key, List<String> items) {
    if (items.isEmpty()) {
      return true;
    }
    if (!(session.ask(node, "BF.MEXISTS " + filter(key) + " " + String.join(" ", items))
        instanceof List<?> replies)) {
      return false;
    }
    IntStream.range(0, items.size())
        .filter(at -> !replies.get(at).equals(1L))
        .forEach(at -> denied.add(filter(key) + " denies " + items.get(at)));
    return true;
  }

  @Override
  public void finish(Endpoints endpoints) throws IOException {
    try (RedisSession session = endpoints.redisSession(name(), 99)) {
      for (int number = 0; number < KEYS; number++) {
        int key = number;
        FinalReads.require(document(key), () -> read(session, session.anyNode(), key));
        List<String> items = List.copyOf(added.get(key));
        for (int from = 0; from < items.size(); from += ITEMS_ASKED) {
          List<String> some = items.subList(from, Math.min(items.size(), from + ITEMS_ASKED));
          FinalReads.require(filter(key), () -> find(session, session.anyNode(), key, some));
        }
      }
    }
  }

  @Override
  public List<CheckResult> check() {
    String name = "documents: no filter forgets an item";
    return List.of(
        AppendCheck.check("documents: every element once, in order", appends.history()),
        denied.isEmpty()
            ? CheckResult.passed(name, added.stream().mapToInt(Deque::size).sum() + " items")
            : CheckResult.failed(name, denied.size() + " denials, first " + denied.element()));
  }

  @Override
  public void keep(Path directory) throws IOException {
    appends.writeTo(directory.resolve("documents.jsonl"));
  }
}
