package io.raftwood.redis.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryShards;
import io.raftwood.redis.RedisReply;
import io.raftwood.slot.SlotRule;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Commands on the keys of all groups under both slot rules, while groups split. */
class SplitKeyListingTest {
  private static final int DATABASE = 3;

  static List<SlotRule> rules() {
    return List.of(SlotRule.WHOLE_NAME, SlotRule.HASH_TAGS);
  }

  @ParameterizedTest
  @MethodSource("rules")
  void eachKeyIsListedAndCountedOnce(SlotRule rule) {
    InMemoryShards groups = new InMemoryShards(rule);
    List<String> names = fill(groups, 2400);
    groups.split(512);
    for (int request = 0; request < 4; request++) {
      int cut = 850 - 250 * request;
      groups.splitAfter(request, cut);
      assertThat(scan(groups)).isEqualTo(names);
      groups.splitAfter(request, cut + 40);
      assertThat(texts(groups.call(DATABASE, "KEYS", "*")).sorted().toList()).isEqualTo(names);
      groups.splitAfter(request, cut + 80);
      assertThat(groups.call(DATABASE, "DBSIZE")).isEqualTo(new RedisReply.Number(names.size()));
    }
    assertThat(groups.groups()).hasSize(14);
  }

  @ParameterizedTest
  @MethodSource("rules")
  void aFlushLeavesNothingWheneverAGroupSplits(SlotRule rule) {
    for (int request = 0; request < 8; request++) {
      InMemoryShards groups = new InMemoryShards(rule);
      fill(groups, 100);
      groups.split(512);
      groups.splitAfter(request % 4, request < 4 ? 200 : 700);

      assertThat(groups.call(DATABASE, "FLUSHDB")).isEqualTo(RedisReply.OK);
      assertThat(groups.groups()).hasSize(3);
      assertThat(groups.call(DATABASE, "DBSIZE")).isEqualTo(new RedisReply.Number(0));
    }
  }

  @ParameterizedTest
  @MethodSource("rules")
  void aRandomKeyIsFoundInAnyGroup(SlotRule rule) {
    InMemoryShards groups = new InMemoryShards(rule);
    groups.split('a');
    groups.split('b');
    groups.call(0, "SADD", "a", "1");

    assertThat(groups.call(0, "RANDOMKEY")).isEqualTo(new RedisReply.Bulk(Bytes.utf8("a")));
  }

  /** Strings and sets, some with hash tags; their names, sorted. */
  private static List<String> fill(InMemoryShards groups, int count) {
    List<String> names = new ArrayList<>();
    for (int at = 0; at < count; at++) {
      names.add((at % 3 == 0 ? "{" + at % 50 * 37 + "}" : "n") + at);
      groups.call(DATABASE, at % 2 == 0 ? "SET" : "SADD", names.get(at), "1");
    }
    return names.stream().sorted().toList();
  }

  private static List<String> scan(InMemoryShards groups) {
    List<String> names = new ArrayList<>();
    String cursor = "0";
    do {
      List<RedisReply> reply =
          ((RedisReply.Array) groups.call(DATABASE, "SCAN", cursor, "COUNT", "300")).replies();
      cursor = text(reply.get(0));
      texts(reply.get(1)).forEach(names::add);
    } while (!cursor.equals("0"));
    return names.stream().sorted().toList();
  }

  private static Stream<String> texts(RedisReply array) {
    return ((RedisReply.Array) array).replies().stream().map(SplitKeyListingTest::text);
  }

  private static String text(RedisReply bulk) {
    return ((RedisReply.Bulk) bulk).value().toUtf8();
  }
}
