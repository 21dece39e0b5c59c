package io.raftwood.bench.servers;

import io.raftwood.bench.wire.Dialect;
import io.raftwood.bench.wire.NatsRequests;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Three NATS servers with a key-value bucket of JetStream on all of them. */
final class NatsServers {
  private static final int SERVERS = 3;
  private static final int RESPONSE_MILLIS = 3_000;

  private static final String STREAM =
      ("{'name':'KV_%1$s','subjects':['$KV.%1$s.>'],'storage':'file','num_replicas':3,"
              + "'max_msgs_per_subject':1,'discard':'new','allow_direct':true,"
              + "'allow_rollup_hdrs':true,'deny_delete':true}")
          .formatted(NatsRequests.BUCKET)
          .replace('\'', '"');

  private NatsServers() {}

  static List<Peer> start(Path program, Path directory, ServerGroup servers)
      throws IOException, InterruptedException {
    int firstPort = FreePorts.consecutive(2 * SERVERS);
    String routes =
        IntStream.range(0, SERVERS)
            .mapToObj(server -> "nats://127.0.0.1:" + (firstPort + SERVERS + server))
            .collect(Collectors.joining(","));
    for (int server = 0; server < SERVERS; server++) {
      Path home = Files.createDirectories(directory.resolve("nats-" + server));
      Path settings = home.resolve("nats.conf");
      Files.writeString(
          settings,
          "server_name: n%d%nlisten: \"127.0.0.1:%d\"%njetstream { store_dir: \"%s\" }%n"
                  .formatted(server, firstPort + server, home)
              + "cluster { name: bench, listen: \"127.0.0.1:%d\", routes: [%s] }%n"
                  .formatted(firstPort + SERVERS + server, routes));
      servers.start(List.of(program.toString(), "-c", settings.toString()), home.resolve("log"));
    }
    List<InetSocketAddress> endpoints = FreePorts.endpoints(firstPort, SERVERS);
    Probe.await("JetStream's bucket", () -> makesBucket(endpoints.get(0)));
    Probe.await("nats", endpoints, Dialect.NATS);
    return List.of(
        new InstalledPeer(
            "nats",
            "3 servers of JetStream, acknowledged when a majority has the write, which is synced"
                + " within two minutes: a power cut loses what was acknowledged;"
                + " get-plain is any server's own state",
            endpoints,
            Dialect.NATS,
            Map.of(
                ComparedWorkload.PUT,
                Optional.empty(),
                ComparedWorkload.GET_PLAIN,
                Optional.empty()),
            servers));
  }

  private static boolean makesBucket(InetSocketAddress endpoint) throws IOException {
    try (Socket socket = new Socket()) {
      socket.connect(endpoint, RESPONSE_MILLIS);
      socket.setSoTimeout(RESPONSE_MILLIS);
      String request =
          "CONNECT {\"verbose\":false}\r\nSUB made 1\r\nPUB $JS.API.STREAM.CREATE.KV_%s made %d\r\n%s\r\n"
              .formatted(NatsRequests.BUCKET, STREAM.length(), STREAM);
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      InputStream input = socket.getInputStream();
      StringBuilder response = new StringBuilder();
      byte[] bytes = new byte[RESPONSE_MILLIS];
      while (!response.toString().matches("(?s).*stream_create_response.*}\r\n")) {
        int read = input.read(bytes);
        if (read < 0) {
          return false;
        }
        response.append(new String(bytes, 0, read, StandardCharsets.ISO_8859_1));
      }
      return response.indexOf("\"error\"") < 0;
    }
  }
}
