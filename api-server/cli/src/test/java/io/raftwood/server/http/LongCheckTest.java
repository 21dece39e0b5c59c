package io.raftwood.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.cli.CliRun;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LongCheckTest {
  /** A model of a large group: its hash takes longer than a request may. */
  @Test
  void theCommandFollowsACheckBeyondTheRequestTimeout() throws IOException {
    try (TestServer hasty = new TestServer(TestServer.settings().with(TestServer.briefly()))) {
      CompletableFuture<Void> hashed = new CompletableFuture<>();
      hasty.admin.checksEndWith(hashed);
      CompletableFuture<CliRun> command =
          CompletableFuture.supplyAsync(
              () -> CliRun.of("admin", "check", "-e", "127.0.0.1:" + hasty.port()),
              task -> new Thread(task).start());
      TestServer.await("the check begins", () -> hashed.getNumberOfDependents() > 0);
      assertThat(hasty.ask("POST", "/admin/check").header("Error")).isEqualTo("no-quorum");
      hashed.complete(null);
      assertThat(command.join().out()).containsPattern("data-0 +n1 +5 +ab +equal");
    }
  }
}
