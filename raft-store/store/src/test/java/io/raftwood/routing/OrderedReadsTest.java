package io.raftwood.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.Bundle;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.entry.BundleCodec;
import io.raftwood.raft.entry.StampQuery;
import io.raftwood.raft.failure.OverloadedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three groups whose messages are served when the test says. Key n lies in group n % 3. */
class OrderedReadsTest {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final int KEYS = 4;

  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final FakeNetwork network = new FakeNetwork();
  private final RequestRouter router =
      new RequestRouter(
          network, group -> Optional.empty(), network, timer, PATIENCE, PATIENCE, query -> false);
  private final List<Runnable> messages = new ArrayList<>();

  /** The values at each revision. */
  private final List<Map<Bytes, Bytes>> states = new ArrayList<>(List.of(Map.of()));

  private final Map<Bytes, Integer> stamps = new HashMap<>();
  private boolean namesKeys = true;
  private String overloaded = "";

  @BeforeEach
  void holdMessages() {
    network.leader = Optional.of("node1");
    network.replies(
        "node1",
        request ->
            CompletableFuture.supplyAsync(
                () -> serve((ForwardRequest.Read) request), messages::add));
  }

  @AfterEach
  void stop() {
    timer.shutdownNow();
  }

  /** Keys have only two values, so that changes are often undone between two rounds. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void noReadIsOlderThanTheOneBeforeIt(boolean named) {
    namesKeys = named;
    Random random = new Random(1);
    for (int pipeline = 0; pipeline < 1000; pipeline++) {
      int[] keys = random.ints(1 + random.nextInt(12), 0, KEYS).toArray();
      int moment = revision();
      var replies = read(keys);
      while (!messages.isEmpty()) {
        for (int writes = random.nextInt(3); writes > 0; writes--) {
          int key = random.nextInt(KEYS);
          write(key, value(revision(), Bytes.of(key)).isEmpty() ? Bytes.of(1) : Bytes.EMPTY);
        }
        messages.remove(random.nextInt(messages.size())).run();
      }
      for (int i = 0; i < keys.length; i++) {
        while (!value(moment, Bytes.of(keys[i])).equals(replies.get(i).join().value())) {
          moment++;
          assertThat(moment).as("read %d of pipeline %d", i, pipeline).isLessThan(states.size());
        }
      }
    }
  }

  @Test
  void aKeyThatChangesBackBetweenTheRoundsIsNotTakenForUnchanged() {
    var replies = read(0, 1, 2);
    messages.remove(1).run();
    write(1, Bytes.of(1));
    write(0, Bytes.of(1));
    serveRound();
    messages.remove(1).run();
    write(2, Bytes.of(1));
    write(1, Bytes.EMPTY);
    serveAll();
    assertThat(replies)
        .extracting(reply -> reply.join().value())
        .containsExactly(Bytes.of(1), Bytes.EMPTY, Bytes.of(1));
  }

  @Test
  void aKeyThatExpiresBetweenTheRoundsIsNotTakenForUnchanged() {
    write(1, Bytes.of(1));
    var replies = read(0, 1, 2);
    serveRound();
    messages.remove(1).run();
    write(2, Bytes.of(1));
    write(1, Bytes.EMPTY);
    stamps.remove(Bytes.of(1));
    serveAll();
    assertThat(replies)
        .extracting(reply -> reply.join().value())
        .containsExactly(Bytes.EMPTY, Bytes.EMPTY, Bytes.of(1));
  }

  @Test
  void aLongPipelineTakesTwoRoundTripsWhileOtherKeysChange() {
    var replies = read(IntStream.range(0, BundleCodec.QUERIES_MAX).toArray());
    serveRound();
    IntStream.range(100, 110).forEach(key -> write(key, Bytes.of(1)));
    serveRound();
    assertThat(replies).allSatisfy(reply -> assertThat(reply).isCompleted());
    assertThat(network.requests).hasSize(6);
  }

  @Test
  void aPipelineOfOneGroupIsOneMessage() {
    var replies = read(new int[BundleCodec.QUERIES_MAX]);
    serveAll();
    assertThat(replies).allSatisfy(reply -> assertThat(reply).isCompleted());
    assertThat(network.requests).hasSize(1);
  }

  @Test
  void aGroupThatFailsIsAskedOnceAndFailsNoOther() {
    overloaded = "data-1";
    var replies = read(0, 1, 2, 1, 0);
    serveAll();
    assertThat(replies)
        .allMatch(CompletableFuture::isDone)
        .extracting(CompletableFuture::isCompletedExceptionally)
        .containsExactly(false, true, false, true, false);
    assertThat(network.requests).extracting(ForwardRequest::group).containsOnlyOnce(overloaded);
  }

  @Test
  void longResultsDoNotPileUp() {
    write(0, Bytes.wrap(new byte[2 << 20]));
    var replies = read(0, 1, 0, 1);
    serveAll();
    assertThat(replies.get(0)).isCompleted();
    assertThatThrownBy(replies.get(2)::join).hasCauseInstanceOf(OverloadedException.class);
  }

  private List<CompletableFuture<Replicated<Bytes>>> read(int... keys) {
    Bundle bundle = router.bundle();
    RequestOptions options =
        new RequestOptions(
            ReadConsistency.LEASE,
            false,
            Deadline.after(PATIENCE),
            Optional.empty(),
            Runnable::run);
    List<CompletableFuture<Replicated<Bytes>>> replies = new ArrayList<>();
    for (int key : keys) {
      bundle.orderNextQuery(() -> namesKeys ? List.of(Bytes.of(key)) : List.of());
      replies.add(
          bundle.add(() -> Optional.of("data-" + key % 3), new Query(1, Bytes.of(key)), options));
    }
    bundle.send();
    return replies;
  }

  private void serveRound() {
    for (int left = messages.size(); left > 0; left--) {
      messages.remove(0).run();
    }
  }

  private void serveAll() {
    while (!messages.isEmpty()) {
      serveRound();
    }
  }

  private Bytes serve(ForwardRequest.Read read) {
    return read.group().equals(overloaded)
        ? ForwardReply.encode(new OverloadedException("busy"))
        : ForwardReply.encode(
            new ForwardReply.Result(evaluate(read.query()), revision(), read.consistency()));
  }

  private Bytes evaluate(Query query) {
    if (query.family() == Family.BUNDLE.id()) {
      return BundleCodec.results(
          BundleCodec.queries(query.payload()).stream().map(this::evaluate).toList());
    }
    if (query.family() == Family.STAMP.id()) {
      return StampQuery.evaluate(query.payload(), revision(), key -> stamps.getOrDefault(key, 0));
    }
    return value(revision(), query.payload());
  }

  private void write(int key, Bytes value) {
    Map<Bytes, Bytes> next = new HashMap<>(states.get(revision()));
    next.put(Bytes.of(key), value);
    states.add(next);
    stamps.put(Bytes.of(key), revision());
  }

  private Bytes value(int revision, Bytes key) {
    return states.get(revision).getOrDefault(key, Bytes.EMPTY);
  }

  private int revision() {
    return states.size() - 1;
  }
}
