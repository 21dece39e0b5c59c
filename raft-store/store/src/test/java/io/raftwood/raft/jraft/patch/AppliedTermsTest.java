package io.raftwood.raft.jraft.patch;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.LogId;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AppliedTermsTest {
  private final LogFixture log = new LogFixture();
  private final List<Long> read = new CopyOnWriteArrayList<>();

  @BeforeEach
  void applyThreeOfFourEntries() {
    log.append(1, 1, "a", "b").join();
    log.append(3, 2, "c", "d").join();
    log.awaitWritten(4);
    log.mended.setAppliedId(new LogId(3, 2));
    log.beforeRead = read::add;
  }

  @AfterEach
  void close() throws InterruptedException {
    log.close();
  }

  @Test
  void heartbeatsForFollowersThatAreDownReadEachEntryOnce() {
    for (int heartbeat = 0; heartbeat < 5; heartbeat++) {
      assertThat(log.mended.getTerm(2)).isEqualTo(1);
      assertThat(log.mended.getTerm(3)).isEqualTo(2);
    }
    assertThat(read).containsExactly(2L, 3L);
  }

  @Test
  void anEntryThatIsReplacedBeforeItIsAppliedHasItsNewTerm() {
    assertThat(log.mended.getTerm(4)).isEqualTo(2);
    log.append(4, 3, "e").join();
    log.mended.setAppliedId(new LogId(4, 3));
    assertThat(log.mended.getTerm(4)).isEqualTo(3);
  }

  @Test
  void anEntryThatWasCutOffHasNoTerm() {
    assertThat(log.mended.getTerm(1)).isEqualTo(1);
    log.snapshot(2, 1);
    log.snapshot(3, 2);
    assertThat(log.mended.getTerm(1)).isZero();
  }
}
