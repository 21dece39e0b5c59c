package io.raftwood.it.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.fixtures.Checkout;
import io.raftwood.it.PackagedProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.Yaml;

/** The manual's recipe for S3, as shell scripts that run in one directory and keep two backups. */
final class BackupRecipe {
  private static final Path REPOSITORY = Checkout.ROOT;

  private final Path home;
  private final String manual;

  BackupRecipe(Path home, int s3Port) throws IOException {
    this.home = home;
    manual =
        Files.readString(REPOSITORY.resolve("docs/operations/scheduled-backups.md"))
            .replace("https://s3.example.com", "http://127.0.0.1:" + s3Port)
            .replace("/opt/raftwood/current", REPOSITORY.toString())
            .replace("production 30", "production 2");
    Files.writeString(home.resolve("s3.env"), block("RCLONE_CONFIG_S3_TYPE="));
    Files.createDirectory(home.resolve("local"));
    Path program =
        Files.writeString(
            home.resolve("raftwood"),
            "#!/bin/sh\nexec '%s/bin/java' -XX:+UseSerialGC %s %s %s \"$@\"\n"
                .formatted(
                    System.getProperty("java.home"),
                    PackagedProgram.QUICK_COMPILER,
                    quoted(PackagedProgram.javaOptions()),
                    PackagedProgram.MAIN_CLASS));
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
  }

  /** What the timer runs, as Ansible renders it. */
  String timerJob(String endpoints) throws Exception {
    Files.writeString(home.resolve("variables.yml"), block("raftwood_backup_upload:"));
    run(
        """
        role='%s/deploy/ansible/roles/raftwood'
        export ANSIBLE_FILTER_PLUGINS=$role/filter_plugins ANSIBLE_REMOTE_TMP=$PWD PYTHONDONTWRITEBYTECODE=1
        ansible localhost -m template -a "src='$role/templates/backup-job.j2' dest='$PWD/backup-job'" \\
          -e "@$role/defaults/main.yml" -e "@$role/vars/main.yml" -e @variables.yml \\
          -e '{raftwood_job_environment: {}}' \\
          -e 'raftwood_program=raftwood raftwood_backup_directory=local raftwood_endpoints=%s'
        """
            .formatted(REPOSITORY, endpoints));
    return "/bin/sh backup-job";
  }

  /** What the CronJob runs, as Helm renders it. */
  String chartJob(String endpoints) throws Exception {
    Files.writeString(home.resolve("values.yaml"), block("rcloneImage:"));
    run(
        "helm template db '%s/deploy/helm/raftwood' --is-upgrade -f values.yaml -s templates/backup.yaml >job.yaml"
            .formatted(REPOSITORY));
    Object rendered = new Yaml().load(Files.readString(home.resolve("job.yaml")));
    JSONObject part = JSON.parseObject(JSON.toJSONString(rendered));
    for (String name : List.of("spec", "jobTemplate", "spec", "template", "spec")) {
      part = part.getJSONObject(name);
    }
    List<String> arguments =
        part.getJSONArray("containers").getJSONObject(0).getList("args", String.class);
    return "set -a; . ./s3.env; RAFTWOOD_ENDPOINTS=%s; raftwood %s"
        .formatted(endpoints, quoted(arguments).replace("'/backups'", "local"));
  }

  String uploadCommand() {
    return new Yaml()
        .<Map<String, String>>load(block("raftwood_backup_upload:"))
        .get("raftwood_backup_upload");
  }

  String wayBack(String endpoints) {
    return block("backup restore").replace("10.0.1.1:8082", endpoints);
  }

  /** Starts {@code script} without this machine's variables, which could hold real credentials. */
  Process start(String script, String log) throws IOException {
    ProcessBuilder builder = new ProcessBuilder("bash", "-ec", script).directory(home.toFile());
    builder.environment().clear();
    builder
        .environment()
        .put("PATH", home + ":" + REPOSITORY + "/target/tools/bin:" + System.getenv("PATH"));
    builder.environment().put("HOME", home.toString());
    builder.environment().put("LC_ALL", "C.UTF-8");
    builder.environment().put("RAFTWOOD_TIMEOUT", "120");
    return builder.redirectErrorStream(true).redirectOutput(home.resolve(log).toFile()).start();
  }

  /** Returns the output of {@code script}, which must succeed. */
  String run(String script) throws Exception {
    int code = start(script, "run.log").waitFor();
    String output = Files.readString(home.resolve("run.log"));
    assertThat(code).as(output).isZero();
    return output;
  }

  String block(String containing) {
    return Pattern.compile("(?s)```\\w+\n(.*?)```")
        .matcher(manual)
        .results()
        .map(match -> match.group(1))
        .filter(text -> text.contains(containing))
        .findFirst()
        .orElseThrow();
  }

  private static String quoted(List<String> words) {
    return words.stream().collect(Collectors.joining("' '", "'", "'"));
  }
}
