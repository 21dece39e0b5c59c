package io.raftwood.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.server.http.RunningEndpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A frozen host takes connections and says nothing: the others answer in the time given. */
@Tag("long")
class SilentNodeTest {
  private ServerSocket silent;
  private RunningEndpoint healthy;

  @BeforeEach
  void start() throws IOException {
    silent = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
    healthy = RunningEndpoint.start();
  }

  @AfterEach
  void stop() throws IOException {
    silent.close();
    healthy.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kv put k v",
        "kv keys",
        "tree create t",
        "admin status",
        "admin groups list",
        "admin leader balance",
        "user list"
      })
  void theNextNodeIsAsked(String command) {
    CliRun run = run(command);
    assertThat(run.exitCode()).as(run.err()).isZero();
  }

  @Test
  void aWriteThatNobodyElseTakesIsUnknown() {
    CliRun run = CliRun.of("kv", "put", "k", "v", "-e", silent(), "--timeout", "1");
    assertThat(run.exitCode()).isEqualTo(6);
    assertThat(run.err()).contains("--idempotency-key");
  }

  @Test
  void aReadThatNobodyElseTakesIsUnavailable() {
    CliRun get = CliRun.of("kv", "get", "k", "-e", silent(), "--timeout", "1");
    assertThat(get.exitCode()).isEqualTo(3);
    CliRun status = CliRun.of("admin", "status", "-e", silent(), "--timeout", "1");
    assertThat(status.exitCode()).isEqualTo(3);
    assertThat(status.err()).contains(silent() + ": ");
  }

  private String silent() {
    return "127.0.0.1:" + silent.getLocalPort();
  }

  private CliRun run(String command) {
    List<String> arguments = new ArrayList<>(List.of(command.split(" ")));
    arguments.addAll(List.of("-e", silent() + "," + healthy.address(), "--timeout", "6"));
    return CliRun.of(arguments.toArray(new String[0]));
  }
}
