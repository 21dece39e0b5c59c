package io.raftwood.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.raft.Bundle;
import io.raftwood.raft.Committed;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.raft.QueryResult;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.entry.BundleCodec;
import io.raftwood.raft.failure.OutcomeUnknownException;
import io.raftwood.raft.failure.OverloadedException;
import io.raftwood.raft.failure.RolledBackException;
import io.raftwood.raft.failure.SlotsMovedException;
import io.raftwood.slot.RoutingKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RoutedBundleTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final int FAMILY = 1;

  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final FakeNetwork network = new FakeNetwork();
  private final FakeGroup replica = new FakeGroup();
  private Optional<FakeGroup> here = Optional.of(replica);
  private final RequestRouter router =
      new RequestRouter(
          network,
          group -> here.map(one -> one),
          network,
          timer,
          Duration.ofMillis(60),
          PATIENCE,
          query -> true);
  private final Bundle bundle = router.bundle();

  @AfterEach
  void stop() {
    timer.shutdownNow();
  }

  @Test
  void commandsOfAGroupAreProposedAsOneAndAnsweredOneByOne() {
    replica.onPropose = attempt -> committed(Bytes.of(1), Bytes.of(2));
    List<CompletableFuture<Replicated<Bytes>>> replies = write(2);
    assertThat(replica.proposed).isEmpty();
    bundle.send();
    assertThat(replica.proposed).hasSize(1);
    assertThat(replica.proposed.get(0).family()).isEqualTo(Family.BUNDLE.id());
    assertThat(replies.get(0).join()).isEqualTo(new Replicated<>(Bytes.of(1), 7, false));
    assertThat(replies.get(1).join()).isEqualTo(new Replicated<>(Bytes.of(2), 7, false));
  }

  @Test
  void aLoneCommandTravelsAsItIs() {
    CompletableFuture<Replicated<Bytes>> reply = write(1).get(0);
    bundle.send();
    assertThat(replica.proposed.get(0).family()).isEqualTo(FAMILY);
    assertThat(reply.join().value()).isEqualTo(FakeGroup.RESULT);
  }

  @Test
  void oneMessageCarriesAGroupsCommandsToItsLeader() {
    here = Optional.empty();
    network.leader = Optional.of("node1");
    Bytes results = results(Bytes.of(5), Bytes.of(6), Bytes.of(7));
    network.replies(
        "node1",
        ForwardReply.encode(new ForwardReply.Result(results, 9, ReadConsistency.LINEARIZABLE)));
    List<CompletableFuture<Replicated<Bytes>>> replies = write(3);
    bundle.send();
    assertThat(replies.get(2).join()).isEqualTo(new Replicated<>(Bytes.of(7), 9, false));
    assertThat(network.asked).containsExactly("node1");
  }

  @Test
  void theNextCommandsLeaveWhenTheFirstAreAnswered() {
    CompletableFuture<Committed> first = new CompletableFuture<>();
    replica.onPropose = attempt -> attempt == 1 ? first : committed(Bytes.of(3));
    List<CompletableFuture<Replicated<Bytes>>> replies = write(BundleCodec.COMMANDS_MAX + 1);
    bundle.send();
    assertThat(replica.proposed).hasSize(1);
    first.completeExceptionally(new OutcomeUnknownException("in flight"));
    assertThat(replica.proposed).hasSize(2);
    assertThat(failure(replies.get(0))).isInstanceOf(OutcomeUnknownException.class);
    assertThat(failure(replies.get(511))).isInstanceOf(OutcomeUnknownException.class);
    assertThat(replies.get(512).join().appliedIndex()).isEqualTo(7);
  }

  @Test
  void tooManyCommandsCannotBeOne() {
    write(BundleCodec.COMMANDS_MAX + 1);
    assertThat(bundle.split()).contains("more than 512 commands");
  }

  @Test
  void aRollbackFailsTheOtherCommands() {
    replica.onPropose = attempt -> committed(BundleCodec.rolledBack(2, 1, Bytes.of(9)));
    List<CompletableFuture<Replicated<Bytes>>> replies = write(2);
    assertThat(bundle.split()).isEmpty();
    bundle.send();
    assertThat(BundleCodec.isAtomic(replica.proposed.get(0))).isTrue();
    assertThat(bundle.isRolledBack()).isTrue();
    assertThat(failure(replies.get(0))).isInstanceOf(RolledBackException.class);
    assertThat(replies.get(1).join().value()).isEqualTo(Bytes.of(9));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void commandsInDoubtAreSentAgainOnlyIfEachHasAKey(boolean each) {
    replica.onPropose =
        attempt ->
            attempt == 1
                ? CompletableFuture.failedFuture(new OutcomeUnknownException("in flight"))
                : committed(Bytes.of(1), Bytes.of(2));
    router.write(0, FAMILY, Bytes.EMPTY, options().withKey(Optional.of(Bytes.of(1))));
    RequestOptions second = each ? options().withKey(Optional.of(Bytes.of(2))) : options();
    CompletableFuture<Replicated<Bytes>> reply = router.write(0, FAMILY, Bytes.EMPTY, second);
    bundle.send();
    assertThat(reply.handle((done, failure) -> failure == null).join()).isEqualTo(each);
    assertThat(replica.proposed).hasSize(each ? 2 : 1);
  }

  @Test
  void anAnswerOfAnotherShapeLeavesTheOutcomeUnknown() {
    List<CompletableFuture<Replicated<Bytes>>> replies = write(2);
    bundle.send();
    assertThat(failure(replies.get(0))).isInstanceOf(OutcomeUnknownException.class);
  }

  @Test
  void queriesWhoseAnswersAreTooLongForOneMessageAreRefused() {
    replica.onQuery =
        consistency ->
            CompletableFuture.completedFuture(
                new QueryResult(results(Bytes.of(1)), 7, consistency));
    Query query = new Query(FAMILY, Bytes.utf8("query"));
    CompletableFuture<Replicated<Bytes>> first = router.read(0, query, options());
    CompletableFuture<Replicated<Bytes>> second = router.read(0, query, options());
    assertThat(replica.queries).isEmpty();
    bundle.send();
    assertThat(replica.queries).hasSize(1);
    assertThat(first.join().value()).isEqualTo(Bytes.of(1));
    assertThat(failure(second)).isInstanceOf(OverloadedException.class);
  }

  @Test
  void whatBelongsToSeveralGroupsOrIsTooLongCannotBeOne() {
    write(2);
    assertThat(bundle.split()).isEmpty();
    router.write(0, FAMILY, Bytes.wrap(new byte[256 * 1024]), options());
    assertThat(bundle.split()).contains("more than 262144 bytes of keys and values");
    network.group = Optional.of("data-1");
    write(1);
    assertThat(bundle.split()).contains("the commands belong to 2 groups");
  }

  @Test
  void nothingOvertakesACommandWhoseKeysASplitHasParted() {
    CompletableFuture<Replicated<Bytes>> before = write(1).get(0);
    RoutingKey parted =
        rule -> {
          throw new SlotsMovedException("data-0");
        };
    router.write(parted, FAMILY, Bytes.EMPTY, options());
    CompletableFuture<Replicated<Bytes>> after = write(1).get(0);
    bundle.send();
    assertThat(before.join().value()).isEqualTo(FakeGroup.RESULT);
    assertThat(failure(after)).isInstanceOf(SlotsMovedException.class);
  }

  private List<CompletableFuture<Replicated<Bytes>>> write(int commands) {
    List<CompletableFuture<Replicated<Bytes>>> replies = new ArrayList<>();
    for (int i = 0; i < commands; i++) {
      replies.add(router.write(0, FAMILY, Bytes.of(i & 0xff), options()));
    }
    return replies;
  }

  private RequestOptions options() {
    return new RequestOptions(
        ReadConsistency.LEASE,
        false,
        Deadline.after(PATIENCE),
        Optional.empty(),
        Runnable::run,
        Optional.of(bundle));
  }

  private static CompletableFuture<Committed> committed(Bytes... results) {
    Bytes result = results.length == 1 ? results[0] : results(results);
    return CompletableFuture.completedFuture(new Committed(result, 7));
  }

  /** As the kernel answers a bundle. */
  private static Bytes results(Bytes... results) {
    ByteWriter writer = new ByteWriter().u8(1).varint(results.length);
    List.of(results).forEach(writer::sized);
    return writer.toBytes();
  }

  private static Throwable failure(CompletableFuture<?> future) {
    return catchThrowableOfType(CompletionException.class, future::join).getCause();
  }
}
