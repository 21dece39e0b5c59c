package io.raftwood.cli.transfer.follow.changes;

import static io.raftwood.cli.transfer.follow.changes.JsonDialect.REDIS_8_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import io.raftwood.redis.GlobPattern;
import io.raftwood.redis.syntax.RespCodec;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Unusual commands, as Redis and Valkey replicate them. */
class ChangeReaderTest {
  @ParameterizedTest
  @CsvSource({
    // The source has removed the compared value "get" together with the option GET.
    "SET a 3 IFEQ, set a 3",
    "SET a 3 IFEQ 2 KEEPTTL, set a 3 KEEPTTL",
    "MSETEX 1 a 1 EXAT 1 NX, set a 1 pxat 35184372089832",
    "XACKDEL x g IDS 2 1 2-3 ACKED, xackdel x g acked 1-0 2-3",
    "XTRIM x MAXLEN = 2 LIMIT 5 KEEPREF, xtrim x MAXLEN = 2",
    "JSON.SET a $.b 1 XX, json.set a $.b 1 XX",
    "HGETDEL h FIELDS 2 a b, hdel h a b",
    "HSETEX h FIELDS 1 x 1 PXAT 1, hsetex h FIELDS 1 x 1 PXAT 35184372088833",
    "HPEXPIREAT h 1 FIELDS 1 a GT, hpexpireat h 35184372088833 FIELDS 1 a GT"
  })
  void aCommandIsRewritten(String line, String rewritten) throws IOException {
    assertThat(read(0, line).writes())
        .extracting(SourceChange.Write::arguments)
        .containsExactly(arguments(rewritten));
  }

  @ParameterizedTest
  @CsvSource({
    "16, INCR n, database 16",
    "0, MOVE n 16, only one of its databases",
    "0, SET  v, key",
    "0, RPUSH  v, key",
    "0, CF.ADD a 1, does not have this command",
    "0, BF.ADD a 1, cannot read the Bloom filters",
    "0, XTRIM x MAXLEN 1 DELREF, unexpected option"
  })
  void noChangeIsSkipped(int database, String line, String why) {
    assertThatThrownBy(() -> read(database, line)).hasMessageContainingAll("cannot apply", why);
  }

  @Test
  void aDocumentIsFollowedAlsoBehindOneThatIsNot() throws IOException {
    FollowScope scope =
        new FollowScope(Map.of(0, 0), new GlobPattern(Bytes.utf8("m*")), false, () -> REDIS_8_8);
    assertThat(read(0, "JSON.MSET x $ 1 m $ 2", scope).writes())
        .extracting(SourceChange.Write::arguments)
        .containsExactly(arguments("json.set m $ 2"));
  }

  private static SourceChange read(int database, String line) throws IOException {
    Map<Integer, Integer> all =
        IntStream.range(0, KvLimits.DATABASES).boxed().collect(Collectors.toMap(n -> n, n -> n));
    return read(database, line, new FollowScope(all, GlobPattern.ALL, false, () -> REDIS_8_8));
  }

  private static SourceChange read(int database, String line, FollowScope scope)
      throws IOException {
    return new ChangeReader(
            new ByteArrayInputStream(RespCodec.encode(List.of(arguments(line))).unsafeArray()),
            new StreamPosition(0, database),
            scope)
        .next();
  }

  private static List<Bytes> arguments(String line) {
    return Stream.of(line.split(" ")).map(Bytes::utf8).toList();
  }
}
