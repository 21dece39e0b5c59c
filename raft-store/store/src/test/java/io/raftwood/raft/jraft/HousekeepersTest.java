package io.raftwood.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.SortedMapView;
import io.raftwood.raft.Command;
import io.raftwood.raft.Committed;
import io.raftwood.raft.machine.Housekeeper;
import io.raftwood.storage.CacheMissException;
import io.raftwood.storage.DiskReads;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HousekeepersTest {
  private static final Command FIRST = Command.of(1, Bytes.utf8("first"));
  private static final Command SECOND = Command.of(1, Bytes.utf8("second"));

  @TempDir Path directory;

  private final List<Command> proposed = new ArrayList<>();
  private final DiskReads disk = new DiskReads(1);
  private long nanos;

  @Test
  void oneWhoseCommandWasUndoneBacksOffAndOthersGoOn() {
    Housekeepers keepers = keepers(asksFor(FIRST), asksFor(SECOND));
    round(keepers, reply(Bytes.EMPTY));
    round(keepers, reply(Committed.UNDONE));
    round(keepers, reply(Bytes.EMPTY));
    nanos += Housekeepers.BACKOFF.toNanos();
    round(keepers, reply(Bytes.EMPTY));
    assertThat(proposed).containsExactly(FIRST, SECOND, FIRST, SECOND, SECOND, FIRST, SECOND);
  }

  @Test
  void oneThatAlwaysHasWorkStarvesNoOther() {
    round(keepers(asksFor(FIRST), asksFor(SECOND)), new CompletableFuture<>());
    assertThat(proposed).containsExactly(FIRST, SECOND);
  }

  @Test
  void eachHasOneCommandUnderWayAndOneThatFailedIsProposedAgain() {
    Housekeepers keepers = keepers(asksFor(FIRST), asksFor(SECOND));
    CompletableFuture<Committed> pending = new CompletableFuture<>();
    round(keepers, pending);
    round(keepers, reply(Bytes.EMPTY));
    assertThat(proposed).containsExactly(FIRST, SECOND, SECOND);
    pending.completeExceptionally(new IllegalStateException("no quorum"));
    round(keepers, reply(Bytes.EMPTY));
    assertThat(proposed).containsExactly(FIRST, SECOND, SECOND, FIRST, SECOND);
  }

  @Test
  void oneThatThrowsIsPassedOver() {
    Housekeeper throwing =
        (view, clockMillis) -> {
          throw new IllegalStateException("a bug");
        };
    round(keepers(throwing, asksFor(SECOND)), reply(Bytes.EMPTY));
    assertThat(proposed).containsExactly(SECOND);
  }

  @Test
  void oneThatMissesTheCachesRunsAgainWhereItMayWait() {
    Housekeeper cold =
        (view, clockMillis) -> {
          if (DiskReads.isCacheOnly()) {
            throw new CacheMissException();
          }
          return Optional.of(FIRST);
        };
    CompletableFuture<Boolean> pooled = new CompletableFuture<>();
    keepers(cold, asksFor(SECOND))
        .propose(
            new SortedMapView(),
            0,
            (keeper, command) -> {
              pooled.complete(command.equals(FIRST) && DiskReads.isPoolThread());
              return reply(Bytes.EMPTY);
            });
    assertThat(pooled.join()).isTrue();
  }

  private Housekeepers keepers(Housekeeper... keepers) {
    ContainedExceptions contained =
        new ContainedExceptions("data-0", new ReplicaDirectory(directory));
    return new Housekeepers(List.of(keepers), contained, disk, () -> nanos);
  }

  private static Housekeeper asksFor(Command command) {
    return (view, clockMillis) -> Optional.of(command);
  }

  private static CompletableFuture<Committed> reply(Bytes result) {
    return CompletableFuture.completedFuture(new Committed(result, 1));
  }

  private void round(Housekeepers keepers, CompletableFuture<Committed> reply) {
    keepers.propose(
        new SortedMapView(),
        0,
        (keeper, command) -> {
          proposed.add(command);
          return command.equals(FIRST) ? reply : reply(Bytes.EMPTY);
        });
  }
}
