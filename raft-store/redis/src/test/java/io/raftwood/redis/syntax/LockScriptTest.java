package io.raftwood.redis.syntax;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisSyntaxException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LockScriptTest {
  private static final Bytes KEY = Bytes.utf8("lock");

  private static Optional<LockScript> of(String text) {
    return LockScript.of(Bytes.utf8(text));
  }

  @Test
  void spacesQuotesCommentsAndCapitalsDoNotMatter() {
    for (String text :
        List.of(
            "if redis.call(\"get\",KEYS[1]) == ARGV[1]\n"
                + "then\n"
                + "    return redis.call(\"del\",KEYS[1])\n"
                + "else\n"
                + "    return 0\n"
                + "end",
            "if redis.call('GET', KEYS[1])==ARGV[1] then return redis.call('DEL', KEYS[1]) end;"
                + " return 0",
            "--[[ gives\n it back ]]\nif (redis.call('get', KEYS[1]) == ARGV[1]) then -- mine\n"
                + "\tredis.call('unlink', KEYS[1])\n\treturn 1\nelse return 0 end",
            "if redis.call('get', KEYS[1]) ~= ARGV[1] then return 0 end"
                + " return redis.call('del', KEYS[1])")) {
      assertThat(of(text)).as(text).contains(LockScript.RELEASE);
    }
  }

  @Test
  void whatDoesSomethingElseIsNotKnown() {
    for (String text :
        List.of(
            "",
            "return 1",
            "if redis.call('get',KEYS[1]) == ARGV[2] then return redis.call('del',KEYS[1]) else"
                + " return 0 end",
            "if redis.call('get',KEYS[1]) == ARGV[1] then return redis.call('del',KEYS[2]) else"
                + " return 0 end",
            "if redis.call('get',KEYS[1]) == ARGV[1] then return redis.call('del',KEYS[1]) else"
                + " return -1 end",
            "--".repeat(5000))) {
      assertThat(of(text)).as(text).isEmpty();
    }
  }

  @Test
  void theTimeIsGivenOrAdded() {
    assertThat(change(LockScript.SECONDS, 5000, "me", "7")).contains(call("expire lock 7"));
    assertThat(change(LockScript.MILLIS, -1, "me", "7")).contains(call("pexpire lock 7"));
    assertThat(change(LockScript.MORE_MILLIS, 5000, "me", "7"))
        .contains(call("pexpireat lock 5007"));
    assertThat(change(LockScript.MORE_MILLIS, 5000, "me", "7", "0"))
        .contains(call("pexpireat lock 5007"));
    assertThat(change(LockScript.MORE_MILLIS, 5000, "me", "7", "1"))
        .contains(call("pexpire lock 7"));
    assertThat(change(LockScript.MORE_MILLIS, -1, "me", "7")).as("lives for ever").isEmpty();
  }

  @Test
  void timesThatAreNoneAreRefused() {
    for (String[] arguments :
        new String[][] {{"me"}, {"me", "x"}, {"me", "" + Long.MAX_VALUE}, {"me", ""}}) {
      assertThatThrownBy(() -> change(LockScript.MORE_MILLIS, 5000, arguments))
          .isInstanceOf(RedisSyntaxException.class);
    }
  }

  private static Optional<RedisCommand> change(
      LockScript script, long expiryMillis, String... arguments) {
    return script.change(KEY, expiryMillis, Stream.of(arguments).map(Bytes::utf8).toList());
  }

  private static RedisCommand call(String words) {
    return RedisSyntax.read(Stream.of(words.split(" ")).map(Bytes::utf8).toList()).orElseThrow();
  }
}
