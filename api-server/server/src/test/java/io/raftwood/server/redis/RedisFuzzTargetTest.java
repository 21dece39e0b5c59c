package io.raftwood.server.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.raftwood.redis.machine.CommandTable;
import io.raftwood.redis.syntax.CommandSignature;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The fuzzer's target on seeded input, without the fuzzer. */
class RedisFuzzTargetTest {
  private static RedisFuzzTarget target;

  private final Random random = new Random(1);

  @BeforeAll
  static void start() throws IOException {
    target = new RedisFuzzTarget();
  }

  @AfterAll
  static void stop() {
    target.close();
  }

  @Test
  void everyInputMeetsAnEmptyStore() throws IOException, InterruptedException {
    byte[] input = "GET k\r\nSET k value\r\nGET k\r\n".getBytes(StandardCharsets.US_ASCII);
    String replies = "$-1\r\n+OK\r\n$5\r\nvalue\r\n";
    assertThat(target.run(input)).isEqualTo(replies);
    assertThat(target.run(input)).isEqualTo(replies);
  }

  @Test
  void theSeedsOfListsAndStreamsSucceedAlsoInScripts() throws IOException, InterruptedException {
    String prelude = target.run(new byte[] {Byte.MIN_VALUE});
    assertThat(prelude).doesNotContain("\n-");
    for (String shape : FuzzInput.SHAPES) {
      for (boolean scripted : new boolean[] {false, true}) {
        String reply = target.run(FuzzInput.seed(shape, scripted)).substring(prelude.length());
        assertThat(reply).as(shape).isNotEmpty().doesNotStartWith("-");
      }
    }
  }

  @Test
  void everyCommandOfListsAndStreamsHasASeed() {
    assertThat(CommandTable.forms())
        .extracting(CommandSignature::name)
        .filteredOn(name -> name.matches("x.*|b?(l|rp).*") && !name.equals("lcs"))
        .hasSizeGreaterThan(30)
        .allMatch(name ->
            FuzzInput.SHAPES.stream()
                .anyMatch(shape -> shape.startsWith(name.replace('|', ' ') + " ")));
  }

  @Test
  void randomCommandsRaiseNoError() {
    for (int i = 0; i < 500; i++) {
      byte[] input = new byte[1 + random.nextInt(100)];
      random.nextBytes(input);
      input[0] |= Byte.MIN_VALUE;
      play(input);
    }
  }

  @Test
  void damagedDialoguesRaiseNoError() {
    for (Dialogue dialogue : Dialogue.all()) {
      byte[] input = dialogue.sent().getBytes(StandardCharsets.ISO_8859_1);
      for (int i = 0; i < 3; i++) {
        input[random.nextInt(input.length)] = (byte) random.nextInt(128);
        play(input);
      }
    }
  }

  private static void play(byte[] input) {
    assertThatCode(() -> target.run(input))
        .as(() -> HexFormat.of().formatHex(input))
        .doesNotThrowAnyException();
  }
}
