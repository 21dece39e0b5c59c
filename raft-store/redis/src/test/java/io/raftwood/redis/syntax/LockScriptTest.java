package io.raftwood.redis.syntax;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import java.util.List;
import org.junit.jupiter.api.Test;

class LockScriptTest {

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
      assertThat(LockScript.isKnown(Bytes.utf8(text))).as(text).isTrue();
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
      assertThat(LockScript.isKnown(Bytes.utf8(text))).as(text).isFalse();
    }
  }
}
