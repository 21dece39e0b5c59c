package io.raftwood.it.faults;

import static io.raftwood.it.faults.TwoSites.FIRST;
import static io.raftwood.it.faults.TwoSites.LIMIT;
import static io.raftwood.it.faults.TwoSites.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bench.client.HustdbClient;
import io.raftwood.bench.process.ServerProcess;
import io.raftwood.bytes.Bytes;
import io.raftwood.it.Await;
import io.raftwood.it.RunningClients;
import io.raftwood.it.TestSettings;
import io.raftwood.it.applications.Application;
import io.raftwood.it.applications.JobQueue;
import io.raftwood.it.faults.OrderedWriter.Write;
import io.raftwood.raft.Deadline;
import io.raftwood.slot.Slot;
import io.raftwood.slot.SlotRange;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The procedures of "Losing a site", one after the other, beside a hustdb client and BullMQ. */
@Tag("release")
@Timeout(value = 40, unit = TimeUnit.MINUTES)
class StandbyIT {
  private static final Duration OUTAGE =
      Duration.ofSeconds(TestSettings.number("link-outage-seconds", 300));
  private static final Pattern MOMENT =
      Pattern.compile("(data-\\d+): has every write that was acknowledged before (\\S+)");
  private static final Duration SAMPLE = Duration.ofSeconds(15);
  private static final int JOB_DATABASE = 2;
  private static final int EXIT_REFUSED = 4;

  @TempDir Path directory;

  private TwoSites sites;
  private OrderedWriter writer;

  @Test
  void aSecondSiteCostsNothingAndTakesOver() throws Exception {
    Application.assumeInstalled();
    try (TwoSites started = new TwoSites(directory);
        RunningClients clients = new RunningClients(1)) {
      sites = started;
      sites.found();
      sites.run(FIRST, "user add " + TwoSites.USER + " --role read,write");
      sites.run(FIRST, "admin databases pin " + JOB_DATABASE + " --group data-1");
      writer = new OrderedWriter(sites.nodes, "order-");
      clients.add(0, _ -> writer.write(clients::stopped));
      try (JobQueue jobs = startJobs()) {
        serve("without standbys", SAMPLE, jobs);
        addStandbysOverASlowLink();
        serve("with standbys", SAMPLE, jobs);
        outlastBadLinks(jobs);
        changeLeadersWithoutTheStandbys();
        splitWithoutACopy();
        switchTo(SECOND, jobs);
        switchTo(FIRST, jobs);
        jobs.stopSubmitting();
        jobs.awaitAllDone();
        assertThat(OrderedWriter.missing(sites.nodes, 0, writer.acknowledged())).isEmpty();
      }
      try (JobQueue jobs = startJobs()) {
        takeOver();
        awaitProgress(jobs);
        failBack(jobs);
      }
      clients.stop(LIMIT);
    }
  }

  private JobQueue startJobs() throws IOException {
    String login =
        JSON.toJSONString(Map.of("username", TwoSites.USER, "password", TwoSites.PASSWORD));
    var jobs =
        new JobQueue(
            JobQueue.Library.BULLMQ, sites.sentinelPorts, directory, Map.of("CONNECTION", login));
    jobs.startWorkers(1);
    jobs.keepSubmitting(5);
    return jobs;
  }

  private void awaitProgress(JobQueue jobs) {
    int before = writer.acknowledged().size();
    Await.until(
        "more writes", LIMIT, () -> writer.acknowledged().size() > before + 10, sites.nodes::logs);
    jobs.awaitNewJobDone();
  }

  /** A standby that is still copying holds up no change of the placement. */
  private void addStandbysOverASlowLink() throws IOException {
    try (HustdbClient client = sites.nodes.client(0, LIMIT)) {
      for (int key = 0; key < 20; key++) {
        assertThat(OrderedWriter.put(client, "large-" + key, 1 << 20)).isTrue();
      }
    }
    sites.relays.throttle(500_000);
    sites.startStandbys(SECOND);
    Await.until(
        "a standby reports a replica",
        LIMIT,
        () -> replicas("n4").anyMatch(replica -> replica.getString("group").equals("data-0")),
        sites.nodes::logs);
    sites.run(FIRST, "admin nodes spread --wait");
    assertThat(sites.lags(0).getOrDefault("n4", Double.MAX_VALUE)).isGreaterThan(5);
    sites.relays.throttle(Long.MAX_VALUE);
    SECOND.forEach(sites.nodes::awaitReady);
    sites.awaitCaughtUp(SECOND);
  }

