package io.raftwood.server.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.raft.DiskSpace;
import io.raftwood.raft.DiskThresholds;
import io.raftwood.raft.DiskThresholds.Disk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskGuardTest {
  private static final long SIZE = 1_000_000;
  private static final DiskThresholds THRESHOLDS = new DiskThresholds(1_000, 400, 0);

  @TempDir Path directory;

  private final List<DiskSpace> told = new ArrayList<>();
  private Optional<Disk> measured = Optional.empty();

  @Test
  void everyLookIsToldAndReportedWithWhatItMeans() {
    try (DiskGuard guard = new DiskGuard(THRESHOLDS, () -> measured, told::add)) {
      for (long free : new long[] {5_000, 900, 300, 50, 450, 600, 2_000}) {
        measured = Optional.of(new Disk(free, SIZE, 0));
        guard.look();
        assertThat(guard.figures().diskFreeBytes()).isEqualTo(free);
        assertThat(guard.figures().diskTotalBytes()).isEqualTo(SIZE);
        assertThat(guard.figures().space()).isEqualTo(guard.space());
      }
    }
    assertThat(told)
        .containsExactly(
            DiskSpace.AMPLE,
            DiskSpace.SHORT,
            DiskSpace.FULL,
            DiskSpace.EXHAUSTED,
            DiskSpace.FULL,
            DiskSpace.SHORT,
            DiskSpace.AMPLE);
  }

  @Test
  void aDiskThatTellsNothingIsTakenToBeAsItWas() {
    try (DiskGuard guard = new DiskGuard(THRESHOLDS, () -> measured, told::add)) {
      guard.look();
      assertThat(guard.space()).isEqualTo(DiskSpace.AMPLE);
      measured = Optional.of(new Disk(300, SIZE, 0));
      guard.look();
      measured = Optional.empty();
      guard.look();
      assertThat(guard.space()).isEqualTo(DiskSpace.FULL);
      assertThat(guard.disk().freeBytes()).isEqualTo(300);
    }
  }

  @Test
  void aFaultIsExplainedByTheDiskAsItIsNow() {
    measured = Optional.of(new Disk(5_000, SIZE, 0));
    try (DiskGuard guard = new DiskGuard(THRESHOLDS, () -> measured, told::add)) {
      guard.look();
      assertThat(guard.remark()).isEmpty();
      measured = Optional.of(new Disk(0, SIZE, 0));
      assertThat(guard.remark()).contains("the disk is full");
    }
  }

  @Test
  void aFaultIsExplainedByWhatIsKnownWhenTheDiskHangs() {
    CountDownLatch hanging = new CountDownLatch(1);
    measured = Optional.of(new Disk(300, SIZE, 0));
    Supplier<Optional<Disk>> meter =
        () -> {
          if (!told.isEmpty()) {
            await(hanging);
          }
          return measured;
        };
    try (DiskGuard guard = new DiskGuard(THRESHOLDS, meter, told::add)) {
      guard.look();
      assertThat(guard.remark()).contains("the disk is full");
    } finally {
      hanging.countDown();
    }
  }

  private static void await(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Test
  void filesWithTwoNamesCountOnceAndTheRestOfTheFileSystemNotAtAll() throws IOException {
    Path below = Files.createDirectories(directory.resolve("raft/snapshot"));
    Path file = Files.write(directory.resolve("000007.sst"), new byte[5_000]);
    Files.createLink(below.resolve("000007.sst"), file);
    Files.write(below.resolve("manifest"), new byte[30]);
    Disk disk = new DiskMeter(directory, true, () -> 0).get().orElseThrow();
    assertThat(disk.usedBytes()).isEqualTo(5_030);
    assertThat(disk.totalBytes()).isPositive();
    assertThat(disk.freeBytes()).isBetween(0L, disk.totalBytes());
    assertThat(new DiskMeter(directory.resolve("gone"), true, () -> 0).get()).isEmpty();
  }

  @Test
  void filesAreCountedEveryTwoSecondsAndOnlyForAQuota() throws IOException {
    long[] now = {0};
    DiskMeter meter = new DiskMeter(directory, true, () -> now[0]);
    assertThat(meter.get().orElseThrow().usedBytes()).isZero();
    Files.write(directory.resolve("more"), new byte[77]);
    now[0] = 1_999_999_999L;
    assertThat(meter.get().orElseThrow().usedBytes()).isZero();
    now[0] = 2_000_000_000L;
    assertThat(meter.get().orElseThrow().usedBytes()).isEqualTo(77);
    assertThat(new DiskMeter(directory, false, () -> 0).get().orElseThrow().usedBytes()).isZero();
  }
}
