package io.raftwood.redis.syntax;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import io.raftwood.redis.Expiry;
import io.raftwood.redis.Expiry.Rule;
import io.raftwood.redis.GlobPattern;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisLimits;
import io.raftwood.redis.RedisListing;
import io.raftwood.redis.RedisNumbers;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisRead.Trait;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.RedisWrite.ExpireWhen;
import io.raftwood.redis.RedisWrite.SetReply;
import io.raftwood.redis.RedisWrite.When;
import io.raftwood.redis.ScanPosition;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What Redis itself answers is compared in {@code redis.machine.RedisComparisonIT}. */
class RedisSyntaxTest {
  private static final Bytes KEY = Bytes.utf8("k");
  private static final Bytes VALUE = Bytes.utf8("v");

  private static List<Bytes> arguments(String call) {
    return Stream.of(call.split(" ")).map(Bytes::utf8).toList();
  }

  private static void means(String call, RedisCommand command) {
    assertThat(RedisSyntax.read(arguments(call))).as(call).contains(command);
  }

  private static void refuses(String call, String message) {
    refuses(arguments(call), message);
  }

  private static void refuses(List<Bytes> arguments, String message) {
    RedisSyntaxException refused =
        catchThrowableOfType(RedisSyntaxException.class, () -> RedisSyntax.read(arguments));
    assertThat(refused).as("%s", arguments.get(0)).isNotNull();
    assertThat(refused.reply()).isEqualTo(RedisReply.Error.of(message));
  }

  @Test
  void aNameIsKnownInAnyCase() {
    means("GeT k", new RedisRead.Get(KEY));
    assertThat(RedisSyntax.read(arguments("lpush k v"))).isEmpty();
    assertThat(RedisSyntax.read(List.of(Bytes.EMPTY))).isEmpty();
    assertThat(RedisSyntax.forms())
        .contains(new CommandSignature("mset", -3, true, 1, -1, 2))
        .contains(new CommandSignature("get", 2, false, 1, 1, 1));
  }

  @Test
  void optionsOfSet() {
    means("set k v", set(Expiry.NEVER, When.ALWAYS, SetReply.STATUS));
    means("set k v nx px 5", set(new Expiry(Rule.AFTER, 5), When.ABSENT, SetReply.STATUS));
    means(
        "set k v EXAT 7 XX GET", set(new Expiry(Rule.AT, 7000), When.PRESENT, SetReply.OLD_VALUE));
    means("set k v keepttl", set(Expiry.KEPT, When.ALWAYS, SetReply.STATUS));
    means("setex k 5 v", set(new Expiry(Rule.AFTER, 5000), When.ALWAYS, SetReply.STATUS));
    means("setnx k v", set(Expiry.NEVER, When.ABSENT, SetReply.NUMBER));
    for (String wrong : List.of("nx xx", "ex", "ex 1 px 1", "keepttl ex 1", "persist", "what")) {
      refuses("set k v " + wrong, "syntax error");
    }
    refuses("set k v ex 0", "invalid expire time in 'set' command");
    refuses("set k v ex 9223372036854775807", "invalid expire time in 'set' command");
    refuses("set k v ex 1.5", "value is not an integer or out of range");
  }

  private static RedisCommand set(Expiry expiry, When when, SetReply reply) {
    return new RedisWrite.Set(KEY, VALUE, expiry, when, reply);
  }

  @Test
  void optionsOfExpire() {
    means("expire k 5 xx lt", expire(new Expiry(Rule.AFTER, 5000), ExpireWhen.SOME_SOONER));
    means("pexpireat k -5 gt", expire(new Expiry(Rule.AT, -5), ExpireWhen.LATER));
    refuses("expire k 5 nx gt", "NX and XX, GT or LT options at the same time are not compatible");
    refuses("expire k 5 gt lt", "GT and LT options at the same time are not compatible");
    refuses("expire k 5 soon", "Unsupported option soon");
  }

  private static RedisCommand expire(Expiry expiry, ExpireWhen when) {
    return new RedisWrite.Expire(KEY, expiry, when);
  }

