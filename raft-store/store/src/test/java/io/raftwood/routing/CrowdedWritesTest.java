package io.raftwood.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.cache.CacheResultCodec;
import io.raftwood.raft.Bundle;
import io.raftwood.raft.Command;
import io.raftwood.raft.Committed;
import io.raftwood.raft.CrowdedWrites;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.Query;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.entry.BundleCodec;
import io.raftwood.raft.failure.LevelTooLowException;
import io.raftwood.raft.failure.OverloadedException;
import io.raftwood.raft.failure.ReplicationException;
import io.raftwood.raft.transaction.Transaction;
import io.raftwood.raft.transaction.TransactionCodec;
import io.raftwood.raft.transaction.TransactionResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Writes that found their entry's budget used up are sent again; refused ones are not sent. */
class CrowdedWritesTest {
  private static final Duration PATIENCE = Duration.ofMinutes(10);
  private static final Bytes CROWDED = CacheResultCodec.CROWDED;
  private static final Bytes DONE = Bytes.of(1);

  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final FakeNetwork network = new FakeNetwork();
  private final FakeGroup replica = new FakeGroup();
  private final RequestRules rules =
      new RequestRules() {
        @Override
        public boolean isShort(Query query) {
          return true;
        }

        @Override
        public Optional<ReplicationException> refusal(Command command) {
          boolean isNew = command.payload().toUtf8().contains("new");
          return isNew ? Optional.of(new LevelTooLowException("new")) : Optional.empty();
        }

        @Override
        public boolean resends(Command command, Bytes result) {
          return result.equals(CROWDED);
        }
      };
  private final RequestRouter router =
      new RequestRouter(
          network, group -> Optional.of(replica), network, timer, PATIENCE, PATIENCE, rules);
  private final Bundle bundle = router.bundle();

  @AfterEach
  void stop() {
    timer.shutdownNow();
  }

  @Test
  void aTransaction() {
    TransactionResult done = new TransactionResult.Done(0, List.of(DONE));
    results(
        TransactionCodec.encode(new TransactionResult.Crowded()), TransactionCodec.encode(done));
    Transaction one =
        new Transaction(List.of(), List.of(new Transaction.Step(true, 1, DONE)), List.of());

    assertThat(
            router
                .execute(() -> Optional.of(FakeGroup.NAME), one, options(PATIENCE).alone())
                .join()
                .value())
        .isEqualTo(done);
  }

  @Test
  void theRestOfABatchGoesBeforeItsNextPart() {
    int part = BundleCodec.COMMANDS_MAX;
    List<Bytes> first = new ArrayList<>(Collections.nCopies(part - 1, DONE));
    first.add(CROWDED);
    results(BundleCodec.results(first), CROWDED, DONE, DONE);
    List<CompletableFuture<Replicated<Bytes>>> replies = write(part + 1);

    bundle.send();

    assertThat(replies).extracting(reply -> reply.join().value()).containsOnly(DONE);
    assertThat(replica.proposed.stream().skip(1).map(command -> command.payload().toUtf8()))
        .containsExactly("511", "511", "512");
  }

  @Test
  void anAtomicBatchOnlyAsAWhole() {
    results(
        BundleCodec.results(List.of(CROWDED, CROWDED)),
        BundleCodec.results(List.of(DONE, CROWDED)));
    List<CompletableFuture<Replicated<Bytes>>> replies = write(2);
    assertThat(bundle.split()).isEmpty();

    bundle.send();

    assertThat(replies).extracting(reply -> reply.join().value()).containsExactly(DONE, CROWDED);
  }

  /** Every part has the result of the crowded one, which another family could not decode. */
  @Test
  void anAtomicBatchThatIsStillCrowdedAtItsDeadlineIsOverloaded() {
    results(BundleCodec.results(List.of(CROWDED, CROWDED)));
    List<CompletableFuture<Replicated<Bytes>>> replies =
        IntStream.range(0, 2)
            .mapToObj(i -> router.write(0, 1, Bytes.of(i), options(Duration.ZERO)))
            .toList();
    assertThat(bundle.split()).isEmpty();

    bundle.send();

    assertThat(replica.proposed).hasSize(1);
    assertThat(replies)
        .extracting(CompletableFuture::exceptionNow)
        .hasOnlyElementsOfType(OverloadedException.class);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aWriteAboveTheLevelFailsTheOthersOnlyInAnAtomicBatch(boolean atomic) {
    results(DONE);
    CompletableFuture<Replicated<Bytes>> old = write(1).getFirst();
    CompletableFuture<Replicated<Bytes>> refused =
        router.write(0, 1, Bytes.utf8("new"), options(PATIENCE));
    if (atomic) {
      assertThat(bundle.split()).isEmpty();
    }

    bundle.send();

    assertThat(refused.exceptionNow()).isInstanceOf(LevelTooLowException.class);
    assertThat(old.state()).isEqualTo(atomic ? Future.State.FAILED : Future.State.SUCCESS);
  }

  @Test
  void notBeyondTheDeadline() {
    Replicated<Bytes> crowded = new Replicated<>(CROWDED, 7, false);

    assertThat(
            CrowdedWrites.resend(
                options(Duration.ZERO).alone(),
                CROWDED,
                () -> CompletableFuture.completedFuture(crowded)))
        .isCompletedWithValue(crowded);
  }

  private void results(Bytes... results) {
    replica.onPropose =
        attempt -> CompletableFuture.completedFuture(new Committed(results[attempt - 1], 7));
  }

  private List<CompletableFuture<Replicated<Bytes>>> write(int commands) {
    return IntStream.range(0, commands)
        .mapToObj(i -> router.write(0, 1, Bytes.utf8("" + i), options(PATIENCE)))
        .toList();
  }

  private RequestOptions options(Duration timeout) {
    return new RequestOptions(
        ReadConsistency.LEASE,
        false,
        Deadline.after(timeout),
        Optional.empty(),
        Runnable::run,
        Optional.of(bundle));
  }
}
