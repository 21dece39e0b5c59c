package io.raftwood.raft.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.peer.PeerException;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.time.WallClocks.Reading;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WallClocksTest {
  private static final long T = 1_700_000_000_000L;
  private static final long DAY = 86_400_000;

  private final List<CompletableFuture<Bytes>> calls = new ArrayList<>();
  private long nanos;

  @Test
  void aMajorityThatAgreesWaitsForNobody() {
    CompletableFuture<Reading> reading = ask(3);
    reply(0, T);
    assertThat(reading).isNotDone();
    reply(2, T + 5);
    assertThat(reading).isCompletedWithValue(new Reading(T, T + 5, 0));
  }

  @Test
  void oneWrongClockIsOutvoted() {
    CompletableFuture<Reading> reading = ask(3);
    reply(0, T + DAY);
    reply(1, T);
    reply(2, T + 2);
    assertThat(reading.join().earliest()).isBetween(T, T + 2);
  }

  @Test
  void twoThatDisagreeGiveBothBoundsIfTheThirdIsSilent() {
    CompletableFuture<Reading> reading = ask(3);
    reply(0, T + DAY);
    reply(1, T);
    assertThat(reading.join()).isEqualTo(new Reading(T, T + DAY, 0));
  }

  @Test
  void earlyAnswersAreCountedOnToTheLast() {
    CompletableFuture<Reading> reading = ask(2);
    reply(0, T);
    nanos += 700_000_000;
    reply(1, T + 690);
    assertThat(reading).isCompletedWithValue(new Reading(T + 690, T + 700, 700));
  }

  @Test
  void aSingleVoterTrustsItself() {
    CompletableFuture<Reading> reading = ask(1);
    reply(0, T);
    assertThat(reading).isCompletedWithValue(new Reading(T, T, 0));
  }

  @Test
  void aMinorityTellsNothing() {
    CompletableFuture<Reading> reading = ask(3);
    reply(0, T);
    calls.get(1).completeExceptionally(new PeerException("down", false));
    calls.get(2).complete(Bytes.of(9));
    assertThatThrownBy(reading::join).hasCauseInstanceOf(GroupUnavailableException.class);
    assertThat(ask(0)).isCompletedExceptionally();
  }

  private CompletableFuture<Reading> ask(int voters) {
    List<PeerId> peers =
        IntStream.rangeClosed(1, voters).mapToObj(n -> new PeerId("h", n, 0)).toList();
    return new WallClocks(
            (address, kind, request, timeout) -> {
              calls.add(new CompletableFuture<>());
              return calls.getLast();
            },
            () -> peers,
            () -> nanos)
        .read();
  }

  private void reply(int voter, long wall) {
    calls.get(voter).complete(WallClocks.service(() -> wall).serve(Bytes.EMPTY).join());
  }
}