  @Test
  void scansBeginAtASlot() {
    means(
        "scan 0", new RedisListing.Scan(ScanPosition.at(0), GlobPattern.ALL, 10, Optional.empty()));
    means(
        "scan 1023 match k count 5 type String",
        new RedisListing.Scan(
            ScanPosition.at(1023), new GlobPattern(KEY), 5, Optional.of(Bytes.utf8("string"))));
    refuses("scan 1024", "invalid cursor");
    refuses("scan x", "invalid cursor");
    refuses("scan 0 count 0", "syntax error");
  }

  /** Who may only read must not delete all. */
  @Test
  void aFormSaysWhetherItsCommandsWrite() {
    Map<String, String> special =
        Stream.of(
                "object refcount k",
                "scan 0",
                "getex k persist",
                "sintercard 1 k",
                "zlexcount k - +",
                "zrangebylex k - +",
                "zrevrangebylex k + -",
                "zremrangebylex k - +",
                "zunion 1 k",
                "zinter 1 k",
                "zdiff 1 k",
                "zintercard 1 k",
                "zunionstore k 1 l",
                "zinterstore k 1 l",
                "zdiffstore k 1 l",
                "zmpop 1 k min")
            .collect(Collectors.toMap(call -> call.split(" ")[0], Function.identity()));
    for (CommandSignature form : RedisSyntax.forms()) {
      String plain = form.name() + " k 5 6 7".substring(0, 2 * (Math.abs(form.arity()) - 1));
      String call = special.getOrDefault(form.name(), plain);
      assertThat(RedisSyntax.read(arguments(call)).orElseThrow().writes())
          .as(call)
          .isEqualTo(form.writes());
    }
  }

  @Test
  void whatLooksAtAKey() {
    means("object encoding k", new RedisRead.Inspect(KEY, Trait.ENCODING));
    means("ttl k", new RedisRead.Inspect(KEY, Trait.SECONDS_LEFT));
    refuses("object encoding", "wrong number of arguments for 'object|encoding' command");
  }

  @Test
  void callsOutOfBoundsAreRefusedInWords() {
    refuses("get", "wrong number of arguments for 'get' command");
    refuses("mset k v l", "wrong number of arguments for 'mset' command");
    refuses(List.of(Bytes.utf8("get"), Bytes.EMPTY), "a key has 1 to 65536 bytes, not 0");
    refuses("decrby k -9223372036854775808", "decrement would overflow");
    refuses("setrange k -1 v", "offset is out of range");
    refuses("setrange k 33554431 v", RedisErrors.TOO_LONG.message());
    refuses("incrbyfloat k one", "value is not a valid float");
    refuses(
        Collections.nCopies(RedisLimits.KEYS_MAX + 2, Bytes.utf8("del")),
        "a command has at most 100000 keys, not 100001");
    String tooMany = "zmpop 100001" + " k".repeat(RedisLimits.KEYS_MAX + 1) + " min";
    refuses(tooMany, "a command has at most 100000 keys, not 100001");
    Bytes half = Bytes.wrap(new byte[KvLimits.FIRST_VALUE_BYTES_MAX / 2 + KvLimits.KEY_BYTES_MAX]);
    refuses(
        List.of(Bytes.utf8("mset"), KEY, half, VALUE, half),
        "a command has at most 33620991 bytes, not 33685548");
  }

  @Test
  void integersAreReadStrictly() {
    for (long number : List.of(0L, 7L, -7L, Long.MAX_VALUE, Long.MIN_VALUE)) {
      assertThat(RedisNumbers.whole(Bytes.utf8(Long.toString(number)))).hasValue(number);
    }
    for (String text :
        List.of(
            "",
            "-",
            "-0",
            "00",
            "01",
            "+1",
            " 1",
            "1 ",
            "1a",
            "9223372036854775808",
            "-9223372036854775809",
            "99999999999999999999")) {
      assertThat(RedisNumbers.whole(Bytes.utf8(text))).as(text).isEmpty();
    }
  }
}
