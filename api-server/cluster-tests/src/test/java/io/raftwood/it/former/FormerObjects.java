package io.raftwood.it.former;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Changes the Redis keys of the fixtures of {@link FormerDataIT}. */
final class FormerObjects {
  /** Enough to outgrow what is read inline and cached in one piece. */
  private static final int ADDED = 1200;

  /** One in each of the two groups. */
  private static final List<String> TAGS = List.of("{a}", "{user:1001}");

  private final RespClient redis;

  FormerObjects(RespClient redis) {
    this.redis = redis;
  }

  /** From level 7 on a small hash is ordered, and scanned in one page, until it has been large. */
  void outgrowOrder() throws IOException {
    List<String> page = ask("HSCAN hash:{0} 0 COUNT 5");
    assertThat(page).startsWith("0");
    assertThat(ask("HSET hash:{0}" + repeated(" new-%d new"))).containsExactly(":" + ADDED);
    assertThat(ask("HDEL hash:{0}" + repeated(" new-%d"))).containsExactly(":" + ADDED);
    assertThat(ask("HSCAN hash:{0} 0 COUNT 1000")).containsExactlyInAnyOrderElementsOf(page);
  }

  void assertChangeable() throws IOException {
    scanWhileResizing("HSCAN hash:{0}", "HSET hash:{0}", " new-%d new", "HDEL hash:{0}");
    scanWhileResizing("SSCAN set:0", "SADD set:0", " new-%d", "SREM set:0");
    scanWhileResizing("ZSCAN queue", "ZADD queue", " 77.5 new-%d", "ZREM queue");
    popFromBothEnds();
  }

  /** The script was loaded before any split, and this build has never been sent its text. */
  void assertScriptStored() throws IOException {
    String sha = ask("GET enqueue-sha").get(0);
    assertThat(ask("SCRIPT EXISTS " + sha)).containsExactly(":1");
    for (String tag : TAGS) {
      assertThat(ask("EVALSHA %s 2 %s:jobs %s:job-count new".formatted(sha, tag, tag)))
          .containsExactly(":3");
      assertThat(ask("LRANGE " + tag + ":jobs 0 -1"))
          .containsExactly("2 in a transaction", "3 new");
    }
  }

  /** The types of feature level 6 go on where they were. */
  void assertTaggedChangeable() throws IOException {
    for (String tag : TAGS) {
      drainList(tag + ":list");
      consumeStream(tag + ":stream");
      assertThat(ask("SETBIT " + tag + ":bits 37 0")).containsExactly(":1");
      assertThat(ask("BITCOUNT " + tag + ":bits")).containsExactly(":35");
      assertThat(ask("PFADD " + tag + ":visitors visitor-1 guest-36")).containsExactly(":0");
      assertThat(ask("PFADD " + tag + ":visitors new")).containsExactly(":1");
      assertThat(ask("GEOADD " + tag + ":places 7.7 47.5 new")).containsExactly(":1");
      assertThat(ask("GEOSEARCH " + tag + ":places FROMMEMBER new BYRADIUS 1 km"))
          .containsExactlyInAnyOrder("new", "place-7");
      assertThat(ask("SELECT 15")).containsExactly("+OK");
      assertThat(ask("MOVE " + tag + ":moved-late 0")).containsExactly(":1");
      assertThat(ask("SELECT 0")).containsExactly("+OK");
      assertThat(ask("LRANGE " + tag + ":moved-late 0 -1")).containsExactly("x", "y", "z");
    }
    assertThat(ask("PFADD dense 1 2500")).containsExactly(":0");
  }

  /** The hashes of feature level 7 keep their order, and their fields' expiries can be changed. */
  void assertFieldsChangeable() throws IOException {
    assertThat(ask("SELECT 7")).containsExactly("+OK");
    for (String name : List.of("early", "late")) {
      assertThat(ask("HSET " + name + ":ordered banana 6 mango 7")).containsExactly(":1");
      assertThat(ask("HKEYS " + name + ":ordered"))
          .containsExactly("zebra", "mango", "fig", "apple", "banana");
      assertThat(ask("HPERSIST " + name + ":expiring FIELDS 3 a b c"))
          .containsExactly(":-2", ":-1", ":1");
      assertThat(ask("HPEXPIREAT " + name + ":expiring 1 XX FIELDS 2 c d"))
          .containsExactly(":0", ":2");
      assertThat(ask("HKEYS " + name + ":expiring")).containsExactly("c", "b");
    }
  }

