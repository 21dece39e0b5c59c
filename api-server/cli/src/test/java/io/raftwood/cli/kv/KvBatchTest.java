package io.raftwood.cli.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.cli.CliRun;
import io.raftwood.server.http.RunningEndpoint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code raftwood kv batch} against the HTTP edge. */
class KvBatchTest {
  private RunningEndpoint node;

  @BeforeEach
  void start() throws IOException {
    node = RunningEndpoint.start();
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private String[] args(String... command) {
    List<String> args = new ArrayList<>(List.of("kv"));
    args.addAll(Arrays.asList(command));
    args.addAll(List.of("-e", node.address(), "--timeout", "30"));
    return args.toArray(String[]::new);
  }

  private CliRun batch(String lines, String... options) {
    List<String> command = new ArrayList<>(List.of("batch", "-"));
    command.addAll(List.of(options));
    return CliRun.withInput(
        lines.getBytes(StandardCharsets.UTF_8), args(command.toArray(String[]::new)));
  }

  private static String puts(int count) {
    StringBuilder lines = new StringBuilder();
    for (int i = 1; i <= count; i++) {
      lines.append("{\"call\":\"put\",\"key\":\"k").append(i).append("\",\"val\":\"v\"}\n");
    }
    return lines.toString();
  }

  @Test
  void aMisspelledIdempotencyKeyIsNotCoveredUpByOneOfTheCommand() {
    CliRun run = batch("{\"call\":\"put\",\"key\":\"k\",\"val\":\"v\",\"idempotency_key\":\"a\"}");
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.out()).contains("misspelled-guard:idempotency_key");
  }

  @Test
  void moreLinesThanARequestHoldsAreAllAnswered() {
    CliRun run = batch(puts(2500));
    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(run.err()).isEmpty();
    assertThat(run.out().lines()).hasSize(2500).containsOnly("{\"status\":200,\"version\":1}");
    assertThat(CliRun.of(args("get", "k2500")).out()).isEqualTo("v");
  }

  @Test
  void aLineFailsAloneAndTheExitCodeSaysSo() {
    CliRun run = batch(puts(1) + "{\"call\":\"get\",\"key\":\"none\"}\n" + puts(1));
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.out().lines())
        .containsExactly(
            "{\"status\":200,\"version\":1}",
            "{\"status\":404,\"version\":0,\"error\":\"not-found\"}",
            "{\"status\":200,\"version\":2}");
    assertThat(run.err()).contains("1 of 3 lines failed");
  }

  @Test
  void aMalformedLineIsNamedByItsNumberInTheFile() {
    CliRun run = batch(puts(1004) + "{\"call\":\"putt\"}\n" + puts(1));
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.out().lines()).hasSize(1000);
    assertThat(run.err())
        .contains("line 1005: no such call in a batch; lines 1 to 1000 were executed");
    assertThat(batch("nonsense").err()).contains("line 1: ", "nothing was done");
  }

  @Test
  void marksLineEndsAndBlankLinesMeanNothing() {
    String lines = "\ufeff" + puts(1) + "\n \n" + puts(2) + "\n\n";
    for (String saved : List.of(lines, lines.replace("\n", "\r\n"))) {
      CliRun run = batch(saved);
      assertThat(run.exitCode()).as(run.err()).isZero();
      assertThat(run.out().lines()).hasSize(3);
    }
    assertThat(batch(lines + "{\"call\":\"putt\"}").err())
        .contains("line 8: no such call in a batch; nothing was done");
  }

  @Test
  void whatCannotBeTakenExactlyIsRefusedWithItsLine() {
    String[][] refusals = {
      {"{'call':'get','key':'a'}", "line 1001: not JSON at character 2: a name in double quotes"},
      {"{\"call\":\"get\",\"key\":\"caf\u00e9\"}", "line 1001 is not UTF-8"}
    };
    for (String[] one : refusals) {
      byte[] input = (puts(1000) + one[0]).getBytes(StandardCharsets.ISO_8859_1);
      CliRun run = CliRun.withInput(input, args("batch", "-"));
      assertThat(run.exitCode()).isEqualTo(1);
      assertThat(run.err()).contains(one[1], "lines 1 to 1000 were executed");
    }
    assertThat(batch("{\"call\":\"put\",\"key\":\"n\",\"val\":1e2}").exitCode()).isZero();
    assertThat(CliRun.of(args("get", "n")).out()).isEqualTo("1e2");
  }

  @Test
  void atomicIsPassedOn() {
    assertThat(batch("{\"call\":\"get\",\"key\":\"a\"}", "--atomic").err()).contains("not-atomic");
  }
}