  /** A new leader finds its standbys when the link is back. */
  private void changeLeadersWithoutTheStandbys() throws Exception {
    sites.relays.isolate(SECOND.toArray(Integer[]::new));
    int before = writer.acknowledged().size();
    sites.nodes.stop(0);
    sites.launch(List.of(0), TwoSites.NODES);
    sites.nodes.awaitReady(0);
    sayPauses("in a restart with the link cut", before);
    sites.relays.heal();
    sites.awaitCaughtUp(SECOND);
  }

  /** The voters serve all the time, without an election. */
  private void outlastBadLinks(JobQueue jobs) throws IOException {
    Map<String, Long> terms = terms();
    sites.relays.isolate(SECOND.toArray(Integer[]::new));
    serve("with the link cut", OUTAGE, jobs);
    assertThat(sites.lags(0).get("n4")).isGreaterThanOrEqualTo(OUTAGE.toSeconds());
    assertThat(sites.lags(3).get("n4")).isGreaterThanOrEqualTo(OUTAGE.toSeconds());
    assertThat(sites.run(FIRST, "admin status"))
        .contains("ALARM standby:n4")
        .doesNotContain("ALARM down:");
    assertThat(sites.run(FIRST, "admin check")).contains("standby, unreachable");

    sites.relays.throttle(20_000);
    sites.relays.heal();
    serve("with a slow link", OUTAGE.dividedBy(3), jobs);
    assertThat(terms()).isEqualTo(terms);

    sites.relays.throttle(Long.MAX_VALUE);
    sites.awaitCaughtUp(SECOND);
    assertThat(sites.run(FIRST, "admin check")).doesNotContain("unknown");
  }

  private void serve(String phase, Duration time, JobQueue jobs) throws IOException {
    int before = writer.acknowledged().size();
    for (Deadline end = Deadline.after(time); !end.passed(); ) {
      awaitProgress(jobs);
    }
    // The writer moves to the next node after any failure.
    assertThat(writer.acknowledged().stream().skip(before).map(Write::node).distinct()).hasSize(1);
    sayPauses(phase + ", lags " + sites.lags(0), before);
  }

  /** Prints the times between the writes from number {@code first} on. */
  private void sayPauses(String phase, int first) {
    List<Write> writes = writer.acknowledged();
    List<Long> millis =
        IntStream.range(Math.max(1, first), writes.size())
            .mapToObj(i -> Duration.between(writes.get(i - 1).at(), writes.get(i).at()).toMillis())
            .sorted()
            .toList();
    TestSettings.say(
        "standby",
        "%s: a write every %d ms, at most %d"
            .formatted(phase, millis.get(millis.size() / 2), millis.getLast()));
  }

  private Map<String, Long> terms() throws IOException {
    return replicas("n1")
        .collect(
            Collectors.toMap(
                replica -> replica.getString("group"), replica -> replica.getLong("term")));
  }

  private Stream<JSONObject> replicas(String node) throws IOException {
    return status(0).getList("replicas", JSONObject.class).stream()
        .filter(replica -> replica.getString("node").equals(node));
  }

  private JSONObject status(int node) throws IOException {
    return JSON.parseObject(sites.get(node, "/admin/status"));
  }

  private void splitWithoutACopy() {
    sites.run(FIRST, "admin grow --groups 3 --force --wait");
    sites.awaitCaughtUp(SECOND);
    for (int node : SECOND) {
      assertThat(sites.nodes.node(node).logLines())
          .anyMatch(line -> line.endsWith("into data-2: installed"));
    }
  }

  private void switchTo(List<Integer> site, JobQueue jobs) throws IOException {
    for (int repetition = 0; repetition < 2; repetition++) {
      sites.run(site, "admin nodes switch " + sites.names(site) + " --wait");
    }
    assertVotersAre(site);
    awaitProgress(jobs);
    sites.awaitCaughtUp(TwoSites.other(site));
  }

  private void assertVotersAre(List<Integer> site) throws IOException {
    for (JSONObject group :
        JSON.parseArray(sites.get(site.getFirst(), "/admin/groups")).toList(JSONObject.class)) {
      assertThat(group.getJSONObject("actual").getList("voters", String.class))
          .as(group::toString)
          .containsExactlyInAnyOrder(sites.names(site).split(" "));
    }
  }

