package io.raftwood.redis.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.level.Feature;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.script.Script;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which stored scripts make room for new ones. */
class ScriptEvictionTest {
  private static final String MIB = " --" + "x".repeat((1 << 20) - 2000);
  private static final String SCRIPT = "return 1";
  private static final String SHA = Script.sha1(Bytes.utf8(SCRIPT)).toHex();
  private static final RedisReply ONE = new RedisReply.Number(1);

  private InMemoryRedis redis = new InMemoryRedis();

  @Test
  void oneOffTextsDisplaceEachOtherButNoLoadedScript() {
    redis.call("script", "load", SCRIPT);

    evalOnce(70);

    assertThat(redis.call("evalsha_ro", SHA, "0")).isEqualTo(ONE);
    assertThat(IntStream.range(0, 70).filter(this::isStored)).hasSize(32).startsWith(38);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aScriptThatRanAgainOutlastsOneOffTexts(boolean bySha) {
    redis.call("eval", SCRIPT, "0");
    redis.call(bySha ? "evalsha" : "eval", bySha ? SHA : SCRIPT, "0");

    evalOnce(34);

    assertThat(redis.call("evalsha", SHA, "0")).isEqualTo(ONE);
  }

  @Test
  void aScriptInUseOutlastsLoadedOnesThatAreNot() {
    redis.call("eval", SCRIPT, "0");

    for (int i = 0; i < 70; i++) {
      redis.call("script", "load", text(i));
      redis.call("eval", text(i), "0");
      assertThat(redis.call("evalsha", SHA, "0")).as("after %d", i).isEqualTo(ONE);
    }

    assertThat(IntStream.range(0, 70).filter(this::isStored)).hasSize(32).startsWith(38);
  }

  @Test
  void anOlderLevelDropsTheOldest() {
    redis = new InMemoryRedis(Feature.KEPT_SCRIPTS.level() - 1);
    redis.call("script", "load", SCRIPT);
    redis.call("evalsha", SHA, "0");

    evalOnce(33);

    assertThat(redis.call("evalsha", SHA, "0")).isEqualTo(RedisErrors.NO_SCRIPT);
  }

  private void evalOnce(int texts) {
    IntStream.range(0, texts).forEach(i -> redis.call("eval", text(i), "0"));
  }

  private boolean isStored(int number) {
    String sha = Script.sha1(Bytes.utf8(text(number))).toHex();
    return redis.call("script", "exists", sha).equals(new RedisReply.Array(List.of(ONE)));
  }

  private static String text(int number) {
    return "return " + number + MIB;
  }
}
