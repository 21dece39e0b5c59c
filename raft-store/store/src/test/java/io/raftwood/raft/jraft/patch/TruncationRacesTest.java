package io.raftwood.raft.jraft.patch;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.storage.LogManager;
import io.raftwood.fixtures.Await;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A snapshot cuts an entry off after the log manager has found it there and before it reads it. */
class TruncationRacesTest {
  private final LogFixture log = new LogFixture();
  private volatile Thread cutter;

  @BeforeEach
  void threeAppliedEntriesAndASnapshot() {
    log.append(1, 1, "a", "b", "c").join();
    log.awaitWritten(3);
    log.mended.setAppliedId(new LogId(3, 1));
    log.snapshot(2, 1);
    log.beforeCut = () -> cutter = Thread.currentThread();
    log.beforeRead =
        index -> {
          if (index == 1) {
            log.snapshot(3, 1);
            Await.until(Duration.ofSeconds(10), () -> "nothing cuts", this::cutOrWaits);
          }
        };
  }

  @AfterEach
  void close() throws InterruptedException {
    log.close();
  }

  /** An idle disk thread waits, too: for the next event. */
  private boolean cutOrWaits() {
    return cutter != null
        && (cutter.getState() == Thread.State.WAITING
            || cutter.getState() == Thread.State.TIMED_WAITING);
  }

  @Test
  void jraftTakesTheEntryForDamaged() {
    read(log.plain);
    assertThat(log.errors).hasSize(1);
  }

  @Test
  void itIsReadBeforeItIsCutOff() {
    assertThat(read(log.mended)).isEqualTo("a");
    assertThat(log.errors).isEmpty();
    log.beforeRead = index -> {};
    assertThat(log.mended.getEntry(1)).as("afterwards it is gone").isNull();
    assertThat(log.errors).isEmpty();
  }

  @Test
  void realDamageIsStillReported() {
    log.lose(3);
    assertThat(log.mended.getEntry(3)).isNull();
    assertThat(log.errors).hasSize(1);
  }

  private static String read(LogManager manager) {
    var entry = manager.getEntry(1);
    return entry == null ? "nothing" : LogFixture.text(entry);
  }
}
