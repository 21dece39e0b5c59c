package io.raftwood.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.WorkAccount;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GlobPatternTest {
  @ParameterizedTest
  @CsvSource({
    "*, anything, true",
    "user:*, user:1, true",
    "user:*, users, false",
    "*:1, user:1, true",
    "*a*b*c, xaxbxbxc, true",
    "*a*b*c, xaxcxb, false",
    "h?llo, hello, true",
    "h?llo, hllo, false",
    "h[ae]llo, hallo, true",
    "h[ae]llo, hillo, false",
    "h[^e]llo, hallo, true",
    "h[^e]llo, hello, false",
    "h[a-c]llo, hbllo, true",
    "h[c-a]llo, hbllo, true",
    "h[a-c]llo, hdllo, false",
    "h\\[a, h[a, true",
    "h[\\]]a, h]a, true",
    "h[]a, ha, false",
    "h[abc, ha, true",
    "h[abc, hd, false",
    "a\\, a\\, true",
    "\\*, x, false",
  })
  void matchesAsRedisDoes(String pattern, String name, boolean matches) {
    assertThat(new GlobPattern(Bytes.utf8(pattern)).matches(Bytes.utf8(name))).isEqualTo(matches);
  }

  @Test
  void whatAllMatchesBeginWithNarrowsASearch() {
    assertThat(new GlobPattern(Bytes.utf8("us\\*er:[12]*")).prefix())
        .isEqualTo(Bytes.utf8("us*er:"));
    assertThat(GlobPattern.ALL.prefix()).isEqualTo(Bytes.EMPTY);
  }

  /** Each star would double the work of a search that tries all ways. */
  @Test
  void manyStarsAreNoTrap() {
    GlobPattern pattern = new GlobPattern(Bytes.utf8("a*".repeat(60) + "b"));
    assertThat(pattern.matches(Bytes.utf8("a".repeat(20_000)))).isFalse();
  }

  @Test
  void theMeterIsToldTheStepsAndCanEndAMatch() {
    GlobPattern pattern = new GlobPattern(Bytes.utf8("*" + "a".repeat(100) + "b"));
    Bytes name = Bytes.utf8("a".repeat(1100));
    LongAdder steps = new LongAdder();

    assertThat(pattern.matches(name, steps::add)).isFalse();

    assertThat(steps.sum()).isBetween(100_000L, 110_000L);
    WorkAccount account = WorkAccount.of(1000);
    assertThatThrownBy(() -> pattern.matches(name, account::steps))
        .isInstanceOf(WorkAccount.ExceededException.class);
  }

  @Test
  void aLastStarTakesNoSteps() {
    LongAdder steps = new LongAdder();
    assertThat(new GlobPattern(Bytes.utf8("a***")).matches(Bytes.utf8("a".repeat(999)), steps::add))
        .isTrue();
    assertThat(steps.sum()).isEqualTo(1);
  }

  /** A set of bytes becomes an object, and a request has room for millions. */
  @Test
  void aPatternIsNoLongerThanAKey() {
    assertThat(new GlobPattern(Bytes.utf8("?".repeat(65_536))).matches(Bytes.utf8("a"))).isFalse();
    assertThatThrownBy(() -> new GlobPattern(Bytes.utf8("?".repeat(65_537))))
        .isInstanceOf(RedisSyntaxException.class)
        .hasMessage("a pattern has at most 65536 bytes, not 65537");
  }
}
