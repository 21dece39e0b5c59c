package io.raftwood.membership.growth;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.growth.SeenRequest;
import io.raftwood.cluster.growth.SplitGuard;
import io.raftwood.cluster.machine.GuardMachine;
import io.raftwood.fixtures.SortedMapView;
import io.raftwood.level.Feature;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.Command;
import io.raftwood.raft.Query;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.slot.Crossings;
import io.raftwood.slot.CutCounts;
import io.raftwood.slot.SlotRange;
import io.raftwood.slot.SlotRule;
import io.raftwood.slot.SlotSpan;
import io.raftwood.storage.OverlayBatch;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** A node's counts on their way through the real state machine. */
class GuardClientTest implements GuardClient.Meta {
  private static final SlotRule RULE = SlotRule.HASH_TAGS;

  private final SortedMapView rows = new SortedMapView();
  private final GuardMachine machine = new GuardMachine();
  private final Crossings crossings = new Crossings(() -> RULE);
  private Duration now = Duration.ofDays(20_000).plusMinutes(59);

  private final GuardClient client = new GuardClient(crossings, this, () -> now.toNanos());
  private boolean available = true;
  private int writes;

  @Test
  void eachCutIsRememberedFor35DaysAfterItsLastRequest() {
    crossings.count("mset", span(0, 10, 30));
    client.tick();
    now = now.plusDays(35);
    crossings.count("mset", span(0, 20, 40));
    client.tick();
    assertThat(List.of(10, 11, 21, 40, 41))
        .map(this::brokenAt)
        .containsExactly("", "mset (1)", "mset (2)", "mset (1)", "");
    now = now.plusHours(1);
    assertThat(List.of(20, 21)).map(this::brokenAt).containsExactly("", "mset (2)");
    now = now.plusDays(35);
    write(GuardMachine.report(List.of())).join();
    assertThat(rows.rows()).isEmpty();
  }

  @Test
  void onlyANewCutIsReportedAtOnce() {
    for (int i = 0; i < 5; i++) {
      crossings.count("mset", span(0, 10, 30));
      client.tick();
    }
    assertThat(writes).isOne();
    now = now.plus(GuardClient.PERIOD);
    client.tick();
    assertThat(brokenAt(20)).isEqualTo("mset (5)");
    client.flush().join();
    assertThat(writes).isEqualTo(2);
  }

  @Test
  void countsWaitForALeader() {
    crossings.count("mset", span(0, 10, 30));

    available = false;
    assertThat(client.flush()).isCompletedExceptionally();
    available = true;
    client.tick();
    assertThat(brokenAt(20)).isEqualTo("mset (1)");
  }

  @Test
  void aCallThatStillWaitsOutlastsTheWindowAndAClearing() {
    Runnable ended = crossings.countWaiting("brpop", span(3, 10, 30));
    client.tick();
    now = now.plusDays(40);
    client.tick();
    assertThat(brokenAt(20)).isEqualTo("brpop (1) in database 3");
    client.clear(1 << 3).join();
    client.flush().join();
    client.flush().join();
    assertThat(brokenAt(20)).isEqualTo("brpop (1) in database 3");
    ended.run();
    crossings.count("mset", span(4, 10, 30));
    client.tick();
    client.clear(1 << 3).join();
    client.flush().join();
    assertThat(brokenAt(20)).isEqualTo("mset (1) in database 4");
  }

  @Test
  void itWarnsUntilItHasObservedAWholeWindow() {
    apply(context -> machine.raised(context, Feature.SPLIT_GUARD.level() - 1));
    now = now.plusDays(34);
    assertThat(guard().warning().orElseThrow()).contains("for 34 days");
    now = now.plusDays(1);
    assertThat(guard().warning()).isEmpty();
    client.clear(1).join();
    assertThat(guard().warning().orElseThrow()).contains("less than an hour");
  }

  @Test
  void tooManyKindsAreMergedAndStillForbidTheirCuts() {
    for (int i = 0; i < CutCounts.Kind.MAX; i++) {
      crossings.count("command" + i, span(2, i, i + 1));
    }
    client.tick();
    assertThat(rows.rows()).hasSizeLessThanOrEqualTo(CutCounts.Kind.MAX + 2);
    assertThat(brokenAt(CutCounts.Kind.MAX)).isEqualTo("other (1) in database 2");
  }

  private static SlotSpan span(int database, int lowest, int highest) {
    SlotSpan span = new SlotSpan();
    span.add(database, rule -> lowest);
    span.add(database, rule -> highest);
    return span;
  }

  private SplitGuard guard() {
    return client.read().join();
  }

  private String brokenAt(int cut) {
    return SeenRequest.describe(guard().brokenAt(SlotRange.ALL, cut, RULE, RULE::pinOf));
  }

  private void apply(Consumer<ApplyContext> entry) {
    OverlayBatch batch = new OverlayBatch(rows);
    entry.accept(new ApplyContext(batch, ++writes, now.toMillis(), FeatureLevel.NEWEST));
    rows.commit(batch);
  }

  @Override
  public CompletableFuture<Bytes> write(Command command) {
    if (!available) {
      return CompletableFuture.failedFuture(new GroupUnavailableException("no leader"));
    }
    apply(context -> machine.apply(context, command.payload()));
    return CompletableFuture.completedFuture(Bytes.EMPTY);
  }

  @Override
  public CompletableFuture<Bytes> read(Query query) {
    return CompletableFuture.completedFuture(
        machine.query(new QueryContext(rows, now.toMillis()), query.payload()));
  }
}
