package io.raftwood.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.raft.jraft.IdleTicks.Tick;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class IdleTicksTest {
  private final IdleTicks idle = new IdleTicks();

  @Test
  void aReplicaRestsUntilAnEntryComes() {
    assertThat(ticks(11, false)).startsWith(Tick.BUSY, Tick.STILL).doesNotContain(Tick.SKIPPED);
    assertThat(ticks(100, false)).filteredOn(Tick.STILL::equals).hasSize(20);

    assertThat(idle.next(8, false)).isEqualTo(Tick.BUSY);
    assertThat(idle.next(8, false)).isEqualTo(Tick.STILL);
  }

  @Test
  void anElectionEndsTheRest() {
    ticks(100, false);

    assertThat(ticks(11, true)).doesNotContain(Tick.SKIPPED);
  }

  private List<Tick> ticks(int count, boolean leads) {
    return Stream.generate(() -> idle.next(7, leads)).limit(count).toList();
  }
}
