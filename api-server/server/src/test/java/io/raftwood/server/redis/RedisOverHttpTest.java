package io.raftwood.server.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.cluster.user.Role;
import io.raftwood.fixtures.ObjectSample;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.redis.machine.CommandTable;
import io.raftwood.redis.syntax.CommandSignature;
import io.raftwood.server.client.settings.AccessSettings;
import io.raftwood.server.gateway.HttpCommands;
import io.raftwood.server.http.RawClient;
import io.raftwood.server.http.TestServer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code /redis}, {@code /redis/keys} and {@code /redis/describe} on the real state machines. */
class RedisOverHttpTest {
  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private final TestRedis server;

  RedisOverHttpTest() throws IOException {
    AccessSettings access = new AccessSettings(true, 1_000, Optional.empty());
    server = TestRedis.inMemory(TestServer.settings().with(access));
    server.http.user("root", "secret", Role.values());
    server.http.user("reader", "secret", Role.READ);
    server.http.user("writer", "secret", Role.WRITE);
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private HttpResponse<String> post(String user, String target, String body, String... headers)
      throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.http.port() + target))
            .header("Authorization", "Basic " + base64(user + ":secret"))
            .POST(HttpRequest.BodyPublishers.ofString(body, ISO_8859_1));
    return CLIENT.send(
        (headers.length == 0 ? request : request.headers(headers)).build(),
        HttpResponse.BodyHandlers.ofString(ISO_8859_1));
  }

  private String run(String commands) throws Exception {
    return post("root", "/redis", commands).body();
  }

  private static String base64(String bytes) {
    return Base64.getEncoder().encodeToString(bytes.getBytes(ISO_8859_1));
  }

  private static String error(HttpResponse<String> response) {
    return response.statusCode() + " " + response.headers().firstValue("Error").orElse("");
  }

  private long revision(String key) throws Exception {
    String described = post("root", "/redis/describe", base64(key)).body();
    return JSON.parseObject(described).getJSONArray("keys").getJSONObject(0).getLong("revision");
  }

  /** Each key of a whole scan as its name, type, size and time to live. */
  private List<String> scan(String query) throws Exception {
    List<String> found = new ArrayList<>();
    for (String cursor = ""; cursor != null; ) {
      JSONObject page =
          JSON.parseObject(post("reader", "/redis/keys?" + query + "&cursor=" + cursor, "").body());
      for (JSONObject key : page.getList("keys", JSONObject.class)) {
        String name = new String(Base64.getDecoder().decode(key.getString("key")), ISO_8859_1);
        found.add(name + " " + key.get("type") + " " + key.get("size") + " " + key.get("ttl"));
      }
      cursor = page.getString("cursor");
    }
    return found;
  }

  @ParameterizedTest
  @EnumSource
  void aKeyOfEachTypeIsListedWithItsSize(ObjectType type) throws Exception {
    run(new ObjectSample(type, 1).firstCall("k"));
    assertThat(scan("type=" + type.token())).containsExactly("k " + type.token() + " 1 null");
  }

  @Test
  void commandsRunInOrderAndKeepEveryByte() throws Exception {
    assertThat(run("HSET h f \"a\\x00\\xff\"\nHGET h f\nGET h\nPING\nACL WHOAMI"))
        .matches(":1\r\n\\$3\r\na\0\u00ff\r\n-WRONGTYPE .*\r\n\\+PONG\r\n\\$4\r\nroot\r\n");
    String value = "\r\n\0\u00fe".repeat((10 << 20) / 4);
    String bulk = "$" + value.length() + "\r\n" + value + "\r\n";
    String replies = run("*3\r\n$3\r\nSET\r\n$1\r\nk\r\n" + bulk + "GET k\r\nSTRLEN k");
    assertThat(replies.equals("+OK\r\n" + bulk + ":10485760\r\n")).isTrue();
    assertThat(post("root", "/redis?db=3", "EXISTS k\nSELECT 0\nEXISTS k").body())
        .isEqualTo(":0\r\n+OK\r\n:1\r\n");
  }

  @Test
  void aRevisionGuardsATransaction() throws Exception {
    String change = "WATCH h\nMULTI\nHSET h f mine\nEXEC";
    assertThat(post("root", "/redis?revision=0", change).body()).endsWith("*1\r\n:1\r\n");
    assertThat(post("root", "/redis?revision=0", change).body()).endsWith("*-1\r\n");
    long seen = revision("h");
    run("HSET h f theirs");
    assertThat(post("root", "/redis?revision=" + seen, change).body()).endsWith("*-1\r\n");
    assertThat(run("HGET h f")).contains("theirs");
    assertThat(post("root", "/redis?revision=" + revision("h"), change).body())
        .endsWith("*1\r\n:0\r\n");
    assertThat(run("HGET h f")).contains("mine");
  }

  @ParameterizedTest
  @CsvSource({
    "?db=16, '', malformed-parameter:db",
    "?db=-1, '', malformed-parameter:db",
    "?revision=1, '', malformed-parameter:revision",
    "?revision=, '', malformed-parameter:revision",
    "?readonly, '', malformed-parameter:readonly",
    "?readonly=yes, '', malformed-parameter:readonly",
    "?read-only=true, '', malformed-parameter:query",
    "'', GET \"open, malformed-parameter:body",
    "'', *2|$3|GET|$9|short, malformed-parameter:body",
    "'', *2|$3|GET, malformed-parameter:body",
  })
  void badInputChangesNothing(String query, String more, String error) throws Exception {
    String body = "SET k v\n" + more.replace("|", "\r\n");
    assertThat(error(post("root", "/redis" + query, body))).isEqualTo("400 " + error);
    assertThat(run("EXISTS k")).isEqualTo(":0\r\n");
  }

  @Test
  void requestsAreBoundedAndGiveTheirMemoryBack() throws Exception {
    String most = ("ECHO " + "x".repeat(200) + "\n").repeat(HttpCommands.COMMANDS_MAX);
    assertThat(run(most).lines()).hasSize(2 * HttpCommands.COMMANDS_MAX);
    assertThat(error(post("root", "/redis", most + "SET k v"))).isEqualTo("400 too-long:body");
    assertThat(error(post("root", "/redis", ""))).isEqualTo("400 malformed-parameter:body");
    assertThat(error(post("root", "/redis", "SET k v", "Idempotency-Key", "a")))
        .isEqualTo("400 malformed-parameter:Idempotency-Key");
    assertThat(error(post("root", "/redis/describe", "YQ==\n".repeat(1001))))
        .isEqualTo("400 too-long:body");
    assertThat(error(post("root", "/redis/describe", "?"))).endsWith("malformed-parameter:body");
    for (String bad : List.of("count=0", "count=10001", "type=tree", "cursor=-1", "db=16")) {
      assertThat(error(post("root", "/redis/keys?" + bad, "")))
          .isEqualTo("400 malformed-parameter:" + bad.substring(0, bad.indexOf('=')));
    }
    assertThat(run("EXISTS k")).isEqualTo(":0\r\n");
    TestServer.await("all memory is back", () -> server.http.shared().budget().used() == 0);
  }

  @ParameterizedTest
  @CsvSource({"reader, /redis", "root, /redis?readonly=true"})
  void whoMayOnlyReadChangesNothing(String user, String target) throws Exception {
    run("SADD 1 2");
    long before = revision("1");
    List<String> commands =
        new ArrayList<>(
            List.of(
                "SORT 1 STORE 2",
                "PUBLISH news x",
                "SPUBLISH news x",
                "XREADGROUP GROUP g c STREAMS 1 >",
                "FLUSHALL",
                "FLUSHDB",
                "EVAL \"return redis.call('del', '1')\" 0",
                "SCRIPT FLUSH",
                "SLOWLOG RESET",
                "CLIENT KILL TYPE normal"));
    for (String command : commands) {
      assertThat(post(user, target, command).body()).as(command).startsWith("-NOPERM ");
    }
    commands.add("EVAL_RO \"return redis.call('del', '1')\" 0");
    for (CommandSignature form : CommandTable.forms()) {
      if (form.writes()) {
        commands.add(form.name().replace('|', ' ') + " 1".repeat(Math.abs(form.arity()) - 1));
      }
    }
    String all = String.join("\n", commands);
    post(user, target, all + "\nMULTI\n" + all + "\nEXEC");
    assertThat(post(user, target, "SMEMBERS 1").body()).isEqualTo("*1\r\n$1\r\n2\r\n");
    assertThat(scan("")).containsExactly("1 set 1 null");
    assertThat(revision("1")).isEqualTo(before);
  }

  @Test
  void aSubscriptionEndsWhenItsClientLeaves() throws Exception {
    try (RawClient client = server.http.connect()) {
      String login = "Authorization: Basic " + base64("reader:secret");
      client.send(RawClient.head("POST", "/redis", login, "Content-Length: 14") + "SUBSCRIBE news");
      assertThat(client.read().orElseThrow().status()).isEqualTo(200);
      assertThat(run("CLIENT LIST")).contains("flags=P", "user=reader");
    }
    TestServer.await("it is gone", () -> server.context().metrics().connections() == 0);
  }

  @Test
  void aLoginDoesNotEndReadOnly() throws Exception {
    assertThat(post("reader", "/redis?readonly=true", "AUTH root secret\nSET k v").body())
        .startsWith("+OK\r\n-NOPERM ");
  }

  @Test
  void whoMayOnlyWriteReadsNothing() throws Exception {
    assertThat(post("writer", "/redis", "SET k hidden").body()).isEqualTo("+OK\r\n");
    for (String read :
        List.of(
            "SUBSCRIBE news",
            "PSUBSCRIBE news.*",
            "GET k",
            "GETDEL k",
            "SCAN 0",
            "TYPE k",
            "EVAL 'return 1' 0")) {
      assertThat(post("writer", "/redis", read).body()).as(read).startsWith("-NOPERM ");
    }
    for (String target : List.of("/redis/keys", "/redis/describe", "/redis?revision=0")) {
      assertThat(error(post("writer", target, "WATCH k"))).isEqualTo("403 forbidden:read");
    }
  }

  @Test
  void strangersAndOtherSitesAreRejected() throws Exception {
    for (String target : List.of("/redis", "/redis/keys", "/redis/describe")) {
      assertThat(error(post("nobody", target, "SET k v"))).isEqualTo("401 unauthorized");
      assertThat(error(post("root", target, "SET k v", "Sec-Fetch-Site", "cross-site")))
          .isEqualTo("403 foreign-page");
    }
    assertThat(server.http.ask("GET", "/redis").status()).isIn(401, 405);
    assertThat(run("EXISTS k")).isEqualTo(":0\r\n");
  }

  @Test
  void keysHaveTypeSizeAndExpiry() throws Exception {
    run("SET s abc EX 90\nHSET \"h\\x00\" a 1 b 2\nSADD m a\nZADD z 1 a\nRPUSH l a b c");
    run("SELECT 2\nSET other x");
    assertThat(scan("count=1"))
        .containsExactlyInAnyOrder(
            "s string 3 90", "h\0 hash 2 null", "m set 1 null", "z zset 1 null", "l list 3 null");
    assertThat(scan("type=object&match=%5Bsh%5D*")).containsExactly("h\0 hash 2 null");
    assertThat(scan("type=string&details=false")).containsExactly("s null null null");
    assertThat(scan("db=2")).containsExactly("other string 1 null");
    assertThat(post("reader", "/redis/describe?db=2", base64("s")).body())
        .isEqualTo("{\"keys\":[]}");
  }

  @Test
  void aScanDescribesEachOfManyKeysOnce() throws Exception {
    List<String> names = IntStream.range(0, 500).mapToObj(i -> "set:" + i).toList();
    run(names.stream().map(name -> "SADD " + name + " a").collect(Collectors.joining("\n")));
    assertThat(scan("count=200"))
        .containsExactlyInAnyOrderElementsOf(
            names.stream().map(name -> name + " set 1 null").toList());
  }
}