  private void drainList(String list) throws IOException {
    List<String> expected = new ArrayList<>(ask("LRANGE " + list + " 0 -1"));
    expected.add(0, "head");
    assertThat(ask("LPUSH " + list + " head")).containsExactly(":" + expected.size());
    expected.add("tail");
    assertThat(ask("RPUSH " + list + " tail")).containsExactly(":" + expected.size());
    expected.add(expected.indexOf("item-10"), "middle");
    assertThat(ask("LINSERT " + list + " BEFORE item-10 middle"))
        .containsExactly(":" + expected.size());
    assertThat(ask("LPOP " + list + " 1000")).isEqualTo(expected);
    assertThat(ask("EXISTS " + list)).containsExactly(":0");
  }

  /** Entries up to 18-1 were delivered. Of those pending, 1-1 was trimmed and 5-1 deleted. */
  private void consumeStream(String stream) throws IOException {
    assertThat(ask("XADD " + stream + " 36-* item new")).containsExactly("36-2");
    assertThat(ask("XREADGROUP GROUP group-1 cy COUNT 1 STREAMS " + stream + " >"))
        .startsWith(stream, "19-1", "item", "19");
    assertThat(ask("XACK " + stream + " group-1 2-1 3-1 4-1")).containsExactly(":2");
    assertThat(ask("XAUTOCLAIM " + stream + " group-1 cy 0 0 COUNT 4 JUSTID"))
        .containsExactly("8-1", "6-1", "7-1", "1-1", "5-1");
  }

  /** A scan returns each element that is there throughout exactly once. */
  private void scanWhileResizing(String scan, String add, String element, String remove)
      throws IOException {
    List<String> before = ask(scan + " 0 COUNT 1000");
    List<String> seen = new ArrayList<>(List.of("0"));
    String cursor = "0";
    int pages = 0;
    do {
      List<String> page = ask(scan + " " + cursor + " COUNT 5 MATCH [^n]*");
      cursor = page.get(0);
      seen.addAll(page.subList(1, page.size()));
      if (++pages <= 4) {
        String resize = pages % 2 == 1 ? add + repeated(element) : remove + repeated(" new-%d");
        assertThat(ask(resize)).containsExactly(":" + ADDED);
      }
    } while (!cursor.equals("0"));
    assertThat(pages).as("pages of " + scan).isGreaterThan(4);
    assertThat(seen).as(scan).isEqualTo(before);
    assertThat(ask(scan + " 0 COUNT 1000")).isEqualTo(before);
  }

  private void popFromBothEnds() throws IOException {
    List<String> left = ask("ZRANGE zset 0 -1 WITHSCORES");
    assertThat(left).hasSizeGreaterThan(1000);
    while (left.size() > 100) {
      assertThat(ask("ZPOPMIN zset 40")).isEqualTo(left.subList(0, 80));
      assertThat(ask("ZPOPMAX zset")).isEqualTo(left.subList(left.size() - 2, left.size()));
      left = left.subList(80, left.size() - 2);
      assertThat(ask("ZADD zset 1000 last")).containsExactly(":1");
      assertThat(ask("ZRANK zset last")).containsExactly(":" + left.size() / 2);
      assertThat(ask("ZPOPMAX zset")).containsExactly("last", "1000");
      assertThat(ask("ZRANGE zset 0 -1 WITHSCORES")).isEqualTo(left);
    }
  }

  private static String repeated(String element) {
    return IntStream.range(0, ADDED).mapToObj(element::formatted).collect(Collectors.joining());
  }

  /** The lines of the reply, without the lengths of arrays and strings. */
  private List<String> ask(String command) throws IOException {
    return redis.ask(command.split(" ")).lines().filter(line -> !line.matches("[*$].*")).toList();
  }
}
