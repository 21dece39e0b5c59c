package io.raftwood.it.applications;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.EmbeddedCluster;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.TestSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** An operator changes a user while real libraries work as that user at each of three nodes. */
class UserChangesIT {
  private static final int WRITES = TestSettings.number("tenant-writes", 10);
  private static final Duration REVOCATION =
      Duration.ofSeconds(TestSettings.number("revocation-seconds", 120));
  private static final String WRONG_PASSWORD = "invalid username-password";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  private CommandsHere commands;

  @Test
  void grantsAndRotationsCauseNoErrorAndRevocationsReachEveryNode() throws Exception {
    Application.assumeInstalled();
    List<Integer> ports = FreePorts.take(3);
    Files.writeString(adminPassword(), "secret");
    try (Cluster cluster = EmbeddedCluster.start(spec(ports), directory)) {
      commands = new CommandsHere(cluster);
      setPassword(cluster, "add shop --databases 1 --channels shop.*", "one");
      widenAndRotate(cluster, ports);
      try (TenantClients third = new TenantClients(ports, directory, "three")) {
        third.awaitProgress(WRITES);
        assertThat(third.errors()).isEmpty();
        revoke("confine shop --databases 2", third, "no permissions to access database 1");
        revoke("rm shop", third, WRONG_PASSWORD);
      }
      user("passwd admin --keep-old", "next");
      cluster.stop(2);
      assertThat(user("list", "")).contains("s ago; unknown at n3");
    }
  }

  private void widenAndRotate(Cluster cluster, List<Integer> ports) throws IOException {
    try (TenantClients first = new TenantClients(ports, directory, "one")) {
      first.awaitProgress(WRITES);
      user("confine shop --databases 1,2 --channels shop.*,news", "");
      first.awaitProgress(WRITES);
      setPassword(cluster, "passwd shop --keep-old", "two");
      try (TenantClients second = new TenantClients(ports, directory, "two")) {
        finishRotation(first, second);
        setPassword(cluster, "passwd shop --keep-old", "three");
        revoke("drop-old-password shop", second, WRONG_PASSWORD);
      }
    }
  }

  private void finishRotation(TenantClients old, TenantClients next) {
    next.awaitProgress(WRITES);
    old.awaitProgress(WRITES);
    // At each node, one for each library, and two more for BullMQ.
    awaitOldPassword("in use by 21 connections.*");
    old.stop();
    // A library may have connected again meanwhile.
    awaitOldPassword("unused|last sent \\d+ s ago");
    user("drop-old-password shop", "");
    next.awaitProgress(WRITES);
    assertThat(old.errors()).isEmpty();
    assertThat(next.errors()).isEmpty();
  }

  private void awaitOldPassword(String regex) {
    Await.until(
        regex,
        Cluster.READY_LIMIT,
        () -> user("list", "").strip().matches("(?s).*news +(" + regex + ")"),
        () -> user("list", ""));
  }

  private void revoke(String command, TenantClients clients, String error) {
    user(command, "");
    long begun = System.nanoTime();
    Await.until(
        "all are refused", REVOCATION, () -> clients.allFailedWith(error), clients::toString);
    long millis = Duration.ofNanos(System.nanoTime() - begun).toMillis();
    TestSettings.say("UserChangesIT", command + ": all refused after " + millis + " ms");
  }

  private void setPassword(Cluster cluster, String command, String password) {
    user(command, password);
    PlainHttp http = new PlainHttp(cluster);
    for (int node : List.of(0, 1, 2)) {
      Await.until(
          "the password works",
          Cluster.READY_LIMIT,
          () -> http.status(node, "GET", "/whoami", "shop:" + password, "") == 200,
          cluster::logs);
    }
  }

  private String user(String command, String input) {
    return commands
        .run("user " + command + " --user admin --password-file " + adminPassword(), input)
        .ok();
  }

  private Path adminPassword() {
    return directory.resolve("admin.password");
  }

  private ClusterSpec spec(List<Integer> ports) {
    ClusterSpec spec =
        ClusterSpec.calm()
            .with("cache.enabled", "false")
            .with("auth.enabled", "true")
            .with("auth.iterations", "1000")
            .with("auth.admin-password-file", adminPassword().toString());
    for (int node = 0; node < ports.size(); node++) {
      spec = spec.withEnvironment(node, Map.of("RAFTWOOD_REDIS_PORT", "" + ports.get(node)));
    }
    return spec;
  }
}
