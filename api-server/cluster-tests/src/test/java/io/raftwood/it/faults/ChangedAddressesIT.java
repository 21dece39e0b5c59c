package io.raftwood.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.process.ServerProcess;
import io.raftwood.fixtures.Checkout;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Await;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.NodeFiles;
import io.raftwood.it.PackagedProgram;
import io.raftwood.it.TestSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The runbook's steps for changed addresses, on three nodes with TLS and two data groups. */
@Tag("release")
class ChangedAddressesIT {
  private static final Duration LIMIT = Duration.ofSeconds(120);
  private static final String OLD_HOST = "127.0.0.1";
  private static final String NEW_HOST = "127.0.0.2";
  private static final int RECORDS = 2000;
  private static final int EXIT_REFUSED = 4;

  @TempDir Path directory;

  private final List<Integer> ports = FreePorts.take(9);
  private final List<NodeFiles> nodes = new ArrayList<>();
  private final List<ServerProcess> processes = new ArrayList<>();
  private String host = OLD_HOST;

  @AfterEach
  void killAll() throws InterruptedException {
    processes.forEach(ServerProcess::kill);
    for (ServerProcess process : processes) {
      process.awaitExit(LIMIT);
    }
    processes.clear();
  }

  @Test
  void theExportIsTheSameAfterwards() throws Exception {
    deploy();
    List<String> before = export();
    assertThat(before).as("the records, a first and a last line").hasSize(RECORDS + 2);
    List<String> commands = commands();
    assertThat(commands).hasSize(5);

    killAll();
    host = NEW_HOST;
    for (NodeFiles node : nodes) {
      Files.writeString(node.config(), Files.readString(node.config()).replace(OLD_HOST, NEW_HOST));
      run(
          commands
              .get(0)
              .replace("prod", prod().toString())
              .replace("n1=db1.example", planned(node)));
      install(node, "node.crt", "node.key");
    }
    assertThat(start(nodes.get(0), "server").awaitExit(LIMIT))
        .as(this::logs)
        .isEqualTo(EXIT_REFUSED);
    recover(commands.get(1), commands.get(2));
    startAll();

    awaitAllGroupsWhole();
    for (String command : commands.subList(3, 5)) {
      TestSettings.say("changed addresses", run(command.replace("-e E", "-e " + endpoints())));
    }
    assertThat(export()).isEqualTo(before);
    assertThat(run("admin nodes list")).contains(NEW_HOST).doesNotContain(OLD_HOST);
    run("kv put after move");
  }

  private void deploy() throws Exception {
    for (int i = 0; i < 3; i++) {
      String name = "n" + (i + 1);
      nodes.add(
          new NodeFiles(name, directory.resolve(name), ports.get(3 * i), ports.get(3 * i + 1)));
    }
    run("cluster new --groups 2 --out " + prod() + " --nodes " + joined(this::planned));
    for (NodeFiles node : nodes) {
      Files.createDirectories(node.directory());
      install(node, "ca.crt", "node.crt", "node.key");
      Files.copy(prod().resolve("nodes/" + node.name() + "/raftwood.yaml"), node.config());
    }
    startAll();
    Path password = Files.writeString(directory.resolve("password"), "a long enough password");
    new CommandsHere(Map.of())
        .run(
            "user add admin --role read,write,admin --new-password-file %s -e %s:%d"
                .formatted(password, host, ports.get(0)))
        .ok();
    awaitAllGroupsWhole();
    List<String> records =
        IntStream.range(0, RECORDS)
            .mapToObj(
                "{\"kind\":\"key\",\"key\":\"k%1$d\",\"version\":1,\"value\":\"v%1$d\"}"::formatted)
            .toList();
    run("import " + Files.write(directory.resolve("records.jsonl"), records));
  }

