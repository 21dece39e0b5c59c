package io.raftwood.server.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.cache.CacheCommand;
import io.raftwood.cache.CacheCommandCodec;
import io.raftwood.cache.machine.CacheActivity;
import io.raftwood.cache.machine.CacheMachine;
import io.raftwood.raft.DiskSpace;
import io.raftwood.raft.DiskThresholds.Disk;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CacheSpaceTest {
  private static final long MIB = 1 << 20;

  @ParameterizedTest
  @CsvSource({
    "320, 200, AMPLE",
    "320, 230, SHORT",
    "320, 290, FULL",
    "320, 320, FULL",
    "8192, 230, AMPLE",
    "8192, 250, SHORT",
    "8192, 640, FULL"
  })
  void aDirectoryThatNeeds320MebibytesIsGuarded(long total, long used, DiskSpace expected) {
    Disk disk = new Disk((total - used) * MIB, total * MIB, used * MIB);
    CacheSpace space = new CacheSpace(() -> Optional.of(disk), 320 * MIB);
    space.look();
    assertThat(space.space()).isEqualTo(expected);
  }

  @Test
  void aFullDirectoryStillLetsTheCacheShrink() {
    CacheMachine machine = new CacheMachine(new CacheActivity());
    Bytes key = Bytes.wrap(new byte[] {1});
    assertThat(machine.adds(CacheCommandCodec.encode(new CacheCommand.Append(key, key)))).isTrue();
    assertThat(machine.adds(CacheCommandCodec.encode(new CacheCommand.Purge(1)))).isFalse();
  }
}
