package io.raftwood.cli.transfer.follow.changes;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.redis.GlobPattern;
import io.raftwood.redis.syntax.RespCodec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LateWritesTest {
  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "0, INCR n, false, true",
    "0, FLUSHALL, false, true",
    "0, SWAPDB 0 1, false, true",
    "0, DEL k, true, true",
    "0, UNLINK expired, false, false",
    "0, PING, true, false",
    "1, INCR unfollowed, true, false"
  })
  void onlyAClientsChangeOfFollowedKeysCounts(
      int database, String line, boolean counted, boolean expected) throws IOException {
    ChangeLog log = new ChangeLog(directory, 0);
    byte[] bytes =
        RespCodec.encode(List.of(RespCodec.command((Object[]) line.split(" ")))).toArray();
    log.append(bytes, bytes.length);
    FollowScope scope = new FollowScope(Map.of(0, 0), GlobPattern.ALL, false);
    LateWrites late = new LateWrites(log, new StreamPosition(0, database), scope);
    assertThat(late.exist(() -> counted)).isEqualTo(expected);
  }
}
