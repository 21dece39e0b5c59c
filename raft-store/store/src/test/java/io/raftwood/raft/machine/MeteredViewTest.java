package io.raftwood.raft.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.level.FeatureLevel;
import io.raftwood.level.LevelLimits;
import io.raftwood.raft.WorkAccount;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.OverlayBatch;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MeteredViewTest {
  private static final Bytes ROW = Bytes.wrap(new byte[1 << 20]);

  private int open;

  /** Rows without end. */
  private final class Endless implements StorageView, StorageCursor {
    @Override
    public Optional<Bytes> get(Bytes key) {
      return Optional.of(ROW);
    }

    @Override
    public StorageCursor scan(KeyRange range) {
      open++;
      return this;
    }

    @Override
    public StorageCursor scanBackward(KeyRange range) {
      return scan(range);
    }

    @Override
    public boolean next() {
      return true;
    }

    @Override
    public Bytes key() {
      return Bytes.EMPTY;
    }

    @Override
    public Bytes value() {
      return ROW;
    }

    @Override
    public void close() {
      open--;
    }
  }

  /** An open one keeps native memory, and the tablet from being closed. */
  @Test
  void aCursorThatReachesTheEndIsClosedOnce() {
    MeteredView limit =
        MeteredBatch.ofTransaction(
            new OverlayBatch(new Endless()),
            WorkAccount.of(LevelLimits.RELEASE_1_1.transactionWork()),
            FeatureLevel.NEWEST);
    StorageCursor cursor = limit.scan(KeyRange.prefix(Bytes.EMPTY));
    assertThat(open).isEqualTo(1);
    assertThatThrownBy(() -> readAll(cursor)).isInstanceOf(WorkAccount.ExceededException.class);
    assertThat(open).isZero();
    cursor.close();
    assertThat(open).isZero();
  }

  @Test
  void aLongKeyCostsItsLengthExceptBelowTheLevel() {
    WorkAccount account = WorkAccount.of(Long.MAX_VALUE);
    WorkAccount legacy = WorkAccount.legacy(Long.MAX_VALUE);

    for (WorkAccount each : List.of(account, legacy)) {
      new MeteredView(new Endless(), each).get(Bytes.utf8("short"));
      new MeteredView(new Endless(), each).get(Bytes.wrap(new byte[5000]));
    }

    assertThat(account.spent()).isEqualTo(256 + 5000 + 2L * ROW.length());
    assertThat(legacy.spent()).isEqualTo(256 + 256 + 2L * ROW.length());
  }

  private static void readAll(StorageCursor cursor) {
    while (cursor.next()) {
      assertThat(cursor.value()).isSameAs(ROW);
    }
  }
}
