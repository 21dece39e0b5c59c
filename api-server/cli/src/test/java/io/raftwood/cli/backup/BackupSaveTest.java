package io.raftwood.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.raftwood.backup.ArchivePage;
import io.raftwood.backup.HistoryViews;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.CliRun;
import io.raftwood.cli.MockLevel;
import io.raftwood.cli.MockNode;
import io.raftwood.raft.RecoveryWindow;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two scripted nodes, whose groups split, move and take writes between two requests. */
class BackupSaveTest {
  @TempDir Path directory;
  private final List<HttpServer> nodes = new ArrayList<>();
  private final List<String> calls = new ArrayList<>();
  private int groups = 2;
  private long revision = 5;
  private final List<String> replays = new CopyOnWriteArrayList<>();

  /** The time and index at which the history of data-1 begins; 0 if it has none. */
  private volatile long oldest = 1;

  /** Sees each call, such as "n0 page", before it is answered; may return an error. */
  private volatile UnaryOperator<String> script = call -> "";

  @BeforeEach
  void start() throws IOException {
    for (String name : List.of("n0", "n1")) {
      HttpServer node =
          HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
      MockNode.serve(node, "/", exchange -> respond(name, exchange));
      MockLevel.serve(node);
      node.start();
      nodes.add(node);
    }
  }

  @AfterEach
  void stop() {
    nodes.forEach(node -> node.stop(0));
  }

  @Test
  void viewsAreOpenedAgainIfAWriteSlipsThroughTheHold() {
    script =
        call -> {
          revision = call.endsWith("open") ? 6 : revision;
          return "";
        };
    assertThat(saved("revision")).containsExactly(6, 6);
    assertThat(count("n1 hold")).isEqualTo(2);
    assertThat(count("n1 release")).isEqualTo(2);
  }

  @Test
  void aSplitAfterTheStatusLeavesNoSlotOut() {
    groups = 1;
    script =
        call -> {
          groups = call.endsWith("begin") ? 2 : call.endsWith("hold") ? 4 : groups;
          return "";
        };
    assertThat(saved("endSlot")).containsExactly(256, 512, 768, 1024);
  }

  @Test
  void anotherVoterHasTheSameMoment() {
    script =
        call -> {
          revision += call.endsWith("page") ? 1 : 0;
          return call.equals("n0 page") ? "no-such-view" : "";
        };
    assertThat(saved("revision")).containsExactly(5, 5);
  }

  @Test
  void allGroupsAreReadAgainIfOneLosesAllItsViews() {
    script =
        call -> {
          boolean lost = call.endsWith("page") && count("n0 end") == 1;
          revision = lost ? 9 : revision;
          return lost ? "no-such-view" : "";
        };
    assertThat(saved("revision")).containsExactly(9, 9);
    assertThat(manifest().getJSONArray("parts")).hasSize(4);
  }

  @Test
  void aBackupThatIsRefusedHoldsNoWrites() {
    script = call -> call.endsWith("renew") ? "forbidden:admin" : "";
    assertThat(save().err()).contains("lacks the role 'admin'");
    assertThat(count("n0 hold")).isZero();
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void slotsThatAnOlderCommandMissedAreReported() throws IOException {
    try (BackupWriter writer = new BackupWriter(Path.of(file()))) {
      writer.finish(JSONObject.of("groups", List.of(view(0))));
    }
    CliRun run = CliRun.of("backup", "inspect", file());
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err()).contains("lacks the data of 512 slots");
  }

  @Test
  void aPipeGetsOnlyTheBackupEvenIfANodeFailsBeforeItsFirstPage() throws IOException {
    script = call -> call.equals("n0 page") ? "no-such-view" : "";
    assertThat(piped(0).err()).contains("saved 2 records", "to standard output");
    assertThat(manifest().getJSONArray("parts")).hasSize(4);
  }

  @ParameterizedTest
  @ValueSource(strings = {"n0 page", "n0 end"})
  void aPipeCannotStartAGroupOrTheClusterOver(String last) throws IOException {
    int calm = last.endsWith("page") ? 1 : 0;
    script = call -> call.endsWith("page") && count(last) > calm ? "no-such-view" : "";
    assertThat(piped(3).err()).contains("cannot start over");
    assertThat(CliRun.of("backup", "inspect", file()).err()).contains("not a complete backup");
  }

  @Test
  void aBackupGoesToNoTerminalAndComesFromNoPipe() {
    assertThat(CliRun.onTerminal("backup", "save", "-", "-e", address(0)).exitCode()).isEqualTo(2);
    assertThat(CliRun.of("backup", "inspect", "-").err()).contains("not a pipe");
  }

  @Test
  void aGroupThatIsNotNamedIsSavedAtTheTimeOfTheNamedEntry() {
    assertThat(saveAt("data-0=7", 0).err()).isEmpty();
    assertThat(replays).containsExactly("data-0&index=7", "data-1&time=1000");
  }

  @Test
  void aPositionIsTakenAlthoughAnotherGroupsHistoryBeginsLater() {
    oldest = 2000;
    assertThat(saveAt("1970-01-01T00:00:01Z", 1).err()).contains("outside the history of data-1");
    assertThat(saveAt("data-0=7", 1).err())
        .contains("is saved, but", "data-1 has no history", "as of 1970-01-01T00:00:02Z");
    assertThat(replays).containsExactly("data-0&index=7", "data-1&index=2000");
  }

