package io.raftwood.redis.blocking;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.machine.CommandTable;
import io.raftwood.slot.DatabaseKey;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the arguments of pipelined commands say about the elements that they add to {@code q}. */
class PushTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "lpush q a b; rpush q c; sadd queues q; rpush other d | ELEMENT 3 true",
        "xadd q maxlen ~ 9 * f v                              | GROUP_ENTRY 1 true",
        "xadd q * f v                                         | GROUP_ENTRY 1 true",
        "xadd q 1-1 f *                                       | GROUP_ENTRY 1 false",
        "xadd q MAXLEN 0 * f v                                | GROUP_ENTRY 1 false",
        "xadd q nomkstream * f v                              | GROUP_ENTRY 1 false",
        "xadd q * f v; xadd q 1-1 f v                         | GROUP_ENTRY 2 false",
        "rpush q a; eval return 0                             | ELEMENT 1 false",
        "rpush q a; llen q                                    | ELEMENT 1 true",
        "rpush q a; lpop q                                    | ELEMENT 1 false",
        "rpush q a; zadd q 1 m                                | ELEMENT 1 false",
        "zadd q 1 m 2 n                                       | MEMBER 2 false",
        "zadd q xx 1 m; lpushx q a; rename p q; set q v       | ''",
      })
  void aPipelineAndATransactionPushAlike(String calls, String expected) {
    List<RedisCommand> commands = parse(calls);

    assertThat(pushes(commands)).isEqualTo(expected);
    assertThat(pushes(List.of(new RedisTransaction(Map.of(), commands)))).isEqualTo(expected);
  }

  @Test
  void aWatchedKeyMayCancelThePush() {
    var watched = Map.of(new RedisTransaction.Watched(3, Bytes.utf8("w")), 1L);

    assertThat(pushes(List.of(new RedisTransaction(watched, parse("rpush q a")))))
        .isEqualTo("ELEMENT 1 false");
  }

  @Test
  void aFlushUndoesThePush() {
    RedisCommand flush = CommandTable.listingWithin(List.of(Bytes.utf8("flushdb")), 3);
    List<RedisCommand> calls = List.of(parse("rpush q a").get(0), flush);

    assertThat(pushes(List.of(new RedisTransaction(Map.of(), calls)))).isEqualTo("ELEMENT 1 false");
  }

  private static List<RedisCommand> parse(String calls) {
    return Stream.of(calls.split("; "))
        .map(call -> Stream.of(call.split(" ")).map(Bytes::utf8).toList())
        .map(words -> CommandTable.parse(words.get(0).toUtf8(), words, 3).orElseThrow())
        .toList();
  }

  private static String pushes(List<RedisCommand> commands) {
    return Push.of(commands, new DatabaseKey(3, Bytes.utf8("q"))::equals).stream()
        .map(push -> push.kind() + " " + push.elements() + " " + push.certain())
        .collect(Collectors.joining(", "));
  }
}