  private void recover(String assist, String recover) throws Exception {
    List<ServerProcess> all = new ArrayList<>();
    for (NodeFiles node : nodes.subList(0, 2)) {
      all.add(start(node, assist, "--confirm", node.name()));
      Await.until(
          node.name() + " assists",
          LIMIT,
          () ->
              node.logLines().stream()
                  .anyMatch(line -> line.startsWith("waiting for the survivor")),
          this::logs);
    }
    all.add(0, start(nodes.get(2), recover, "--confirm", "lose nothing"));
    for (ServerProcess process : all) {
      assertThat(process.awaitExit(LIMIT)).as(this::logs).isZero();
    }
  }

  private void startAll() throws Exception {
    for (NodeFiles node : nodes) {
      start(node, "server");
    }
    for (NodeFiles node : nodes) {
      String wait = "admin wait-ready --timeout 120 --config " + node.config();
      assertThat(new CommandsHere(environment(node)).run(wait).exitCode()).as(this::logs).isZero();
    }
  }

  /** The cache's group too, which begins anew. */
  private void awaitAllGroupsWhole() {
    Await.until(
        "three voters in every group",
        LIMIT,
        () ->
            admin()
                    .run("admin groups list")
                    .out()
                    .lines()
                    .filter(line -> line.matches(".* yes( +n\\d,n\\d,n\\d){2} .*"))
                    .count()
                == 4,
        () -> admin().run("admin groups list") + logs());
  }

  private ServerProcess start(NodeFiles node, String command, String... more) throws IOException {
    List<String> arguments = new ArrayList<>(List.of(command.split(" ")));
    arguments.addAll(List.of("--config", node.config().toString()));
    arguments.addAll(List.of(more));
    ServerProcess process =
        PackagedProgram.start(
            List.of(PackagedProgram.QUICK_COMPILER, "-Xmx512m"),
            node.log(),
            environment(node),
            arguments);
    processes.add(process);
    return process;
  }

  private Map<String, String> environment(NodeFiles node) {
    return Map.of(PackagedProgram.WARM_UP, "0s", "RAFTWOOD_HTTPS_PORT", httpsPort(node));
  }

  private String httpsPort(NodeFiles node) {
    return ports.get(3 * nodes.indexOf(node) + 2).toString();
  }

  private List<String> export() throws IOException {
    Path file = directory.resolve(host + ".jsonl");
    run("export " + file);
    return Files.readAllLines(file);
  }

  private String run(String line) {
    return admin().run(line).ok();
  }

  private CommandsHere admin() {
    return new CommandsHere(
        Map.of(
            "RAFTWOOD_CLIENT_CONFIG", prod().resolve("client/client.yaml").toString(),
            "RAFTWOOD_ENDPOINTS", endpoints(),
            "RAFTWOOD_TIMEOUT", "60"));
  }

  private String endpoints() {
    return joined(node -> "https://" + host + ":" + httpsPort(node));
  }

  private String planned(NodeFiles node) {
    return "%s=%s:%d/%d".formatted(node.name(), host, node.httpPort(), node.raftPort());
  }

  private String joined(Function<NodeFiles, String> text) {
    return nodes.stream().map(text).collect(Collectors.joining(","));
  }

  private void install(NodeFiles node, String... files) throws IOException {
    for (String file : files) {
      Files.copy(
          prod().resolve("nodes").resolve(node.name()).resolve(file),
          node.directory().resolve(file),
          StandardCopyOption.REPLACE_EXISTING);
    }
  }

  private Path prod() {
    return directory.resolve("prod");
  }

  private String logs() {
    return joined(NodeFiles::logTail);
  }

  /** The commands of the runbook's section, without their configuration file. */
  private static List<String> commands() throws IOException {
    return Files.readAllLines(Checkout.path("docs/operations/runbook.md")).stream()
        .dropWhile(line -> !line.equals("## Changed addresses"))
        .skip(1)
        .takeWhile(line -> !line.startsWith("#"))
        .filter(line -> line.matches(" {4,}.*raftwood .*"))
        .map(line -> line.replaceAll("^.* raftwood | --config .*", ""))
        .toList();
  }
}