  @Test
  void aPositionIsTakenAlthoughAnotherGroupDropsHistoryMeanwhile() {
    script =
        call -> {
          oldest = call.endsWith("page") ? 3000 : oldest;
          return "";
        };
    assertThat(saveAt("data-0=7", 1).err()).contains("as of 1970-01-01T00:00:03Z");
  }

  @Test
  void aPositionIsTakenAlthoughAnotherGroupHasNoHistory() {
    oldest = 0;
    assertThat(saveAt("data-1=7", 1).err()).contains("outside the history of data-1");
    assertThat(saveAt("data-0=7", 1).err()).contains("data-1 has no history", "as of now");
    assertThat(manifest().getBooleanValue("json")).as("a restore needs it").isTrue();
    assertThat(manifest().getJSONArray("parts")).hasSize(4);
  }

  @Test
  void aFailedReplayIsNoReasonToSaveALaterMoment() {
    script = call -> call.endsWith("replay") && !replays.isEmpty() ? "forbidden:admin" : "";
    assertThat(save("--at=data-0=7").err()).contains("no node could replay data-1");
    assertThat(directory).isEmptyDirectory();
  }

  private CliRun saveAt(String moment, int exitCode) {
    CliRun run = save("--at=" + moment);
    assertThat(run.exitCode()).as(run.err()).isEqualTo(exitCode);
    return run;
  }

  private CliRun piped(int exitCode) throws IOException {
    CliRun run = CliRun.of("backup", "save", "-", "-e", address(0));
    assertThat(run.exitCode()).as(run.err()).isEqualTo(exitCode);
    Files.writeString(Path.of(file()), run.outLatin(), StandardCharsets.ISO_8859_1);
    return run;
  }

  private String file() {
    return directory.resolve("backup").toString();
  }

  private CliRun save(String... options) {
    return CliRun.of(
        Stream.concat(Stream.of("backup", "save", file(), "-e", address(0)), Stream.of(options))
            .toArray(String[]::new));
  }

  private JSONObject manifest() {
    return JSON.parseObject(CliRun.of("backup", "inspect", file()).out());
  }

  private List<Integer> saved(String member) {
    CliRun run = save();
    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(manifest().getBoolean("pointInTime")).isTrue();
    return manifest().getList("groups", JSONObject.class).stream()
        .map(view -> view.getInteger(member))
        .toList();
  }

  private synchronized int count(String call) {
    return Collections.frequency(calls, call);
  }

  private String address(int node) {
    return "127.0.0.1:" + nodes.get(node).getAddress().getPort();
  }

  private synchronized void respond(String node, HttpExchange exchange) throws IOException {
    String call = exchange.getRequestURI().getPath().replaceAll(".*/", "");
    calls.add(node + " " + call);
    String error = script.apply(node + " " + call);
    if (!error.isEmpty()) {
      exchange.getResponseHeaders().add("Error", error);
    }
    byte[] body =
        call.equals("page")
            ? new ArchivePage(List.of(Bytes.of(1)), Optional.empty()).encode().toArray()
            : JSON.toJSONBytes(json(call, exchange.getRequestURI().getQuery()));
    exchange.sendResponseHeaders(error.isEmpty() ? 200 : 404, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  private Object json(String call, String query) {
    List<JSONObject> views = IntStream.range(0, groups).mapToObj(this::view).toList();
    return switch (call) {
      case "status" -> status(views);
      case "hold" ->
          views.stream().collect(Collectors.toMap(view -> view.get("group"), view -> revision));
      case "open" -> views;
      case "databases" -> Map.of("databases", List.of());
      case "json" -> Map.of("on", true);
      case "begin" -> views.get(Integer.parseInt(query.replace("group=data-", "")));
      case "history" -> history();
      case "replay" -> replay(query.replaceFirst(".*group=", ""));
      default -> List.of();
    };
  }

  private Object history() {
    LongFunction<List<RecoveryWindow>> since =
        from -> from == 0 ? List.of() : List.of(new RecoveryWindow(from, from, 9000, 9000, true));
    return new HistoryViews.Kept(
        1, 1, 1, Map.of("data-0", since.apply(1), "data-1", since.apply(oldest)));
  }

  /** Every entry has the time 1000. */
  private Object replay(String order) {
    replays.add(order);
    int group = order.startsWith("data-0") ? 0 : 1;
    return group == 1 && Long.parseLong(order.replaceFirst(".*=", "")) < oldest
        ? Map.of("state", "failed", "reason", "outside this node's history")
        : Map.of("state", "ready", "view", view(group).fluentPut("clockMillis", 1000));
  }

  private JSONObject view(int group) {
    return JSONObject.of("view", "v", "group", "data-" + group, "revision", revision)
        .fluentPut("firstSlot", 1024 / groups * group)
        .fluentPut("endSlot", 1024 / groups * (group + 1));
  }

  /** The map wants all groups on a node that has none of them yet. */
  private Object status(List<JSONObject> views) {
    List<Object> replicas = new ArrayList<>();
    for (JSONObject view : views) {
      view.fluentPut("name", view.get("group")).put("voters", List.of("new"));
      replicas.add(Map.of("node", "n0", "group", view.get("group"), "role", "FOLLOWER"));
      replicas.add(Map.of("node", "n1", "group", view.get("group"), "role", "LEADER"));
    }
    var listed = Stream.of(0, 1).map(i -> Map.of("name", "n" + i, "http", address(i))).toList();
    return Map.of(
        "cluster", Map.of("id", "c", "nodes", listed, "groups", views), "replicas", replicas);
  }
}
