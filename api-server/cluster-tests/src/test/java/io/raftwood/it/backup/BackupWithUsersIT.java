package io.raftwood.it.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.fixtures.Checkout;
import io.raftwood.it.CliProcess;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.EmbeddedCluster;
import io.raftwood.it.PlainHttp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A backup that a user with the role for it has saved brings the applications' users back. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class BackupWithUsersIT {
  @TempDir Path home;

  @Test
  void applicationsLogInToTheRestoredClusterAsBefore() throws Exception {
    Path file = home.resolve("with-users.backup");
    String users;
    try (Cluster source = cluster("old-secret")) {
      CommandsHere admin = commands(source, "admin", "old-secret");
      admin.run("user add job --role backup", "job-secret\n").ok();
      admin.run("user add shop --databases 1 --channels orders", "first\n").ok();
      admin.run("user passwd shop --keep-old", "second\n").ok();
      assertThat(new PlainHttp(source).status(0, "PUT", "/db/1/put?key=k", "shop:first", "v"))
          .isEqualTo(200);
      users =
          admin
              .run("user list")
              .ok()
              .lines()
              .filter(line -> line.startsWith("job"))
              .findAny()
              .orElseThrow();

      CommandsHere job = commands(source, "job", "job-secret");
      job.run("backup save " + file + " --with-users").ok();
      job.run(
              "backup rotate "
                  + Files.createDirectory(home.resolve("scheduled"))
                  + " --keep 1 --max-age 1h")
          .ok();
      assertThat(job.run("backup inspect " + file).ok()).containsPattern("\"passwords\": ?true");
      assertThat(job.run("backup restore " + file).err()).contains("admin");
      assertThat(job.run("kv put k v").exitCode()).isNotZero();
    }
    try (Cluster target = cluster("new-secret")) {
      CommandsHere admin = commands(target, "admin", "new-secret");
      assertThat(admin.run("backup restore " + file).ok())
          .doesNotContain("user add")
          .contains("added the user shop: read,write", "kept this cluster's user admin");

      PlainHttp http = new PlainHttp(target);
      for (String login : List.of("shop:first", "shop:second")) {
        assertThat(http.ask(0, "GET", "/db/1/get?key=k", login, "").text()).isEqualTo("v");
        assertThat(http.status(0, "GET", "/db/2/get?key=k", login, "")).isEqualTo(403);
      }
      assertThat(admin.run("user list").ok()).contains(users, "orders");
    }
  }

  @Test
  void theScheduledJobsGetAUserWithTheRole() throws Exception {
    try (Cluster cluster = cluster("secret")) {
      BackupRecipe shell = new BackupRecipe(home, 0);
      String login =
          "export RAFTWOOD_ENDPOINTS=%s RAFTWOOD_USER=admin RAFTWOOD_PASSWORD_FILE=secret; "
              .formatted(CliProcess.endpoints(cluster));
      String script =
          login + Checkout.path("deploy/helm/raftwood/backup-user.sh") + " raftwood job .";
      CommandsHere admin = commands(cluster, "admin", "secret");

      assertThat(shell.run(script)).contains("added job: backup");
      admin.run("user confine job --role admin").ok();
      admin.run("user passwd job", "other\n").ok();
      shell.run(script);

      CommandsHere job =
          commands(cluster, "job", Files.readString(home.resolve("password")).strip());
      job.run("backup save " + home.resolve("first.backup")).ok();
      assertThat(job.run("user list").err()).contains("admin");
    }
  }

  private Cluster cluster(String password) throws IOException {
    return EmbeddedCluster.start(
        ClusterSpec.calm()
            .withNodes(1)
            .with("auth.enabled", "true")
            .with("auth.iterations", "1000")
            .with("auth.admin-password-file", passwordFile(password)),
        home.resolve("cluster-" + password));
  }

  private CommandsHere commands(Cluster cluster, String user, String password) throws IOException {
    return new CommandsHere(
        Map.of(
            "RAFTWOOD_ENDPOINTS",
            CliProcess.endpoints(cluster),
            "RAFTWOOD_USER",
            user,
            "RAFTWOOD_PASSWORD_FILE",
            passwordFile(password),
            "RAFTWOOD_TIMEOUT",
            "60"));
  }

  private String passwordFile(String password) throws IOException {
    return Files.writeString(home.resolve(password), password).toString();
  }
}
