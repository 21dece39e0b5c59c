package io.raftwood.cli.transfer.follow.changes;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.redis.GlobPattern;
import io.raftwood.redis.RedisReply;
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
    "0, INCR n, -2, true",
    "0, FLUSHALL, -2, true",
    "0, SWAPDB 0 1, -2, true",
    "0, DEL lasting, -1, true",
    "0, HDEL h lasting, -1, true",
    "0, DEL expiringIn2096, 4000000000000, true",
    "0, UNLINK heldSince1970, 35184372088833, false",
    "0, HDEL h gone, -2, false",
    "0, PING, -1, false",
    "1, INCR unfollowed, -1, false"
  })
  void onlyAClientsChangeOfFollowedKeysCounts(
      int database, String line, long expiry, boolean expected) throws IOException {
    ChangeLog log = new ChangeLog(directory, 0);
    byte[] bytes =
        RespCodec.encode(List.of(RespCodec.command((Object[]) line.split(" ")))).toArray();
    log.append(bytes, bytes.length);
    FollowScope scope =
        new FollowScope(Map.of(0, 0), GlobPattern.ALL, false, () -> JsonDialect.UNKNOWN);
    RedisReply number = new RedisReply.Number(expiry);
    RedisReply reply = line.startsWith("H") ? new RedisReply.Array(List.of(number)) : number;
    LateWrites late = new LateWrites((target, commands) -> List.of(reply));
    assertThat(late.exist(log, new StreamPosition(0, database), log.end(), scope))
        .isEqualTo(expected);
  }
}
