package io.raftwood.it.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.OnSharedCluster;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.ProcessCluster;
import io.raftwood.server.http.RawClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each command of {@code kv}, {@code tree} and {@code user}, against three nodes: a line of {@code
 * data-commands.txt} is a command and, behind {@code =>}, what it prints with its line ends as
 * spaces.
 */
@OnSharedCluster
@Tag("cluster")
class DataCommandsTest {
  private static final String HEADING = "## raftwood ";

  @TempDir Path directory;

  @Test
  void everyCommandDoesWhatItSays(Cluster cluster) throws Exception {
    List<String> lines =
        new String(
                getClass().getResourceAsStream("data-commands.txt").readAllBytes(),
                StandardCharsets.UTF_8)
            .lines()
            .filter(line -> !line.isBlank() && !line.startsWith("#"))
            .toList();
    Files.writeString(directory.resolve("password"), "a long password\n");
    Files.writeString(directory.resolve("htpasswd"), "carol:secret of carol\n");
    Files.writeString(
        directory.resolve("batch"),
        """
        {"call":"put","key":"batched","val":"seven"}
        {"call":"get","key":"batched"}
        """);
    Files.writeString(
        directory.resolve("txn"),
        """
        {"if":"get","key":"batched","val":"seven"}
        {"then":"get","key":"batched"}
        """);
    CommandsHere commands = new CommandsHere(cluster);
    for (String line : lines) {
      String[] both = line.split("=>", 2);
      String command = both[0].strip().replace("$DIR", directory.toString());
      CommandsHere.Ending ending = commands.run(command);
      assertThat(ending.exitCode())
          .as(() -> command + ": " + ending + "\n" + cluster.logs())
          .isZero();
      String printed = ending.out().replaceAll("\\s+", " ").strip();
      assertThat(printed).as(command).matches(both[1].strip());
    }
    Set<String> known = known(commands);
    assertThat(commandsOf(lines, known)).containsAll(known);
  }

  @Test
  void aBatchThatIsRolledBackNamesTheLineOfItsFile(Cluster cluster) throws Exception {
    String lines =
        """
        {"call":"put","key":"rolled-back","val":"one"}

        {"call":"put","key":"rolled-back","val":"two","ver":9}
        """;
    CommandsHere commands = new CommandsHere(cluster);
    CommandsHere.Ending ending = commands.run("kv batch --atomic -", lines);
    assertThat(ending.exitCode()).isEqualTo(1);
    assertThat(ending.err()).contains("line 3: version-conflict; nothing was done");
    assertThat(commands.run("kv exist rolled-back").exitCode()).isEqualTo(7);
  }

  @Test
  void aRedisObjectIsNamedAndDeletedOnlyWhenAsked(Cluster cluster) throws Exception {
    redis(cluster, "HSET c*rt:1 sku 2\nSET c*rt:2 v\nSADD cart:3 a");
    CommandsHere commands = new CommandsHere(cluster);
    for (String verb : List.of("put %s v", "get %s", "get2 %s", "exist %s", "del %s")) {
      CommandsHere.Ending ending = commands.run("kv " + verb.formatted("c*rt:1"));
      assertThat(ending.exitCode()).isEqualTo(1);
      assertThat(ending.out()).isEmpty();
      assertThat(ending.err())
          .contains("is a Redis hash", "raftwood kv redis get")
          .doesNotContain("not exist");
    }
    assertThat(commands.run("kv get c*rt:9").err()).contains("does not exist");
    CommandsHere.Ending listed = commands.run("kv keys --prefix c*rt:");
    assertThat(listed.ok()).isEqualTo("c*rt:2\t1\n");
    assertThat(listed.err()).contains("raftwood kv redis keys --prefix");
    CommandsHere.Ending deleted = commands.run("kv del --prefix c*rt: --yes");
    assertThat(deleted.exitCode()).isEqualTo(1);
    assertThat(deleted.out()).isEqualTo("1\n");
    assertThat(deleted.err()).contains("left 1 Redis object ");
    assertThat(commands.run("kv del --prefix c*rt: --objects", "no\n").exitCode()).isEqualTo(1);
    assertThat(commands.run("kv del --prefix c*rt: --objects", "yes\n").ok()).isEqualTo("1\n");
    assertThat(commands.run("kv redis keys --match c?rt:*").ok()).isEqualTo("cart:3\tset\t1\t-\n");
  }

  @Test
  void aWriteThatShiftsThePagesEndsAListingWithOne(Cluster cluster) throws Exception {
    CommandsHere commands = new CommandsHere(cluster);
    String fill = "EVAL \"for i = 1, 600 do redis.call(%s, i) end return 1\" 1 %s\n";
    redis(
        cluster,
        fill.formatted("'RPUSH', KEYS[1]", "shifted:list")
            + fill.formatted("'ZADD', KEYS[1], i", "shifted:zset"));
    String add = "{\"call\":\"zadd\",\"tb\":\"shifted\",\"key\":\"m%1$d\",\"score\":%1$d}\n";
    commands
        .run(
            "kv batch -",
            IntStream.range(0, 1100).mapToObj(add::formatted).collect(Collectors.joining()))
        .ok();
    String range = "kv zset range shifted --score 0:9999";
    Runnable addLast = () -> commands.run("kv zset add shifted m9999 9999").ok();
    assertThat(commands.run(range, addLast).ok().lines()).hasSize(1101).doesNotHaveDuplicates();
    Map<String, Runnable> writes =
        Map.of(
            "kv redis get shifted:list",
            () -> assertDoesNotThrow(() -> redis(cluster, "LPOP shifted:list")),
            "kv redis get shifted:zset",
            () -> assertDoesNotThrow(() -> redis(cluster, "ZADD shifted:zset 9999 1")),
            range,
            () -> commands.run("kv zset remove shifted m0").ok());
    writes.forEach((listing, write) -> {
      CommandsHere.Ending ending = commands.run(listing, write);
      assertThat(ending.exitCode()).as(listing).isEqualTo(1);
      assertThat(ending.err()).contains("changed while it was read");
    });
    commands.run("kv redis del shifted:list shifted:zset").ok();
    commands.run("kv zset remove shifted --prefix m --yes").ok();
  }

