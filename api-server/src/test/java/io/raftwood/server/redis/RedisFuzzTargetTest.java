package io.raftwood.server.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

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
    int replies = "$-1\r\n+OK\r\n$5\r\nvalue\r\n".length();
    assertThat(target.run(input)).isEqualTo(replies);
    assertThat(target.run(input)).isEqualTo(replies);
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
