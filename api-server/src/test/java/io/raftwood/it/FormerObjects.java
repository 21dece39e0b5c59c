package io.raftwood.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.server.redis.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Changes the hashes, sets and sorted sets of the fixtures of {@link FormerDataIT}. */
final class FormerObjects {
  /** Enough to outgrow what is read inline and cached in one piece. */
  private static final int ADDED = 1200;

  private final RespClient redis;

  FormerObjects(RespClient redis) {
    this.redis = redis;
  }

  void assertChangeable() throws IOException {
    scanWhileResizing("HSCAN hash:{0}", "HSET hash:{0}", " new-%d new", "HDEL hash:{0}");
    scanWhileResizing("SSCAN set:0", "SADD set:0", " new-%d", "SREM set:0");
    scanWhileResizing("ZSCAN queue", "ZADD queue", " 77.5 new-%d", "ZREM queue");
    popFromBothEnds();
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