  @Test
  void everyRedisTypeIsShownPageByPage(Cluster cluster) throws Exception {
    Map<String, String> writes =
        Map.of(
            "hash", "'HSET', k, i, i",
            "set", "'SADD', k, i",
            "zset", "'ZADD', k, i, i",
            "list", "'RPUSH', k, i",
            "stream", "'XADD', k, i .. '-0', 'n', i");
    String fill =
        "SELECT 9\nEVAL \"local k = KEYS[1] for i = 1, 1200 do redis.call(%s) end return 1\" 1 t:%s";
    for (Map.Entry<String, String> write : writes.entrySet()) {
      redis(cluster, fill.formatted(write.getValue(), write.getKey()));
    }
    CommandsHere commands = new CommandsHere(cluster);
    Map<String, String> rows =
        Map.of(
            "hash",
            "%1$d\t%1$d",
            "set",
            "%d",
            "zset",
            "%1$d\t%1$d",
            "list",
            "%d",
            "stream",
            "%1$d-0\tn\t%1$d");
    rows.forEach((type, row) ->
        assertThat(commands.run("kv redis get --db 9 t:" + type).ok().lines().sorted().toList())
            .isEqualTo(IntStream.rangeClosed(1, 1200).mapToObj(row::formatted).sorted().toList()));
    assertThat(commands.run("kv redis get --db 9 t:zset --limit 1 -o json").ok())
        .isEqualTo("{\"member\":\"1\",\"score\":\"1\"}\n");
    assertThat(commands.run("kv redis keys --db 9 --type list -o json").ok())
        .isEqualTo("{\"key\":\"t:list\",\"type\":\"list\",\"size\":1200,\"ttl\":null}\n");
    assertThat(commands.run("kv redis get t:list").exitCode()).isEqualTo(7);
    assertThat(commands.run("kv redis del --db 9 t:list t:none").exitCode()).isEqualTo(7);
    assertThat(commands.run("kv redis del --db 9 --prefix t: --yes").ok()).isEqualTo("4\n");
  }

  @Test
  void aBlockedRequestTakesAnElementOnlyWhileItsClientIsThere(Cluster cluster) throws Exception {
    redis(cluster, "DEL waited");
    PlainHttp http = new PlainHttp(cluster);
    try (RawClient leaving = new RawClient(cluster.node(1).httpPort())) {
      leaving.send(RawClient.head("POST", "/redis", "Content-Length: 14") + "BLPOP waited 0");
      awaitBlocked(http, 1);
    }
    awaitBlocked(http, 0);
    FutureTask<String> staying =
        new FutureTask<>(() -> http.ask(1, "POST", "/redis", "", "BLPOP waited 0").text());
    new Thread(staying).start();
    awaitBlocked(http, 1);
    redis(cluster, "RPUSH waited a b");
    assertThat(staying.get()).endsWith("$1\r\na\r\n");
    assertThat(http.ask(1, "POST", "/redis", "", "LPOP waited 9").text())
        .isEqualTo("*1\r\n$1\r\nb\r\n");
  }

  private static void awaitBlocked(PlainHttp http, int count) {
    Await.until(
        count + " clients are blocked",
        ProcessCluster.READY_LIMIT,
        () ->
            http.ask(1, "POST", "/redis", "", "INFO clients")
                .text()
                .contains("blocked_clients:" + count));
  }

  private static void redis(Cluster cluster, String commands) throws Exception {
    Await.until(
        "the feature level is raised",
        ProcessCluster.READY_LIMIT,
        () ->
            new PlainHttp(cluster)
                .ask(1, "POST", "/redis", "", "SELECT 1")
                .text()
                .equals("+OK\r\n"));
    assertThat(new PlainHttp(cluster).ask(1, "POST", "/redis", "", commands).text())
        .isNotEmpty()
        .doesNotContain("-");
  }

  private static Set<String> commandsOf(List<String> lines, Set<String> known) {
    return lines.stream()
        .flatMap(line -> known.stream().filter(name -> line.startsWith(name + " ")))
        .collect(Collectors.toSet());
  }

  /** The commands without commands below them, as the page of all help screens has them. */
  private static Set<String> known(CommandsHere commands) {
    List<String> all =
        commands
            .run("man --screens")
            .ok()
            .lines()
            .filter(line -> line.startsWith(HEADING))
            .map(line -> line.substring(HEADING.length()))
            .toList();
    return all.stream()
        .filter(name -> name.matches("(kv|tree|user) .*") && !name.equals("kv shell"))
        .filter(name -> all.stream().noneMatch(other -> other.startsWith(name + " ")))
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
