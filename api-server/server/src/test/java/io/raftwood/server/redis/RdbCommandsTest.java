package io.raftwood.server.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.cluster.user.Role;
import io.raftwood.server.client.AuditLines;
import io.raftwood.server.client.settings.AccessSettings;
import io.raftwood.server.http.TestServer;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code DUMP}, {@code RESTORE} and {@code SYNC} at the port. */
class RdbCommandsTest {
  private static final String OK = "+OK\r\n";

  private TestRedis server;
  private RespClient client;

  @BeforeEach
  void start() throws IOException {
    server =
        TestRedis.inMemory(
            TestServer.settings().with(new AccessSettings(true, 1_000, Optional.empty())));
    server.http.user("default", "pd", Role.READ, Role.WRITE, Role.ADMIN);
    server.http.user("anna", "pa", Role.READ, Role.WRITE);
    client = server.connect();
    client.ask("AUTH", "pd");
  }

  @AfterEach
  void stop() throws IOException {
    client.close();
    server.close();
  }

  @Test
  void restoreHasTheOptionsOfRedis() throws IOException {
    String payload = payloadOfList("v");
    assertThat(client.ask("RESTORE", "k", "5000", payload, "IDLETIME", "1")).isEqualTo(OK);
    assertThat(client.ask("PTTL", "k")).isEqualTo(":5000\r\n");
    assertThat(client.ask("RESTORE", "k", "0", payload)).startsWith("-BUSYKEY");
    assertThat(client.ask("RESTORE", "k", "5000", payload, "REPLACE", "ABSTTL")).isEqualTo(OK);
    assertThat(client.ask("RESTORE", "k", "-1", payload)).startsWith("-ERR Invalid TTL");
    assertThat(client.ask("RESTORE", "k", "" + Long.MAX_VALUE, payload)).contains("invalid expire");
    assertThat(client.ask("RESTORE", "k", "0", payload, "FREQ", "256")).contains("Invalid FREQ");
    assertThat(client.ask("RESTORE", "k", "0", payload, "FREQ")).contains("syntax error");
    assertThat(client.ask("RESTORE", "k", "0", payload + "x")).contains("checksum are wrong");
    assertThat(client.ask("EVAL", "redis.call('restore', 'k', 0, ARGV[1])", "0", payload))
        .contains("not allowed");
    assertThat(client.ask("DUMP", "k")).isEqualTo("$-1\r\n");
  }

  @Test
  void smallAndLargePayloadsKeepTheirOrderInAPipeline() throws IOException {
    String small = RespClient.request("RESTORE", "k", "0", payloadOfList("v"), "REPLACE");
    String large =
        RespClient.request("RESTORE", "k", "0", payloadOfList("v".repeat(20_000)), "REPLACE");
    String push = "RPUSH k w\r\n";
    client.send(small + push + large + push + "GET none\r\n" + small + push + "QUIT\r\n");
    assertThat(client.rest().lines())
        .containsExactly("+OK", ":2", "+OK", ":2", "$-1", "+OK", ":2", "+OK");
  }

  @Test
  void aBadPayloadFailsItsWholeTransaction() throws IOException {
    assertThat(replaceInTransaction(payloadOfList("v"))).isEqualTo("*2\r\n:0\r\n" + OK);
    assertThat(replaceInTransaction("bad")).startsWith("-ERR DUMP payload");
    assertThat(client.ask("LLEN", "k")).isEqualTo(":1\r\n");
  }

  @Test
  void syncIsForAdminsAndSaysWhyItFails() throws IOException {
    client.ask("AUTH", "anna", "pa");
    assertThat(client.ask("SYNC")).startsWith("-NOPERM");
    client.ask("AUTH", "pd");
    assertThat(client.ask("PSYNC", "?", "-1")).startsWith("-NOMASTERLINK");
    assertThat(client.ask("REPLCONF", "rdb-filter-only", "functions")).startsWith("-ERR");
    assertThat(client.ask("SYNC")).startsWith("-TRYAGAIN no RDB file was made: ");
  }

  @Test
  void everySyncIsInTheAuditLogBeforeItsFileIsSent() throws IOException {
    try (AuditLines lines = new AuditLines();
        RespClient other = server.connect()) {
      other.ask("SYNC");
      other.ask("AUTH", "anna", "pa");
      other.ask("SYNC");
      other.ask("AUTH", "pd");
      other.ask("SYNC");
      server.serveSync(reply -> reply.beginFile(0, () -> {}));
      assertThat(client.send("SYNC\r\n").line()).startsWith("$0");
      assertThat(lines.take())
          .containsExactly(
              "action=sync outcome=unauthorized user=",
              "action=sync outcome=forbidden user=anna",
              "action=sync outcome=refused user=default",
              "action=sync outcome=ok user=default");
    }
  }

  @Test
  void theWholeFileIsSentEvenIfRepliesAreOff() throws IOException {
    server.serveSync(reply ->
        new PrintStream(reply.beginFile(6, () -> {}), true, StandardCharsets.UTF_8)
            .print("file\r\n"));
    client.ask("AUTH", "pd");
    assertThat(client.send("CLIENT REPLY OFF\r\nSET k v\r\nSYNC\r\n").line()).startsWith("$6");
    assertThat(client.line()).startsWith("file");
  }

  @Test
  void oneFileIsSentAtATimeUntilItsClientLeaves() throws IOException {
    CompletableFuture<Void> stopped = new CompletableFuture<>();
    server.serveSync(reply -> {
      try (PrintStream file =
          new PrintStream(reply.beginFile(1L << 40, () -> {}), false, StandardCharsets.UTF_8)) {
        Stream.generate(() -> new byte[1 << 16]).forEach(file::writeBytes);
      } finally {
        stopped.complete(null);
      }
    });
    try (RespClient first = server.connect()) {
      first.ask("AUTH", "pd");
      assertThat(first.send("SYNC\r\n").line()).startsWith("$" + (1L << 40));
      assertThat(client.ask("SYNC")).contains("already sending");
    }
    assertThat(stopped).succeedsWithin(Duration.ofMinutes(1));
  }

  private String replaceInTransaction(String payload) throws IOException {
    client.ask("MULTI");
    client.ask("DEL", "k");
    client.ask("RESTORE", "k", "0", payload);
    return client.ask("EXEC");
  }

  private String payloadOfList(String element) throws IOException {
    client.ask("DEL", "source");
    client.ask("RPUSH", "source", element);
    String reply = client.ask("DUMP", "source");
    return reply.substring(reply.indexOf('\n') + 1, reply.length() - 2);
  }
}
