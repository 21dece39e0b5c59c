package io.raftwood.raft.jraft.patch;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A follower copies the snapshot at index 2 of a log with 8 entries. */
class RetainedLogTest {
  private final LogFixture log = new LogFixture();
  private final RetainedLog retained = new RetainedLog(log.plain);

  @BeforeEach
  void append() {
    log.append(1, 1, "a", "b", "c", "d", "e", "f", "g", "h").join();
    retained.setSnapshot(snapshot(2, 1));
    retained.retainFrom(2);
  }

  @AfterEach
  void close() throws InterruptedException {
    log.close();
  }

  @Test
  void jraftForgetsWhereTheFollowerGoesOnAtTheNextSnapshot() {
    log.plain.setSnapshot(snapshot(4, 1));
    assertThat(log.plain.getTerm(2)).isZero();
  }

  @Test
  void compactionFollowsTheFollower() {
    for (int index = 4; index <= 8; index += 2) {
      retained.setSnapshot(snapshot(index, 1));
    }
    retained.clearBufferedLogs();
    assertThat(retained.isCompactionDue()).isFalse();
    assertThat(log.plain.getTerm(2)).isEqualTo(1);
    assertThat(log.plain.getFirstLogIndex()).isEqualTo(3);

    retained.retainFrom(5);
    assertThat(retained.isCompactionDue()).isTrue();
    retained.compact();
    retained.clearBufferedLogs();
    assertThat(log.plain.getFirstLogIndex()).isEqualTo(5);

    retained.retainFrom(RetainedLog.NOTHING);
    retained.compact();
    assertThat(log.plain.getFirstLogIndex()).isEqualTo(7);
    assertThat(retained.isCompactionDue()).isFalse();
  }

  @Test
  void aSnapshotOfANewLeaderIsNeverDeferred() {
    retained.setSnapshot(snapshot(4, 1));
    retained.setSnapshot(snapshot(20, 2));
    assertThat(log.plain.getFirstLogIndex()).isEqualTo(21);
    assertThat(log.plain.getTerm(20)).isEqualTo(2);
  }

  private static SnapshotMeta snapshot(long index, long term) {
    return SnapshotMeta.newBuilder().setLastIncludedIndex(index).setLastIncludedTerm(term).build();
  }
}
