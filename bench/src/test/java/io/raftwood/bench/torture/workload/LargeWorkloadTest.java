package io.raftwood.bench.torture.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.fixtures.LoopbackServer;
import io.raftwood.bench.torture.check.CheckResult;
import io.raftwood.bench.torture.timeline.Timeline;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** A client's first put fails, its second is acknowledged, and then its key is read. */
class LargeWorkloadTest {
  private static final String UNKNOWN = "outcome-unknown";

  private final List<String> puts = new CopyOnWriteArrayList<>();

  @Test
  void aPutOfUnknownOutcomeMayTakeEffectAfterALaterOne() throws IOException {
    assertThat(verdict(UNKNOWN, 1, sent -> ok(2, sent.get(0))))
        .isEqualTo(CheckResult.Status.PASSED);
  }

  @Test
  void theVersionTellsAStaleReadFromALatePut() throws IOException {
    assertThat(verdict(UNKNOWN, 2, sent -> ok(1, sent.get(0))))
        .isEqualTo(CheckResult.Status.FAILED);
  }

  @Test
  void aRefusedPutMustNotTakeEffect() throws IOException {
    assertThat(verdict("overloaded", 2, sent -> ok(2, sent.get(1))))
        .isEqualTo(CheckResult.Status.FAILED);
  }

  @Test
  void anAcknowledgedPutMustNotBeLost() throws IOException {
    assertThat(verdict(UNKNOWN, 1, sent -> error("not-found")))
        .isEqualTo(CheckResult.Status.FAILED);
  }

  @Test
  void aValueMustBeIntact() throws IOException {
    assertThat(verdict(UNKNOWN, 1, sent -> ok(1, sent.get(1).replaceFirst("c$", "x"))))
        .isEqualTo(CheckResult.Status.FAILED);
  }

  private CheckResult.Status verdict(
      String firstError, int secondVersion, Function<List<String>, String> read)
      throws IOException {
    try (LoopbackServer node =
        new LoopbackServer(request -> {
          if (request.startsWith("GET")) {
            return puts.size() < 2 ? error("no-quorum") : read.apply(puts);
          }
          puts.add(request.substring(request.indexOf("\r\n\r\n") + 4));
          return puts.size() < 2 ? error(firstError) : ok(secondVersion, "");
        })) {
      Endpoints endpoints =
          new Endpoints(List.of(node.address()), Duration.ofSeconds(30), new Timeline(), 7);
      LargeWorkload workload = new LargeWorkload();
      try (Workload.Client client = workload.client(endpoints, 0)) {
        while (puts.size() < 2) {
          client.step();
        }
      }
      workload.finish(endpoints);
      return workload.check().get(0).status();
    }
  }

  private static String ok(int version, String value) {
    return LoopbackServer.response("200 OK\r\nVersion: " + version, value);
  }

  private static String error(String token) {
    return LoopbackServer.response("404 Not Found\r\nError: " + token, "");
  }
}
