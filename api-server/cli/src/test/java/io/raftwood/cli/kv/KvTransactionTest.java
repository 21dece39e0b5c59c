package io.raftwood.cli.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.cli.CliRun;
import io.raftwood.server.http.RunningEndpoint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code raftwood kv txn} against the HTTP edge. */
class KvTransactionTest {
  private static final String LOCK =
      """
      {"if-not":"exist","key":"lock"}

      {"then":"put","key":"lock","val":"é"}
      {"else":"get","key":"lock"}
      """;

  private RunningEndpoint node;

  @BeforeEach
  void start() throws IOException {
    node = RunningEndpoint.withTransactions();
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private CliRun txn(String lines, String... more) {
    String[] args = new String[7 + more.length];
    String[] usual = {"kv", "txn", "-", "-e", node.address(), "--timeout", "30"};
    System.arraycopy(usual, 0, args, 0, usual.length);
    System.arraycopy(more, 0, args, usual.length, more.length);
    return CliRun.withInput(lines.getBytes(StandardCharsets.UTF_8), args);
  }

  @Test
  void theExitCodeSaysWhetherTheConditionsHeld() {
    CliRun first = txn("\ufeff" + LOCK.replace("\n", "\r\n"));
    assertThat(first.exitCode()).as(first.err()).isZero();
    assertThat(first.out())
        .isEqualTo("{\"status\":200,\"branch\":\"then\"}\n{\"status\":200,\"version\":1}\n");
    CliRun second = txn(LOCK);
    assertThat(second.exitCode()).isEqualTo(5);
    assertThat(second.err()).isEmpty();
    assertThat(second.out().lines())
        .containsExactly(
            "{\"status\":200,\"branch\":\"else\",\"unmet-line\":1}",
            "{\"status\":200,\"version\":1,\"rev\":1,\"body\":\"é\"}");
  }

  @Test
  void aWriteCanDependOnTheRevisionThatAReadShows() {
    assertThat(kv("put k a --if-revision 0").exitCode()).isZero();
    assertThat(kv("get k -o json").out()).contains("\"revision\":1,");
    assertThat(kv("put k b --if-revision 1 -o json").out()).contains("\"revision\":2");

    for (String late : List.of("put k c --if-revision 0", "del k --if-revision 1")) {
      CliRun refused = kv(late);
      assertThat(refused.exitCode()).isEqualTo(5);
      assertThat(refused.err()).contains("has revision 2: nothing was changed");
    }
    assertThat(kv("del k l --if-revision 2").exitCode()).isEqualTo(2);
    assertThat(kv("del k --if-revision -1").exitCode()).isEqualTo(2);
    assertThat(kv("get k").out()).isEqualTo("b");
  }

  private CliRun kv(String command) {
    return CliRun.of(("kv " + command + " -e " + node.address()).split(" "));
  }

  @Test
  void theSameIdempotencyKeyTakesEffectOnce() {
    String raise = "{\"call\":\"hincrby\",\"tb\":\"t\",\"key\":\"n\",\"val\":1}";
    txn(raise, "--idempotency-key", "mine");
    assertThat(txn(raise, "--idempotency-key", "mine").out()).contains("\"body\":\"1\"");
    assertThat(txn(raise).out()).contains("\"body\":\"2\"");
  }

  @Test
  void aRefusalNamesTheLineOfTheFileAndSaysThatNothingWasDone() {
    txn(LOCK);
    CliRun conflict = txn("\n{\"then\":\"put\",\"key\":\"lock\",\"val\":\"x\",\"ver\":7}");
    assertThat(conflict.exitCode()).isEqualTo(5);
    assertThat(conflict.err()).contains("line 2: version-conflict; nothing was done");
    CliRun malformed = txn("\n\n{\"then\":\"putt\"}");
    assertThat(malformed.exitCode()).isEqualTo(1);
    assertThat(malformed.err()).contains("line 3: no such call in a transaction; nothing was done");
    assertThat(txn("\n \n").err()).contains("the transaction is empty");
  }
}
