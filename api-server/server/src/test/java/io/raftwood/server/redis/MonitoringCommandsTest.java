package io.raftwood.server.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.raftwood.bench.client.RespClient;
import io.raftwood.cluster.user.Role;
import io.raftwood.fixtures.Await;
import io.raftwood.server.client.settings.AccessSettings;
import io.raftwood.server.http.TestServer;
import io.raftwood.server.redis.command.Statistics;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code MONITOR}, {@code CLIENT LIST}, and the fields of {@code INFO} that dashboards read. */
class MonitoringCommandsTest {
  private static final String OK = "+OK\r\n";

  private TestRedis server;
  private RespClient admin;
  private RespClient client;

  @BeforeEach
  void start() throws IOException {
    server =
        TestRedis.inMemory(
            TestServer.settings().with(new AccessSettings(true, 1_000, Optional.empty())));
    server.http.user("root", "secret", Role.ADMIN);
    server.http.user("anna", "secret", Role.READ, Role.WRITE);
    admin = server.connect();
    client = server.connect();
    admin.ask("AUTH", "root", "secret");
    client.ask("AUTH", "anna", "secret");
  }

  @AfterEach
  void stop() throws IOException {
    admin.close();
    client.close();
    server.close();
  }

  /** The next line of the monitor as its database and arguments. */
  private String shown() throws IOException {
    return admin
        .reply()
        .strip()
        .replaceFirst("^\\+\\d{10}\\.\\d{6} \\[(\\d+) 127.0.0.1:\\d+]", "$1")
        .replace('"', '\'');
  }

  @Test
  void aMonitorSeesEachRequestOnceUntilItResets() throws IOException {
    assertThat(admin.ask("MONITOR")).isEqualTo(OK);
    assertThat(admin.ask("MONITOR")).isEqualTo(OK);
    assertThat(shown()).isEqualTo("0 'MONITOR'");
    client.send("SELECT 2\r\nSET k \"\\r\\n\\xff\\\"\"\r\nget k\r\nDEL k\r\n");
    assertThat(List.of(shown(), shown(), shown(), shown()))
        .containsExactly(
            "0 'SELECT' '2'", "2 'SET' 'k' '\\r\\n\\xff\\''", "2 'get' 'k'", "2 'DEL' 'k'");
    client.ask("SET", "k", "v".repeat(100_000), "NX");
    assertThat(shown()).hasSizeLessThan(17_000).endsWith(" more bytes)' '... (1 more arguments)'");
    assertThat(admin.ask("RESET")).isEqualTo("+RESET\r\n");
    assertThat(admin.send("QUIT\r\n").rest()).isEqualTo(OK);
  }

  @Test
  void aMonitorSeesNoPassword() throws IOException {
    admin.ask("MONITOR");
    client.send("AUHT secret\r\nAUTH anna secret\r\nHELLO 2 AUTH anna secret\r\n");
    client.send("CONFIG SET requirepass secret\r\nACL SETUSER x >secret\r\n");
    assertThat(List.of(shown(), shown(), shown(), shown()))
        .allMatch(line -> line.endsWith("'(redacted)'") && !line.contains("secret"));
  }

  @Test
  void onlyAdminsMonitor() throws IOException {
    assertThat(client.ask("MONITOR")).startsWith("-NOPERM ");
    admin.ask("MONITOR");
    // The last admin cannot lose the role.
    server.http.user("successor", "secret", Role.ADMIN);
    server.http.user("root", "secret", Role.READ);
    client.ask("SET", "k", "v");
    assertThat(admin.rest()).isEmpty();
  }

  @Test
  void aSlowMonitorIsClosed() throws IOException {
    admin.ask("MONITOR");
    String text = "\0".repeat(4096);
    for (int i = 0; i < 2000; i++) {
      assertThat(client.ask("ECHO", text)).contains(text);
    }
    assertThat(info()).containsEntry("connected_clients", "1");
  }

  @Test
  void clientsAreListedAndKilledByFilters() throws IOException {
    String id = client.ask("CLIENT", "ID").substring(1).strip();
    client.ask("WATCH", "k");
    client.ask("MULTI");
    client.ask("GET", "k");
    assertThat(admin.ask("CLIENT", "LIST", "ID", "999", id))
        .containsOnlyOnce("id=")
        .contains(" flags=x ", " multi=1 watch=1 ", " cmd=get user=anna ", " idle=");
    assertThat(admin.ask("CLIENT", "LIST", "TYPE", "normal"))
        .contains("cmd=get", "cmd=client|list");
    Await.until(
        Duration.ofMinutes(1),
        () -> "the client is a second old",
        () ->
            assertDoesNotThrow(() -> admin.ask("CLIENT", "KILL", "MAXAGE", "1")).equals(":1\r\n"));
    assertThat(client.rest()).isEmpty();
  }

  @Test
  void infoAndHelloTellTheSameVersion() throws IOException {
    assertThat(info()).containsEntry("redis_version", "7.4.0");
    assertThat(client.ask("HELLO")).contains("7.4.0");
  }

  @Test
  void infoHasRatesAndSizes() throws IOException {
    Statistics statistics = server.context().metrics().statistics();
    statistics.sample(0);
    client.ask("EVAL", "return 1", "0");
    statistics.sample(TimeUnit.MILLISECONDS.toNanos(500));
    Map<String, String> info = info();
    assertThat(info)
        .containsEntry("instantaneous_ops_per_sec", "2")
        .containsKeys("os", "arch_bits", "uptime_in_days", "maxclients");
    long used = Long.parseLong(info.get("used_memory"));
    assertThat(Long.parseLong(info.get("used_memory_peak"))).isGreaterThanOrEqualTo(used);
    assertThat(Long.parseLong(info.get("used_memory_lua"))).isPositive();
    assertThat(info.get("used_memory_human")).matches("\\d{1,4}\\.\\d\\d[MG]");
    assertThat(List.of("used_cpu_user", "mem_fragmentation_ratio", "total_system_memory"))
        .allMatch(field -> info.containsKey(field) == info.get("os").startsWith("Linux"));
  }

  private Map<String, String> info() throws IOException {
    return client
        .ask("INFO")
        .lines()
        .map(line -> line.split(":", 2))
        .filter(pair -> pair.length == 2)
        .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
  }
}
