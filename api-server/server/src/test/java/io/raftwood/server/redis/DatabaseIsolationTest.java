package io.raftwood.server.redis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.core.metrics.Gauge;
import io.raftwood.bench.client.RespClient;
import io.raftwood.bytes.Bytes;
import io.raftwood.change.Event;
import io.raftwood.change.KeyEvent;
import io.raftwood.change.Message;
import io.raftwood.cluster.user.Role;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.redis.machine.CommandTable;
import io.raftwood.redis.syntax.CommandSignature;
import io.raftwood.server.client.access.CredentialCheckTest;
import io.raftwood.server.client.settings.AccessSettings;
import io.raftwood.server.http.RawClient;
import io.raftwood.server.http.TestServer;
import io.raftwood.server.http.call.Access;
import io.raftwood.server.http.call.Route;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Sends every command and endpoint as a user of database 1. They come from the server's own tables,
 * so new ones are covered. Names and values in databases 0 and 2 contain {@link #SECRET}, which no
 * request of that user does. So do names and messages of the channels that it lacks.
 */
class DatabaseIsolationTest {
  private static final String SECRET = "secret";
  private static final String LOGIN = "AUTH shop p\r\n";
  private static final List<Integer> FOREIGN = List.of(0, 2);
  private static final List<String> FILL =
      split(
          "set s @,set @ @,hset h 1 @,rpush l @,sadd t @,zadd z 1 @,xadd e * @ @,json.set j $ [\"@\"],bf.add f @");

  /** Each data command gets those of about its arity; one must get past its syntax check. */
  private static final List<String> ARGUMENTS =
      split(
          ",*,0,s,h,l,t,z,e,own 0,own 2,h 1,l 0 -1,z 0 -1,z - +,e - +,s 1 1,own out db 0,"
              + "own out db 2,1 z,1 z min,1 l left,0 1 z min,0 1 l left,out 1 z,out z 0 -1,"
              + "l l left left,l l left left 0,e 1 1 1 1,z 1 1 1 km,z 1 1 km,h fields 1 1,"
              + "h 1 fields 1 1,h fields 1 1 1,streams e 0,group g c streams e >,return(1) 0,"
              + "j,j $,j $ 1,j $ 0 0,memory j,f,f 1,f items 1,"
              + "encoding s,out z frommember 1 byradius 1 km,"
              + "\"#!lua\\x20name=l\\n\","
              + "0".repeat(40)
              + " 0");

  private static final List<String> LOCAL_ARGUMENTS =
      split(",0,2,s,*,__key*,news,n*,__keyevent@0__:set __keyevent@2__:set,everything,on bcast");

  /** Endpoints that are open to the user because they show no key. */
  private static final Set<String> WITHOUT_KEYS =
      Set.of("/health", "/metrics", "/metrics/history", "/whoami");

  private final AtomicInteger foreignEvents = new AtomicInteger();
  private TestRedis server;

  /** Another application: it waits for the events of a foreign key. */
  private RespClient neighbour;

  private static List<String> split(String text) {
    return List.of(text.split(",", -1));
  }

  @BeforeEach
  void start() throws IOException {
    server =
        TestRedis.inMemory(
            TestServer.settings().with(new AccessSettings(true, 1_000, Optional.empty())));
    server.http.user("root", "p", Role.values());
    server.http.user("shop", "p", Role.READ, Role.WRITE);
    server.http.confine("shop", DatabaseSet.of(1));
    // With the channels of all notifications, only its databases keep it from those of others.
    server.http.confineToChannels("shop", "own*,__key*");
    FOREIGN.forEach(database -> fill(database, SECRET));
    server.http.redis.onEvents(events ->
        events.stream()
            .filter(DatabaseIsolationTest::isForeign)
            .forEach(event -> foreignEvents.incrementAndGet()));
    neighbour = server.connect();
    neighbour.ask("HELLO", "2", "AUTH", "root", "p", "SETNAME", SECRET);
    neighbour.ask("SUBSCRIBE", "__keyspace@2__:" + SECRET);
    neighbour.ask("SUBSCRIBE", SECRET);
    neighbour.ask("SSUBSCRIBE", SECRET);
  }

  private static boolean isForeign(Event event) {
    return event instanceof KeyEvent key && key.database() != 1
        || event instanceof Message message
            && message.scope() != Message.Scope.INTERNAL
            && !message.channel().startsWith(Bytes.utf8("own"));
  }

  @AfterEach
  void stop() throws IOException {
    neighbour.close();
    server.close();
  }

  private void fill(int database, String content) {
    for (String line : FILL) {
      server.http.redis.callIn(
          database, Stream.of(line.replace("@", content).split(" ")).map(Bytes::utf8).toList());
    }
  }

  private String exchange(String requests) throws IOException {
    try (RespClient client = server.connect()) {
      return client.send(requests + "QUIT\r\n").rest();
    }
  }

  private static List<String> requests(CommandSignature form) {
    return ARGUMENTS.stream()
        .map(arguments -> (form.name().replace('|', ' ') + " " + arguments).strip())
        .filter(request -> form.takes(request.split(" ", -1).length))
        .filter(request -> request.split(" ", -1).length <= Math.abs(form.arity()) + 2)
        .toList();
  }

  private static String each(List<String> requests, String template) {
    return requests.stream()
        .map(request -> template.replace("@", request) + "\r\n")
        .collect(Collectors.joining());
  }

  /** Alone, in a transaction and in a script, with attempts to leave database 1. */
  private static String inAllWays(List<String> requests) {
    return each(requests, "SELECT 1\r\n@\r\nSELECT 2\r\nMULTI\r\n@\r\nEXEC")
        + "SELECT 1\r\nMULTI\r\nSELECT 2\r\n"
        + each(requests, "@")
        + "EXEC\r\n"
        + each(requests, "EVAL \"redis.pcall('select',2) return redis.pcall(unpack(ARGV))\" 0 @");
  }

  private static boolean leaks(String replies) {
    return Stream.of(SECRET, "db0:", "db2:").anyMatch(replies::contains);
  }

  private boolean crosses(CommandSignature form) throws IOException {
    fill(1, "own");
    foreignEvents.set(0);
    List<String> requests = requests(form);
    assertThat(requests).as("ARGUMENTS for " + form.name()).isNotEmpty();
    String replies =
        exchange(LOGIN + "MULTI\r\n" + each(requests, "@") + "EXEC\r\n" + inAllWays(requests));
    return leaks(replies) || foreignEvents.get() > 0;
  }

  @Test
  void noDataCommandReachesAnotherDatabase() throws IOException {
    for (CommandSignature form : CommandTable.forms()) {
      assertThat(crosses(form)).as(form.name()).isFalse();
    }
  }

  /** Even a number or a nil would tell something about a key. */
  @Test
  void everyCommandOnKeysIsRefusedBeforeSelect() throws IOException {
    for (CommandSignature form : CommandTable.forms()) {
      if (!form.name().matches("s?publish|(pubsub|script)\\|.*|function\\|(list|dump|stats)")) {
        List<String> replies = exchange(LOGIN + each(requests(form), "@")).lines().toList();
        assertThat(replies.subList(1, replies.size() - 1))
            .as(form.name())
            .allMatch(reply -> reply.startsWith("-"))
            .anyMatch(reply -> reply.startsWith("-NOPERM"));
      }
    }
  }

  /** The connections stay open while the neighbour writes, for commands that make them listen. */
  private boolean overhears(String command) throws IOException {
    List<String> requests = LOCAL_ARGUMENTS.stream().map(rest -> command + " " + rest).toList();
    List<RespClient> clients = new ArrayList<>();
    StringBuilder replies = new StringBuilder(exchange(LOGIN + inAllWays(requests)));
    try {
      String reply = "";
      for (String request : requests) {
        // An error leaves the connection as it was.
        if (!reply.startsWith("-")) {
          clients.add(0, server.connect());
          clients.get(0).ask("HELLO", "3", "AUTH", "shop", "p");
        }
        reply = clients.get(0).send(request + "\r\n").line();
        replies.append(reply);
      }
      exchange("AUTH root p\r\nPUBLISH news @\r\nSPUBLISH news @\r\n".replace("@", SECRET));
      exchange("AUTH root p\r\nSET @ @\r\nSELECT 2\r\nSET @ @\r\n".replace("@", SECRET));
      assertThat(neighbour.reply()).contains(SECRET);
      for (RespClient client : clients) {
        // Unsubscribing waits for the messages that are on their way.
        replies.append(
            client.send("UNSUBSCRIBE\r\nPUNSUBSCRIBE\r\nSUNSUBSCRIBE\r\nGET s\r\nQUIT\r\n").rest());
      }
    } finally {
      for (RespClient client : clients) {
        client.close();
      }
    }
    return leaks(replies.toString());
  }

  @Test
  void noConnectionOrServerCommandShowsAnotherDatabase() throws IOException {
    Set<String> commands = new TreeSet<>(server.context().commands().keySet());
    // These only close the connection.
    commands.removeAll(Set.of("quit", "post", "host:"));
    for (String name : List.copyOf(commands)) {
      exchange(LOGIN + name + " HELP\r\n")
          .lines()
          .dropWhile(line -> !line.contains("Subcommands are"))
          .filter(line -> line.matches("\\+[A-Z-]+") && !line.equals("+OK"))
          .forEach(line -> commands.add(name + " " + line.substring(1)));
    }
    assertThat(commands).contains("client LIST", "slowlog GET");
    for (String command : commands) {
      assertThat(overhears(command)).as(command).isFalse();
    }
  }

  @Test
  void theChecksNoticeAUserOfAllDatabases() throws IOException {
    server.http.confine("shop", DatabaseSet.ALL);
    for (String command : List.of("info", "psubscribe", "subscribe")) {
      assertThat(overhears(command)).as(command).isTrue();
    }
    for (CommandSignature form : CommandTable.forms()) {
      if (Set.of("copy", "hgetall", "keys", "move", "pubsub|channels").contains(form.name())) {
        assertThat(crosses(form)).as(form.name()).isTrue();
      }
    }
  }

  @Test
  void theChecksNoticeAUserOfAllChannels() throws IOException {
    server.http.confineToChannels("shop", "all");
    for (String command : List.of("psubscribe", "ssubscribe", "subscribe")) {
      assertThat(overhears(command)).as(command).isTrue();
    }
    for (CommandSignature form : CommandTable.forms()) {
      if (form.name().matches("s?publish|pubsub\\|(shard)?channels")) {
        assertThat(crosses(form)).as(form.name()).isTrue();
      }
    }
  }

  private RawClient.Response ask(String method, String target, String body) throws IOException {
    try (RawClient client = server.http.connect()) {
      String login = "Authorization: " + CredentialCheckTest.basic("shop:p");
      client.send(RawClient.head(method, target, login, "Content-Length: " + body.length()));
      return client.send(body).read().orElseThrow();
    }
  }

  @Test
  void everyEndpointRefusesOtherDatabases() throws IOException {
    for (Route route : server.http.routes()) {
      if (Set.of("/batch", "/txn", "/redis").contains(route.path())) {
        continue;
      }
      for (String query : split("?key=s,?db=0&kind=object,?db=2&kind=object,?kind=object")) {
        RawClient.Response response =
            ask(route.method().isEmpty() ? "GET" : route.method(), route.path() + query, "");
        if (WITHOUT_KEYS.contains(route.path())) {
          assertThat(response.status()).as(route.path()).isEqualTo(200);
          assertThat(new String(response.body(), UTF_8)).doesNotContain(SECRET);
        } else if (route.access() != Access.FREE) {
          assertThat(response.status()).as(route.path() + query).isEqualTo(403);
        }
      }
    }
  }

  @Test
  void onlyAnAdminSeesHotAndLargeKeys() throws IOException {
    exchange("AUTH root p\r\nSELECT 2\r\nGET " + SECRET + "\r\n");
    String admin = "Authorization: " + CredentialCheckTest.basic("root:p");
    assertThat(server.http.ask("GET", "/admin/top?seconds=60", admin).text()).contains(SECRET);

    for (DatabaseSet databases : List.of(DatabaseSet.of(1), DatabaseSet.ALL)) {
      server.http.confine("shop", databases);
      assertThat(ask("GET", "/admin/top", "").status()).isEqualTo(403);
      assertThat(ask("POST", "/admin/sizes?job=1&db=1", "").status()).isEqualTo(403);
    }
    assertThat(ask("GET", "/metrics", "").text()).doesNotContain(SECRET);
  }

  @Test
  void aConfinedUserGetsNoMetricsOfTablesAndTrees() throws IOException {
    Gauge.builder().name("raftwood_database_trees").register(server.http.registry).set(1);
    assertThat(ask("GET", "/metrics", "").text())
        .contains("raftwood_http_")
        .doesNotContain("raftwood_database_trees");
    server.http.confine("shop", DatabaseSet.ALL);
    assertThat(ask("GET", "/metrics", "").text()).contains("raftwood_database_trees");
  }

  @Test
  void noEndpointIsReachedFromABatchOrTransaction() throws IOException {
    Set<String> forbidden = new TreeSet<>();
    for (Route route : server.http.routes()) {
      for (String path : List.of("/batch", "/batch?atomic=true", "/txn")) {
        RawClient.Response response =
            ask("POST", path, "{\"call\":\"%s\",\"key\":\"s\"}\n".formatted(route.operation()));
        // 400: the endpoint cannot be nested.
        if (response.status() != 400) {
          assertThat(response.headers() + new String(response.body(), UTF_8))
              .as(path + " " + route.path())
              .contains("forbidden:database 0");
          forbidden.add(path);
        }
      }
    }
    assertThat(forbidden).hasSize(3);
  }
}
