package io.raftwood.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.rocksdb.RocksDBException;

class CompactionBrakeTest {
  private long rate;
  private final CompactionBrake brake = new CompactionBrake(bytes -> rate = bytes, Runnable::run);
  private final Fake busy = new Fake();
  private final Fake idle = new Fake();
  private long seconds;

  private static final class Fake implements CompactionBrake.Braked {
    private boolean running;
    private boolean suspended;

    @Override
    public boolean areRunning() {
      return running && !suspended;
    }

    @Override
    public void suspend() {
      suspended = true;
    }

    @Override
    public void resume() {
      suspended = false;
    }
  }

  @BeforeEach
  void watch() {
    brake.watch("busy", busy);
    brake.watch("idle", idle);
  }

  @Test
  void aCompactionIsSuspendedBeforeTheRoomIsSpent() throws RocksDBException {
    look(1000);
    busy.running = true;
    look(65);
    assertThat(busy.suspended).isFalse();
    look(63);
    assertThat(busy.suspended).isTrue();
    assertThat(idle.suspended).isFalse();
    assertThat(brake.shortages()).isOne();
  }

  @Test
  void compactionsSlowDownAsTheRoomShrinks() throws RocksDBException {
    look(100_000);
    assertThat(rate).isEqualTo(CompactionBrake.RATE_MAX);
    busy.running = true;
    look(164);
    assertThat(rate).isEqualTo(100L << 20);
  }

  @Test
  void aSmallRoomIsStillUsed() throws RocksDBException {
    look(8);
    busy.running = true;
    look(3);
    assertThat(busy.suspended).isFalse();
    look(1);
    assertThat(busy.suspended).isTrue();
  }

  @Test
  void itIsTriedAgainAtOnceWithMoreRoom() throws RocksDBException {
    runOutOf(100);
    look(100);
    assertThat(busy.suspended).isTrue();
    look(130);
    assertThat(busy.suspended).isFalse();
  }

  @Test
  void withTheSameRoomItIsTriedAgainAfterGrowingPauses() throws RocksDBException {
    runOutOf(100);
    assertThat(secondsUntilResumed()).isEqualTo(4);
    look(0);
    assertThat(secondsUntilResumed()).isEqualTo(8);
  }

  @Test
  void withoutAnyRoomItIsNotTried() throws RocksDBException {
    runOutOf(100);
    seconds += 600;
    look(0);
    assertThat(busy.suspended).isTrue();
  }

  private void runOutOf(long mebibytes) throws RocksDBException {
    look(mebibytes);
    busy.running = true;
    look(0);
  }

  private long secondsUntilResumed() throws RocksDBException {
    long since = seconds;
    while (busy.suspended && seconds < since + 100) {
      look(100);
    }
    return seconds - since;
  }

  private void look(long mebibytes) throws RocksDBException {
    brake.look(() -> mebibytes << 20, TimeUnit.SECONDS.toNanos(++seconds));
  }
}
