package io.raftwood.bench.torture.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.fixtures.LoopbackServer;
import io.raftwood.bench.servers.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which connections of a process are redirected. */
class DetoursIT {
  private static final String PYTHON = "/usr/bin/python3";
  private static final String CALLER =
      """
      import socket, sys
      address = ("127.0.0.1", int(sys.argv[1]))
      print(socket.create_connection(address).getpeername()[1])
      with socket.create_server(address):
          print(socket.create_connection(address).getpeername()[1])
      """;

  @TempDir Path directory;

  @Test
  void connectionsTakeTheDetourUnlessTheProcessHasBoundThePort() throws IOException {
    Assumptions.assumeTrue(
        Files.isExecutable(Path.of(PYTHON)) && Files.isExecutable(Path.of("/usr/bin/cc")),
        "needs python3 and gcc");
    try (LoopbackServer relay = LoopbackServer.ofLines(line -> line)) {
      int port = FreePorts.consecutive(1);
      int detour = relay.address().getPort();
      List<String> command = new ArrayList<>(List.of("env"));
      Detours.compile(directory)
          .environment(Map.of(port, detour))
          .forEach((variable, value) -> command.add(variable + "=" + value));
      command.addAll(List.of(PYTHON, "-", Integer.toString(port)));
      assertThat(SystemCommand.run(command, CALLER)).isEqualTo(detour + "\n" + port + "\n");
    }
  }
}