  private void takeOver() throws Exception {
    for (int node : FIRST) {
      sites.nodes.process(node).kill();
    }
    long began = System.nanoTime();
    for (int node : SECOND) {
      sites.nodes.stop(node);
    }
    List<Write> before = writer.acknowledged();
    List<ServerProcess> assistants = new ArrayList<>();
    for (int node : SECOND.subList(1, SECOND.size())) {
      assistants.add(sites.recover(node, "--assist", "--confirm", sites.name(node)));
    }
    Await.until(
        "the assistants wait",
        LIMIT,
        () ->
            SECOND.stream()
                .skip(1)
                .allMatch(
                    node -> sites.nodes.node(node).logTail().contains("waiting for the survivor")),
        sites.nodes::logs);
    assistants.add(sites.recover(SECOND.getFirst(), "--confirm", "lose " + sites.names(FIRST)));
    for (ServerProcess process : assistants) {
      assertThat(process.awaitExit(LIMIT)).as(sites.nodes::logs).isZero();
    }
    sites.launch(SECOND, TwoSites.NODES);
    SECOND.forEach(sites.nodes::awaitReady);
    TestSettings.say("standby", "takeover: " + Duration.ofNanos(System.nanoTime() - began));

    sites.run(SECOND, "admin nodes switch " + sites.names(SECOND) + " --wait");
    assertVotersAre(SECOND);
    for (int node : SECOND) {
      assertThat(
              sites
                  .get(node, "/metrics")
                  .lines()
                  .filter(line -> line.matches("raftwood_snapshot_received_bytes_total.*data-.*")))
          .isNotEmpty()
          .allMatch(line -> line.endsWith(" 0.0"));
    }
    assertPrefixes(before);
  }

  /** Each group has its writes up to some point, which is not before the printed moment. */
  private void assertPrefixes(List<Write> writes) throws IOException {
    Map<String, Instant> moments =
        MOMENT
            .matcher(String.join("\n", sites.nodes.node(SECOND.getFirst()).logLines()))
            .results()
            .collect(
                Collectors.toMap(found -> found.group(1), found -> Instant.parse(found.group(2))));
    assertThat(moments).hasSize(3);
    List<Write> missing = OrderedWriter.missing(sites.nodes, SECOND.getFirst(), writes);
    for (JSONObject group :
        status(SECOND.getFirst()).getJSONObject("cluster").getList("groups", JSONObject.class)) {
      SlotRange slots = new SlotRange(group.getIntValue("firstSlot"), group.getIntValue("endSlot"));
      List<Write> lost =
          writes.stream()
              .filter(write -> slots.contains(Slot.of(Bytes.utf8(write.key()))))
              .dropWhile(write -> !missing.contains(write))
              .toList();
      assertThat(lost).allMatch(missing::contains);
      assertThat(lost)
          .allMatch(write -> !write.at().isBefore(moments.get(group.getString("name"))));
    }
    TestSettings.say(
        "standby",
        "%d of %d writes lost, the last of which was at %s; %s"
            .formatted(missing.size(), writes.size(), writes.getLast().at(), moments));
  }

  private void failBack(JobQueue jobs) throws Exception {
    int before = writer.acknowledged().size();
    // The old site lists only itself, and is fenced although it reaches the new one only once.
    for (int start = 0; start < 2; start++) {
      sites.launch(FIRST, FIRST.size());
      for (int node : FIRST) {
        assertThat(sites.nodes.process(node).awaitExit(LIMIT))
            .as(sites.nodes::logs)
            .isEqualTo(EXIT_REFUSED);
        assertThat(sites.nodes.node(node).logLines().getLast()).contains("FENCED");
      }
      sites.relays.isolate(SECOND.toArray(Integer[]::new));
    }
    sites.relays.heal();
    assertThat(writer.acknowledged().stream().skip(before))
        .allMatch(write -> SECOND.contains(write.node()));

    for (int node : FIRST) {
      sites.nodes.wipe(node);
    }
    sites.addStandbys(FIRST);
    switchTo(FIRST, jobs);
    assertThat(sites.run(FIRST, "admin check")).doesNotContain("unknown");
    assertThat(
            OrderedWriter.missing(
                sites.nodes, 0, writer.acknowledged().stream().skip(before).toList()))
        .isEmpty();
  }
}
