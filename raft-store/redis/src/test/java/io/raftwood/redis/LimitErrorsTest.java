package io.raftwood.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.level.FeatureLevel;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A script can store an error's text, so an entry keeps the text of its group's level. */
@Tag("compute")
class LimitErrorsTest {
  private static final String STORE =
      "redis.call('set', 'text', redis.pcall('lpop', 'q', 500001).err)";

  private static InMemoryRedis withLongList(int level) {
    InMemoryRedis redis = new InMemoryRedis(level);
    List<String> push = new ArrayList<>(List.of("rpush", "q"));
    push.addAll(Collections.nCopies(100_000, "v"));
    for (int i = 0; i < 6; i++) {
      redis.call(push.toArray(String[]::new));
    }
    return redis;
  }

  @ParameterizedTest
  @CsvSource({"6, this takes more than", "7, the command pops too many"})
  void clientsAndScriptsGetTheTextOfTheLevel(int level, String start) {
    InMemoryRedis redis = withLongList(level);

    RedisReply.Error direct = (RedisReply.Error) redis.call("lpop", "q", "500001");
    redis.call("eval", STORE, "0");

    assertThat(direct.message()).startsWith(start);
    assertThat(redis.call("get", "text"))
        .isEqualTo(new RedisReply.Bulk(Bytes.utf8("ERR " + direct.message())));
  }

  /** Its result nests the error, and is stored under the retry key. */
  @ParameterizedTest
  @CsvSource({"6, this takes more than", "7, the command pops too many"})
  void aBlockedClientGetsTheTextOfTheLevel(int level, String start) {
    List<Bytes> pop =
        Stream.of("blmpop 0 1 q left count 500001".split(" ", 0)).map(Bytes::utf8).toList();
    var take = new InternalCommand.Take(new ReceiptOwner("n2", 7), 1, true, pop);
    Set<CommandFlag> flags = Set.of(CommandFlag.WRITE, CommandFlag.RETURNS_DATA);
    var command = new GenericCommand(InternalCommand.TAKE.with(take, 0), List.of(), flags);

    RedisReply taken = withLongList(level).execute(command, TestOptions.INLINE).join().value();

    RedisReply.Error error = (RedisReply.Error) ((RedisReply.Array) taken).replies().get(1);
    assertThat(error.message()).startsWith(start);
  }

  @Test
  void anErrorThatAScriptBuildsKeepsItsText() {
    InMemoryRedis redis = new InMemoryRedis(FeatureLevel.RELEASE_1_0);
    String text = "ERR " + LimitErrors.WORK.message();

    assertThat(redis.call("eval", "return redis.error_reply(ARGV[1])", "0", text))
        .isEqualTo(LimitErrors.WORK);
  }

  @Test
  void anErrorIsRecognizedWithTheTextOfEitherLevel() {
    RedisReply former = LimitErrors.atLevel(FeatureLevel.RELEASE_1_0, LimitErrors.WORK);

    assertThat(former).isNotEqualTo(LimitErrors.WORK);
    assertThat(LimitErrors.is(LimitErrors.WORK, former)).isTrue();
    assertThat(LimitErrors.is(LimitErrors.WORK, LimitErrors.WORK)).isTrue();
    assertThat(LimitErrors.is(LimitErrors.VALUES, former)).isFalse();
  }

  /** The file has the errors of release 1.0.0. */
  @Test
  void theTextsBelowLevelSevenNeverChange() throws Exception {
    List<String> texts = new ArrayList<>();
    for (Field field : LimitErrors.class.getFields()) {
      RedisReply error =
          LimitErrors.atLevel(FeatureLevel.RELEASE_1_0, (RedisReply) field.get(null));
      texts.add(((RedisReply.Error) error).line());
    }

    try (InputStream golden = getClass().getResourceAsStream("/golden/limit-errors-6.txt")) {
      assertThat(texts)
          .containsExactlyInAnyOrderElementsOf(
              new String(golden.readAllBytes(), StandardCharsets.UTF_8).lines().toList());
    }
  }
}
