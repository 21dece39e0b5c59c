package io.raftwood.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryTablet;
import io.raftwood.fixtures.WatchedView;
import io.raftwood.memory.MemoryMeter;
import io.raftwood.raft.WorkAccount;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.MeteredBatch;
import io.raftwood.raft.machine.Prefetch;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReadAheadTest {
  private final DiskReads disk = new DiskReads(1);
  private final Set<Bytes> cached = ConcurrentHashMap.newKeySet();
  private final StorageView tablet =
      new WatchedView(new InMemoryTablet("data-0"), this::read, keys -> {});
  private final ReadAhead ahead = new ReadAhead(tablet, disk);
  private final CompletableFuture<Void> end = new CompletableFuture<>();

  private void read(Bytes key) {
    if (DiskReads.isCacheOnly() && !cached.contains(key)) {
      throw new CacheMissException();
    }
    cached.add(key);
  }

  private static Bytes key(int number) {
    return Bytes.utf8("k" + number);
  }

  private static ReadAhead.Probe rows(int count) {
    return unused ->
        IntStream.range(0, count)
            .mapToObj(i ->
                view -> {
                  view.get(key(i));
                  return Stream.empty();
                });
  }

  @AfterEach
  void freeThreads() {
    end.complete(null);
  }

  @Test
  void onlyAMissStartsProbesAndOnlySoMany() {
    cached.add(key(0));
    ahead.expect(rows(10_000));

    ahead.get(key(0));
    assertThat(cached).hasSize(1);
    ahead.get(key(1));
    assertThat(cached).hasSize(ReadAhead.PROBES_PER_MISS - 1);
    ahead.get(key(cached.size()));
    assertThat(cached).hasSize(2 * ReadAhead.PROBES_PER_MISS - 1);
  }

  @Test
  void aStepsProbesRunOnlyWhileItDoes() {
    ahead.during(rows(1000), () -> ahead.get(key(0)));
    assertThat(cached).hasSize(ReadAhead.PROBES_PER_MISS - 1);
    ahead.get(key(cached.size()));
    assertThat(cached).hasSize(ReadAhead.PROBES_PER_MISS);
  }

  @Test
  void aCursorsMissCountsAtTheNextLookup() {
    cached.add(key(0));
    ahead.expect(rows(10));
    disk.noteReads(1, 1_000_000);
    ahead.get(key(0));
    assertThat(cached).hasSize(10);
  }

  @Test
  void aFastDiskIsReadInTurn() {
    IntStream.range(0, 5000).forEach(i -> disk.noteReads(1, 5000));
    ahead.expect(rows(10));
    ahead.get(key(0));
    assertThat(cached).containsExactly(key(0));
  }

  @Test
  void aProbeGetsNoWorkingMemory() {
    ReadAhead.Probe large =
        view -> {
          MemoryMeter.use(MemoryMeter.FREE_BYTES + 1);
          return Stream.of(rows(10));
        };
    ahead.expect(unused -> Stream.of(large, rows(3)));
    ahead.get(key(0));
    assertThat(cached).hasSize(3);
  }

  @ParameterizedTest
  @CsvSource({"SHORT, 10", "LONG, 10", "AHEAD, 1"})
  void aFullLaneDoesNotHoldUpApply(DiskReads.Lane lane, int rowsRead) {
    IntStream.rangeClosed(0, DiskReads.QUEUED_MAX).forEach(i -> disk.execute(lane, end::join));
    ahead.expect(rows(10));
    ahead.get(key(0));
    assertThat(cached).hasSize(rowsRead);
  }

  @ParameterizedTest
  @CsvSource({"1, 2", "1000, 14", "50000, 256"})
  void endlessPrefetchesAreBoundedSinglyAndTogether(int runs, long mibMax) {
    AtomicLong work = new AtomicLong();
    StorageView base = applyView();
    Prefetch.each(
            Collections.nCopies(runs, 1024),
            (scratch, steps) -> {
              while (true) {
                ((MeteredBatch) scratch.batch()).account().steps(steps);
                work.addAndGet((long) steps * WorkAccount.STEP_BYTES);
              }
            })
        .expectIn(new ApplyContext(new OverlayBatch(base), 0, 0));
    IntStream.rangeClosed(0, runs / ReadAhead.PROBES_PER_MISS).forEach(i -> base.get(key(i)));
    assertThat(work.get()).isBetween(1L, mibMax << 20);
  }

  @Test
  void aFirstPartThatExceedsItsLimitLetsTheOthersRun() {
    StorageView base = applyView();
    Prefetch.firstThenEach(
            List.of(0, 1, 2),
            (scratch, part) -> {
              scratch.batch().get(key(part));
              ((MeteredBatch) scratch.batch()).account().steps(WorkAccount.COMMAND_MAX);
            })
        .expectIn(new ApplyContext(new OverlayBatch(base), 0, 0));
    base.get(key(0));
    assertThat(cached).hasSize(3);
  }

  private StorageView applyView() {
    return new StorageView() {
      @Override
      public Optional<Bytes> get(Bytes key) {
        return ahead.get(key);
      }

      @Override
      public Optional<ReadAhead> readAhead() {
        return Optional.of(ahead);
      }

      @Override
      public StorageCursor scan(KeyRange range) {
        return tablet.scan(range);
      }

      @Override
      public StorageCursor scanBackward(KeyRange range) {
        return tablet.scanBackward(range);
      }
    };
  }
}
