package io.raftwood.bench.torture.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Messages 10, 20, 30 and 40 were published at those times, and committed in this order. */
class MessageCheckTest {
  private static final List<Append> COMMITTED =
      Stream.of(10, 20, 30, 40).map(at -> new Append("c", "" + at, true, at, at + 1)).toList();

  @ParameterizedTest
  @CsvSource({
    "0, 10 20 30 40, PASSED, 4 messages",
    "15, 20 30, PASSED, 2 messages",
    "25, 20 30, PASSED, 2 messages",
    "0, , UNKNOWN, no message",
    "15, 30 40, FAILED, 20 was published after the subscription",
    "0, 10 30, FAILED, 30 was received after 10",
    "15, 20 10, FAILED, 10 was received after 20",
    "35, 40 40, FAILED, 40 was received after 40",
    "0, 10 15 20, FAILED, never committed",
    "0, 5, FAILED, never committed"
  })
  void aSubscriberReceivesAnUnbrokenRun(
      long confirmedAt, String received, CheckResult.Status status, String detail) {
    List<String> messages = received == null ? List.of() : List.of(received.split(" "));
    CheckResult result =
        MessageCheck.check(
            "test",
            Map.of("c", COMMITTED),
            List.of(new MessageCheck.Received("c", confirmedAt, messages)));
    assertThat(result.status()).isEqualTo(status);
    assertThat(result.detail()).contains(detail);
  }
}
