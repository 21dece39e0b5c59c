package io.raftwood.redis.machine.string;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.WorkAccount;
import org.junit.jupiter.api.Test;

class HyperLogLogTest {
  @Test
  void addingToADenseStringEqualsAddingToItsRegisters() {
    HyperLogLog registers = sketch();
    for (int i = 0; i < 5000; i++) {
      registers.add(Bytes.utf8("first" + i));
    }
    Bytes stored = registers.encode();
    for (int round = 0; round < 200; round++) {
      Bytes before = Bytes.wrap(stored.unsafeArray().clone());
      HyperLogLog packed = sketch();
      packed.merge(stored);
      for (int i = 0; i < 100; i++) {
        Bytes element = Bytes.utf8(round + ":" + i);
        assertThat(packed.add(element)).isEqualTo(registers.add(element));
      }
      assertThat(stored).isEqualTo(before);
      stored = packed.encode();
      assertThat(stored).isEqualTo(registers.encode());
      assertThat(packed.count()).isEqualTo(registers.count());
    }
  }

  private static HyperLogLog sketch() {
    return new HyperLogLog(WorkAccount.of(WorkAccount.COMMAND_MAX));
  }
}
