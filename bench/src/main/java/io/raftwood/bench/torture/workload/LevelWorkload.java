package io.raftwood.bench.torture.workload;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.client.KvResponse;
import io.raftwood.bench.torture.check.CheckResult;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The feature level workload: an operator raises the level under faults. Older records are migrated
 * into name order, while the clients of {@link RangeWorkload} write and list theirs.
 */
public final class LevelWorkload implements Workload {
  /** Enough for a migration of many steps, so that faults hit it halfway. */
  private static final int OLD_RECORDS = 30_000;

  private static final int BATCH = 250;
  private static final String OLD = "torture-old-";
  private static final int RAISE_AFTER_MILLIS_MIN = 3_000;
  private static final int RAISE_AFTER_MILLIS_MAX = 12_000;

  private final RangeWorkload ranges = new RangeWorkload();
  private final List<Long> counts = new ArrayList<>();
  private volatile boolean raisedUnderLoad;

  @Override
  public String name() {
    return Workloads.LEVEL;
  }

  @Override
  public void prepare(Endpoints endpoints) throws IOException {
    try (WorkloadClient session = endpoints.session(name(), 98)) {
      for (int first = 0; first < OLD_RECORDS; first += BATCH) {
        int from = first;
        FinalReads.require("/batch", () -> store(session, from));
      }
      FinalReads.require(
          "feature level 1",
          () -> ask(session, 0, "/admin/status").getIntValue("featureLevel") == 1);
    }
  }

  private static boolean store(WorkloadClient session, int first) {
    StringBuilder lines = new StringBuilder();
    for (int key = first; key < first + BATCH; key++) {
      lines
          .append("{\"call\":\"put\",\"key\":\"")
          .append(OLD)
          .append(key)
          .append("\",\"val\":\"old\"}\n");
    }
    KvResponse response =
        session.write(session.anyNode(), "/batch", lines.toString(), Optional.empty());
    String text = response.reply().map(HttpReply::text).orElse("");
    return text.lines().filter(line -> line.startsWith("{\"status\":200")).count() == BATCH;
  }

  @Override
  public Client client(Endpoints endpoints, int number) {
    return number == 0
        ? new Operator(endpoints.session(name(), number))
        : ranges.client(endpoints, number);
  }

  @Override
  public void finish(Endpoints endpoints) throws IOException {
    try (WorkloadClient session = endpoints.session(name(), 99)) {
      FinalReads.require("a raise of the level", () -> raisedUnderLoad || raise(session));
      for (int node = 0; node < session.size(); node++) {
        int asked = node;
        FinalReads.require("the end of the move", () -> hasMoved(session, asked));
        FinalReads.require("the old records", () -> counts.add(count(session, asked)));
      }
    }
    ranges.finish(endpoints);
  }

  private static boolean raise(WorkloadClient session) {
    return session.write(session.anyNode(), "/admin/level/raise", "", Optional.empty()).meaning()
        == KvResponse.Meaning.OK;
  }

  private static boolean hasMoved(WorkloadClient session, int node) throws IOException {
    JSONObject status = ask(session, node, "/admin/status");
    JSONObject moves = status.getJSONObject("moves");
    return status.getIntValue("featureLevel") == status.getIntValue("newestFeatureLevel")
        && (moves == null || moves.isEmpty());
  }

  private static long count(WorkloadClient session, int node) throws IOException {
    String target = "/range?count=true&consistency=linearizable&prefix=" + OLD + "&cursor=";
    long count = 0;
    String cursor = "";
    while (cursor != null) {
      JSONObject page = ask(session, node, target + cursor);
      count += page.getLongValue("count");
      cursor = page.getString("cursor");
    }
    return count;
  }

  private static JSONObject ask(WorkloadClient session, int node, String target)
      throws IOException {
    KvResponse response = session.read(node, target);
    if (response.meaning() != KvResponse.Meaning.OK) {
      throw new IOException(target + ": " + response.detail());
    }
    return JSON.parseObject(response.reply().orElseThrow().text());
  }

  @Override
  public List<CheckResult> check() {
    List<CheckResult> results = new ArrayList<>(ranges.check());
    String raised = "level: raised under load";
    results.add(
        raisedUnderLoad
            ? CheckResult.passed(raised, "from the first to the newest")
            : CheckResult.skipped(raised, "faults held it back, or the run was too short"));
    String moved = "level: all old records have moved";
    String detail = "the nodes count " + counts + " of " + OLD_RECORDS;
    boolean all = !counts.isEmpty() && counts.stream().allMatch(count -> count == OLD_RECORDS);
    results.add(all ? CheckResult.passed(moved, detail) : CheckResult.failed(moved, detail));
    return results;
  }

  @Override
  public void keep(Path directory) throws IOException {
    ranges.keep(directory);
  }

  /** Requests the new level from a moment that the seed chooses, until that is accepted. */
  private final class Operator implements Client {
    private final WorkloadClient session;
    private final long due;

    Operator(WorkloadClient session) {
      this.session = session;
      int millis = session.random().nextInt(RAISE_AFTER_MILLIS_MIN, RAISE_AFTER_MILLIS_MAX);
      this.due = session.now() + Duration.ofMillis(millis).toNanos();
    }

    @Override
    public boolean step() {
      if (!raisedUnderLoad && session.now() >= due) {
        raisedUnderLoad = raise(session);
      }
      return raisedUnderLoad;
    }

    @Override
    public void close() {
      session.close();
    }
  }
}
