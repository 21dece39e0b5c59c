package io.raftwood.bench.servers;

import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.client.HustdbClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the leader, so that clients can connect to it and nothing is forwarded. */
final class Leadership {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  private static final Pattern ETCD_MEMBER = Pattern.compile("\"member_id\":\"([0-9]+)\"");

  private Leadership() {}

  /**
   * Where the leader of {@code peer} is now; everywhere, if it has none or does not tell.
   *
   * @throws IOException if a server does not respond
   */
  static List<InetSocketAddress> endpoints(Peer peer) throws IOException {
    List<InetSocketAddress> leaders = new ArrayList<>();
    for (InetSocketAddress endpoint : peer.endpoints()) {
      boolean leads =
          switch (peer.dialect()) {
            case HUSTDB -> raftwoodLeads(endpoint);
            case ETCD_JSON, ETCD_GRPC -> etcdLeads(endpoint);
            case ZOOKEEPER -> zooKeeperLeads(endpoint);
            case REDIS_NO_WAIT, REDIS, NATS -> false;
          };
      if (leads) {
        leaders.add(endpoint);
      }
    }
    return leaders.isEmpty() ? peer.endpoints() : leaders;
  }

  private static boolean raftwoodLeads(InetSocketAddress endpoint) throws IOException {
    return ask(endpoint, "GET", "/metrics", "")
        .contains("raftwood_raft_is_leader{group=\"data-0\"} 1");
  }

  /** By {@code Maintenance.Status} of its API, version 3. */
  private static boolean etcdLeads(InetSocketAddress endpoint) throws IOException {
    String status = ask(endpoint, "POST", "/v3/maintenance/status", "{}");
    Matcher self = ETCD_MEMBER.matcher(status);
    return self.find() && status.contains("\"leader\":\"" + self.group(1) + "\"");
  }

  /** By its command {@code srvr}, which is allowed by default. */
  private static boolean zooKeeperLeads(InetSocketAddress endpoint) throws IOException {
    try (Socket socket = new Socket()) {
      socket.connect(endpoint, (int) TIMEOUT.toMillis());
      socket.setSoTimeout((int) TIMEOUT.toMillis());
      socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
      byte[] response = socket.getInputStream().readAllBytes();
      return new String(response, StandardCharsets.US_ASCII).contains("Mode: leader");
    }
  }

  private static String ask(InetSocketAddress endpoint, String method, String target, String body)
      throws IOException {
    try (HustdbClient client = new HustdbClient(endpoint, TIMEOUT)) {
      HttpReply reply = client.request(method, target, body.getBytes(StandardCharsets.UTF_8));
      return reply.text();
    }
  }
}
