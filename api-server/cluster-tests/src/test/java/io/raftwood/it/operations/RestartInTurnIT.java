package io.raftwood.it.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import io.raftwood.fixtures.Checkout;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The playbooks' restart handler, beside a node that is ready before it votes again. */
class RestartInTurnIT {
  private static final String PYTHON = "/usr/bin/python3";
  private static final String SCRIPT =
      Checkout.path("deploy/ansible/roles/raftwood/files/restart-in-turn.py").toString();

  @Test
  void aNodeRestartsOnlyOnceTheOthersVote(@TempDir Path directory) throws Exception {
    assumeTrue(Files.isExecutable(Path.of(PYTHON)), "Python is not installed");
    Path systemctl = directory.resolve("systemctl");
    Files.writeString(systemctl, "#!/bin/sh\n[ -e \"$PATH/votes\" ] && echo \"$1\"\n");
    assertThat(systemctl.toFile().setExecutable(true)).isTrue();
    AtomicInteger requests = new AtomicInteger();
    HttpServer node = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    node.createContext(
        "/readyz",
        exchange -> {
          boolean votes = requests.incrementAndGet() > 1;
          if (votes) {
            Files.writeString(directory.resolve("votes"), "");
          }
          boolean mustVote = "voter".equals(exchange.getRequestURI().getQuery());
          exchange.sendResponseHeaders(mustVote && !votes ? 503 : 200, -1);
          exchange.close();
        });
    node.start();
    try {
      String url = "http://127.0.0.1:" + node.getAddress().getPort();
      ProcessBuilder handler = new ProcessBuilder(PYTHON, SCRIPT, "30", "", url, url);
      handler.environment().put("PATH", directory.toString());
      Process run = handler.redirectErrorStream(true).start();
      assertThat(new String(run.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
          .isEqualTo("daemon-reload\nrestart\n");
      assertThat(run.waitFor()).isZero();
    } finally {
      node.stop(0);
    }
  }
}
