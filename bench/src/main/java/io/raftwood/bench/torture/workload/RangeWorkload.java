package io.raftwood.bench.torture.workload;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bench.client.KvResponse;
import io.raftwood.bench.torture.check.CheckResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;

/**
 * The range workload. Each client alone writes the keys below its own prefix, while the others
 * write between them, so every range that it reads, page by page and at any node, must be exactly
 * what it left there.
 */
public final class RangeWorkload implements Workload {
  private static final int NAMES = 300;
  private static final int LIMIT_MAX = 40;
  private static final int SHOWN = 5;

  private final Queue<OwnedKeys> owned = new ConcurrentLinkedQueue<>();
  private final Queue<String> wrong = new ConcurrentLinkedQueue<>();
  private final AtomicInteger pages = new AtomicInteger();

  /** A range as it is asked for; the bounds are names without their prefix. */
  private record Asked(String from, String to, boolean reverse, int limit, String consistency) {
    static Asked all(int limit) {
      return new Asked("", "~", false, limit, "&consistency=linearizable");
    }

    static Asked any(Random random) {
      String one = "" + random.nextInt(NAMES);
      String other = "" + random.nextInt(NAMES);
      boolean ordered = one.compareTo(other) <= 0;
      return new Asked(
          random.nextInt(3) == 0 ? "" : ordered ? one : other,
          random.nextInt(3) == 0 ? "~" : ordered ? other : one,
          random.nextBoolean(),
          1 + random.nextInt(LIMIT_MAX),
          random.nextBoolean() ? "" : "&consistency=linearizable");
    }

    String target(String prefix) {
      return "/range?from=%s&to=%s&reverse=%s&limit=%d%s"
          .formatted(prefix + from, prefix + to, reverse, limit, consistency);
    }
  }

  @Override
  public String name() {
    return Workloads.RANGE;
  }

  @Override
  public void prepare(Endpoints endpoints) throws IOException {
    try (WorkloadClient session = endpoints.session(name(), 98)) {
      // A new cluster has its feature level a few seconds after its nodes are ready.
      FinalReads.require(
          "range", () -> RecordOperations.told(session.read(session.anyNode(), "/range?limit=1")));
    }
  }

  @Override
  public Client client(Endpoints endpoints, int number) {
    OwnedKeys names = new OwnedKeys("torture-range-" + number + "-");
    owned.add(names);
    return new RangeClient(endpoints.session(name(), number), number, names);
  }

  @Override
  public void finish(Endpoints endpoints) throws IOException {
    try (WorkloadClient session = endpoints.session(name(), 99)) {
      for (OwnedKeys names : owned) {
        for (int node = 0; node < endpoints.nodes().size(); node++) {
          int asked = node;
          FinalReads.require(
              "range of " + names.prefix(),
              () -> compare(session, () -> asked, names, Asked.all(LIMIT_MAX)));
        }
      }
    }
  }

  @Override
  public List<CheckResult> check() {
    String name = "range: pages as written";
    if (!wrong.isEmpty()) {
      return List.of(
          CheckResult.failed(
              name, wrong.size() + " differ: " + wrong.stream().limit(SHOWN).toList()));
    }
    return List.of(
        pages.get() == 0
            ? CheckResult.unknown(name, "no page was answered")
            : CheckResult.passed(name, pages + " pages"));
  }

  @Override
  public void keep(Path directory) throws IOException {
    Files.write(directory.resolve("range-wrong.txt"), wrong);
  }

  /**
   * Reads a range to its end, a page from each node that {@code nodes} names; false if one failed.
   */
  private boolean compare(WorkloadClient session, IntSupplier nodes, OwnedKeys names, Asked asked) {
    List<String> shown = new ArrayList<>();
    String target = asked.target(names.prefix());
    String cursor = "";
    while (cursor != null) {
      KvResponse response = session.read(nodes.getAsInt(), target + "&cursor=" + cursor);
      if (response.meaning() != KvResponse.Meaning.OK || response.stale()) {
        return false;
      }
      JSONObject page = JSON.parseObject(response.reply().orElseThrow().text());
      addTo(shown, page.getJSONArray("records"));
      cursor = page.getString("cursor");
      pages.incrementAndGet();
    }
    names
        .difference(shown, asked.from(), asked.to(), asked.reverse())
        .ifPresent(difference -> wrong.add(target + ": " + difference));
    return true;
  }

  private static void addTo(List<String> shown, JSONArray records) {
    for (int at = 0; at < records.size(); at++) {
      JSONObject record = records.getJSONObject(at);
      shown.add(decoded(record.getString("key")) + "=" + decoded(record.getString("val")));
    }
  }

  private static String decoded(String base64) {
    return new String(Base64.getDecoder().decode(base64), StandardCharsets.ISO_8859_1);
  }

  private final class RangeClient implements Client {
    private final WorkloadClient session;
    private final int number;
    private final OwnedKeys names;
    private int writes;

    RangeClient(WorkloadClient session, int number, OwnedKeys names) {
      this.session = session;
      this.number = number;
      this.names = names;
    }

    @Override
    public boolean step() {
      int choice = session.random().nextInt(100);
      if (choice < 30) {
        return compare(session, session::anyNode, names, Asked.any(session.random()));
      }
      String name = "" + session.random().nextInt(NAMES);
      writes++;
      return choice < 80 ? put(name, "v" + writes) : delete(name);
    }

    private boolean put(String name, String value) {
      boolean done = write("/put?key=" + names.prefix() + name, value);
      names.written(name, Optional.of(value), done);
      return done;
    }

    private boolean delete(String name) {
      boolean done = write("/del?key=" + names.prefix() + name, "");
      names.written(name, Optional.empty(), done);
      return done;
    }

    /** Retries a write until it is acknowledged, or the attempts are used up. */
    private boolean write(String target, String body) {
      Optional<String> id = Optional.of("range-" + number + "-" + writes);
      for (int attempt = 0; attempt < RecordOperations.TRIES; attempt++) {
        if (RecordOperations.told(session.write(session.anyNode(), target, body, id))) {
          return true;
        }
        Pace.afterFailure();
      }
      return false;
    }

    @Override
    public void close() {
      session.close();
    }
  }
}
