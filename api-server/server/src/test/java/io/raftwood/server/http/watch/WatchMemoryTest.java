package io.raftwood.server.http.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.Change;
import io.raftwood.change.ChangeKind;
import io.raftwood.change.ChangePosition;
import io.raftwood.change.ChangeType;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WatchMemoryTest implements WatchMemory.Budget {
  private final WatchMemory memory = new WatchMemory(this);
  private long limit = Long.MAX_VALUE;
  private long taken;

  @Override
  public boolean tryTake(long bytes) {
    boolean there = bytes <= limit - taken;
    taken += there ? bytes : 0;
    return there;
  }

  @Override
  public void adjust(long bytes) {
    taken += bytes;
  }

  @Test
  void whoHasLeftTakesNoRoomAnyMore() {
    assertThat(memory.tryTake(100_000)).isTrue();
    assertThat(taken).isPositive();
    memory.close();
    assertThat(memory.tryTake(100_000)).isFalse();
    memory.settle(100_000);
    assertThat(taken).isZero();
  }

  @Test
  void shortChangesFlowWhileTheBudgetIsUsedUp() {
    limit = 0;
    assertThat(memory.admit(changes(100_000, WatchCursor.NOWHERE), 0)).isZero();
    assertThat(memory.admit(changes(100, WatchCursor.NOWHERE), 0)).isBetween(1, 99);
  }

  @Test
  void aCursorWithALongNameCountsInEveryLine() {
    InitialStateCursor state =
        InitialStateCursor.before("data-0").behind(Bytes.wrap(new byte[2 << 20]));
    WatchCursor cursor = WatchCursor.NOWHERE.with(Optional.of(state));
    assertThat(memory.admit(changes(1, cursor), 0)).isEqualTo(1);
    assertThat(taken).isGreaterThan(cursor.text(0, Bytes.EMPTY, true).length());
  }

  private static List<WatchScan.Sent> changes(int valueBytes, WatchCursor cursor) {
    Change change =
        new Change(
            ChangeType.PUT,
            ChangeKind.KEY,
            Bytes.EMPTY,
            Bytes.utf8("a"),
            1,
            Optional.of(Bytes.wrap(new byte[valueBytes])),
            valueBytes,
            0,
            0,
            ChangePosition.behind(1),
            false);
    return Collections.nCopies(100, new WatchScan.Sent(change, cursor));
  }
}
