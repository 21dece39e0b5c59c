package io.raftwood.server.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.user.Role;
import io.raftwood.fixtures.TestCertificates;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.memory.ByteBudget;
import io.raftwood.redis.syntax.LockScript;
import io.raftwood.server.client.settings.AccessSettings;
import io.raftwood.server.http.TestServer;
import io.raftwood.tls.TlsFiles;
import io.raftwood.tls.TlsIdentity;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Users, passwords, certificates: the rules of HTTP. */
class RedisAccessTest {
  private static final String UNKNOWN = "-NOAUTH Authentication required.\r\n";
  private static final String WRONG =
      "-WRONGPASS invalid username-password pair or user is disabled.\r\n";

  private TestRedis server;

  @BeforeEach
  void start() throws IOException {
    AccessSettings access = new AccessSettings(true, 1_000, Optional.empty());
    server = new TestRedis(TestServer.settings().with(access), Optional.of(TestServer.https(true)));
    server.http.user("default", "pd", Role.READ, Role.WRITE, Role.ADMIN);
    server.http.user("anna", "pa", Role.READ);
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void strangersMayOnlyIntroduceThemselves() throws IOException {
    try (RespClient client = server.connect()) {
      assertThat(client.ask("GET", "k")).isEqualTo(UNKNOWN);
      assertThat(client.ask("PING")).isEqualTo(UNKNOWN);
      assertThat(client.ask("INFO")).isEqualTo(UNKNOWN);
      assertThat(client.ask("HELLO", "3")).startsWith("-NOAUTH HELLO must be called");
      assertThat(client.ask("SET", "k", "v".repeat(1 << 20))).isEqualTo(UNKNOWN);
      assertThat(client.ask("SENTINEL", "get-master-addr-by-name", "x"))
          .isEqualTo("*2\r\n$9\r\n127.0.0.1\r\n$5\r\n" + server.port() + "\r\n");
      assertThat(client.ask("AUTH", "anna", "wrong")).isEqualTo(WRONG);
      assertThat(client.ask("AUTH", "nobody", "pa")).isEqualTo(WRONG);
      assertThat(client.ask("GET", "k")).isEqualTo(UNKNOWN);
      assertThat(client.ask("SUBSCRIBE", "+switch-master")).endsWith(":1\r\n");
    }
  }

  @Test
  void aProxyNeedsNoPasswordToSeeThatTheNodeIsCutOff() throws IOException {
    server.isCutOff();
    try (RespClient client = server.connect()) {
      assertThat(client.ask("PING")).startsWith("-CLUSTERDOWN ");
      client.ask("AUTH", "anna", "pa");
      assertThat(client.ask("PING")).startsWith("-CLUSTERDOWN ");
      assertThat(client.ask("ROLE")).contains("master");
      assertThat(client.ask("INFO", "replication")).contains("role:master");
    }
  }

  @Test
  void rolesAllowWhatTheyName() throws IOException {
    try (RespClient client = server.connect()) {
      assertThat(client.ask("HELLO", "3", "AUTH", "anna", "pa")).startsWith("%7\r\n");
      assertThat(client.ask("GET", "k")).isEqualTo("_\r\n");
      assertThat(client.ask("SET", "k", "1"))
          .isEqualTo("-NOPERM this user has no permissions to run the 'set' command\r\n");
      assertThat(client.ask("CLIENT", "KILL", "ID", "1")).startsWith("-NOPERM ");
      try (RespClient other = server.connect()) {
        other.ask("AUTH", "pd");
        assertThat(client.ask("CLIENT", "LIST")).containsOnlyOnce(" user=").contains("user=anna");
        assertThat(other.ask("CLIENT", "LIST")).contains("user=anna");
      }
      assertThat(client.ask("AUTH", "pd")).isEqualTo("+OK\r\n");
      assertThat(client.ask("SET", "k", "1")).isEqualTo("+OK\r\n");
      assertThat(client.ask("CLIENT", "LIST")).contains("user=default");
      assertThat(client.ask("RESET")).isEqualTo("+RESET\r\n");
      assertThat(client.ask("GET", "k")).isEqualTo(UNKNOWN);
    }
  }

  @Test
  void aConnectionThatHasNotLoggedInIsNotTheDefaultUsers() throws IOException {
    server.http.user("root", "pr", Role.ADMIN);
    server.http.user("default", "pd", Role.READ);
    try (RespClient client = server.connect();
        RespClient other = server.connect()) {
      client.ask("AUTH", "pd");
      other.ask("AUTH", "anna", "pa");
      String id = other.ask("CLIENT", "ID").substring(1).strip();
      other.ask("RESET");
      assertThat(client.ask("CLIENT", "LIST")).containsOnlyOnce(" user=");
      assertThat(client.ask("CLIENT", "TRACKING", "ON", "REDIRECT", id))
          .startsWith("-ERR REDIRECT");
      other.ask("AUTH", "pd");
      assertThat(client.ask("CLIENT", "LIST")).contains("id=" + id + " ");
    }
  }

  @Test
  void onlyAnAdminGetsALongListOfClientsWhileRepliesHaveNoMemory() throws IOException {
    List<RespClient> clients = new ArrayList<>();
    try {
      while (clients.size() < 16) {
        clients.add(0, server.connect());
        clients.get(0).ask("HELLO", "2", "AUTH", "anna", "pa", "SETNAME", "n".repeat(1024));
      }
      ByteBudget replies = server.http.shared().replies();
      replies.acquire(replies.limit());
      assertThat(clients.get(0).ask("CLIENT", "LIST")).startsWith("-TRYAGAIN overloaded");
      clients.get(0).ask("AUTH", "pd");
      assertThat(clients.get(0).ask("CLIENT", "LIST")).contains("user=anna");
    } finally {
      for (RespClient client : clients) {
        client.close();
      }
    }
  }

  @Test
  void whoMayOnlyReadChangesNothing() throws IOException {
    try (RespClient client = server.connect()) {
      client.ask("AUTH", "anna", "pa");
      for (String call :
          List.of(
              "GETDEL k",
              "GETEX k PERSIST",
              "SET k v GET",
              "getset k v",
              "FLUSHDB",
              "expire k 0")) {
        assertThat(client.send(call + "\r\n").reply()).as(call).startsWith("-NOPERM ");
      }
      assertThat(client.ask("GETEX", "k")).as("changes nothing").isEqualTo("$-1\r\n");
    }
  }

  /** Roles do not imply each other. */
  @Test
  void whoMayOnlyWriteLearnsNoValue() throws IOException {
    server.http.user("carl", "pc", Role.WRITE);
    try (RespClient client = server.connect()) {
      client.ask("AUTH", "carl", "pc");
      client.send("SET k v\r\nSET k w GET\r\nGETDEL k\r\nGET k\r\nDEL k\r\n").endInput();
      assertThat(client.reply()).isEqualTo("+OK\r\n");
      for (int i = 0; i < 3; i++) {
        assertThat(client.reply()).startsWith("-NOPERM ");
      }
      assertThat(client.reply()).isEqualTo(":1\r\n");
    }
  }

  @Test
  void whoMayOnlyWriteSeesNumbers() throws IOException {
    AccessSettings access = new AccessSettings(true, 1_000, Optional.empty());
    try (TestRedis real = TestRedis.inMemory(TestServer.settings().with(access));
        RespClient client = real.connect()) {
      real.http.user("default", "pd", Role.READ, Role.WRITE, Role.ADMIN);
      real.http.user("carl", "pc", Role.WRITE);
      client.ask("AUTH", "carl", "pc");
      client.ask("SET", "k", "7");
      client.ask("HSET", "h", "f", "7");
      client.ask("ZADD", "z", "7", "m");
      for (String call :
          List.of(
              "INCRBY k 0",
              "DECRBY k 0",
              "INCRBYFLOAT k 0",
              "HINCRBY h f 0",
              "HINCRBYFLOAT h f 0",
              "ZINCRBY z 0 m",
              "ZADD z INCR 0 m")) {
        assertThat(client.send(call + "\r\n").reply()).as(call).isIn(":7\r\n", "$1\r\n7\r\n");
      }
    }
  }

  @Test
  void aScriptNeedsTheRolesOfAllThatItCouldCall() throws IOException {
    server.http.user("carl", "pc", Role.WRITE);
    server.http.user("dora", "pw", Role.READ, Role.WRITE);
    Map<String, List<String>> allowed =
        Map.of(
            "anna pa", List.of("EVAL_RO x 0"),
            "carl pc", List.of("SCRIPT LOAD x"),
            "dora pw", List.of("EVAL x 0", "EVAL_RO x 0", "SCRIPT LOAD x"),
            "default pd", List.of("EVAL x 0", "EVAL_RO x 0", "SCRIPT LOAD x", "SCRIPT FLUSH"));
    for (Map.Entry<String, List<String>> user : allowed.entrySet()) {
      try (RespClient client = server.connect()) {
        client.send("AUTH " + user.getKey() + "\r\n").reply();
        for (String request : allowed.get("default pd")) {
          assertThat(client.send(request + "\r\n").reply().startsWith("-NOPERM "))
              .as("%s: %s", user.getKey(), request)
              .isEqualTo(!user.getValue().contains(request));
        }
      }
    }
  }

  /** Libraries of locks prepare their scripts when they connect, whatever they go on to do. */
  @Test
  void everyUserMayLookForScriptsAndLoadThatOfALock() throws IOException {
    server.http.user("carl", "pc", Role.WRITE);
    String lock =
        "if redis.call('get',KEYS[1]) == ARGV[1] then return redis.call('del',KEYS[1]) end return 0";
    String sha = LockScript.digest(Bytes.utf8(lock));
    try (RespClient client = server.connect()) {
      assertThat(client.ask("SCRIPT", "LOAD", lock)).startsWith("-NOAUTH");
      assertThat(client.ask("SCRIPT", "EXISTS", sha)).startsWith("-NOAUTH");
      client.ask("AUTH", "anna", "pa");
      // Not from the store, which knows no scripts here.
      assertThat(client.ask("SCRIPT", "LOAD", lock)).isEqualTo("$40\r\n" + sha + "\r\n");
      client.ask("AUTH", "carl", "pc");
      assertThat(client.ask("SCRIPT", "EXISTS", sha)).doesNotStartWith("-NOPERM");
    }
  }

  @Test
  void aConnectionEndsWithItsPassword() throws IOException {
    try (RespClient client = server.connect()) {
      assertThat(client.ask("AUTH", "anna", "pa")).isEqualTo("+OK\r\n");
      assertThat(client.ask("GET", "k")).isEqualTo("$-1\r\n");
      server.http.user("bert", "pb", Role.READ);
      assertThat(client.ask("GET", "k")).isEqualTo("$-1\r\n");
      server.http.user("anna", "other", Role.READ);
      assertThat(client.send("GET k\r\n").rest()).isEmpty();
    }
  }

  @Test
  void noPartOfATransactionIsDoneAfterItsPasswordIsRevoked() throws IOException {
    try (RespClient client = server.connect();
        RespClient reader = server.connect()) {
      client.ask("AUTH", "pd");
      client.ask("MULTI");
      assertThat(client.ask("SET", "a", "1")).isEqualTo("+QUEUED\r\n");
      server.http.user("default", "new", Role.READ, Role.WRITE, Role.ADMIN);
      assertThat(client.send("SET b 1\r\nAUTH new\r\nSET c 1\r\nEXEC\r\n").rest()).isEmpty();
      reader.ask("AUTH", "anna", "pa");
      for (String key : List.of("a", "b", "c")) {
        assertThat(reader.ask("GET", key)).isEqualTo("$-1\r\n");
      }
    }
  }

  @Test
  void aWriteInFlightGetsItsReplyBeforeTheConnectionEnds() throws IOException {
    server.store.fail(
        new IllegalStateException(),
        whileWriting -> {
          server.http.user("default", "new", Role.values());
          server.reviewUsers();
          return false;
        });
    try (RespClient client = server.connect()) {
      client.ask("AUTH", "pd");
      assertThat(client.send("INCR k\r\nPING\r\nINCR k\r\n").rest()).isEqualTo(":1\r\n");
    }
  }

  @ParameterizedTest
  @CsvSource({"pd, -NOPERM", "new, -NOAUTH"})
  void aRequestThatIsRetriedNeedsItsRightsAgain(String password, String error) throws IOException {
    server.store.crowd();
    server.store.fail(
        new IllegalStateException(),
        whileWriting -> {
          server.http.user("default", password, Role.ADMIN);
          return false;
        });
    try (RespClient client = server.connect()) {
      client.ask("AUTH", "pd");
      assertThat(client.send("INCR k\r\nINCR k\r\n").reply()).startsWith(error);
      assertThat(client.reply()).startsWith(error);
    }
  }

  /** Not even with the same hash, and although no connection has seen the user missing. */
  @Test
  void aUserWhoIsCreatedAgainInheritsNoConnection() throws IOException {
    try (RespClient byPassword = server.connect();
        RespClient byCertificate = new RespClient(encrypted(TestCertificates.client("anna")))) {
      byPassword.ask("AUTH", "anna", "pa");
      assertThat(byCertificate.ask("PING")).isEqualTo("+PONG\r\n");
      server.http.remove("anna");
      server.http.user("anna", "pa", Role.READ);
      server.reviewUsers();
      assertThat(byPassword.rest()).isEmpty();
      assertThat(byCertificate.rest()).isEmpty();
    }
  }

  @Test
  void aLoginNeedsNoneOfTheMemoryThatOthersHave() throws IOException {
    ByteBudget budget = server.http.shared().budget();
    budget.acquire(2 * budget.limit());
    try (RespClient client = server.connect()) {
      assertThat(client.ask("AUTH", "anna", "pa")).isEqualTo("+OK\r\n");
    }
  }

  @Test
  void callsBehindAPasswordWaitForIt() throws IOException {
    try (RespClient client = server.connect()) {
      client.send("AUTH pd\r\nSET k 1\r\nGET k\r\n").endInput();
      assertThat(client.rest()).isEqualTo("+OK\r\n+OK\r\n$1\r\n1\r\n");
    }
  }

  private Socket encrypted(TlsFiles files) throws IOException {
    return TlsIdentity.load(files)
        .context()
        .getSocketFactory()
        .createSocket(InetAddress.getLoopbackAddress(), server.encryptedPort());
  }

  /** TLS may close the connection as soon as it reads the client's {@code close_notify}. */
  @ParameterizedTest
  @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
  void aRequestThatArrivesWithTheEndOfTlsIsRun(String protocol) throws IOException {
    SSLSocket socket = (SSLSocket) encrypted(TestCertificates.client("anna"));
    socket.setEnabledProtocols(new String[] {protocol});
    try (RespClient client = new RespClient(socket)) {
      CompletableFuture<Void> sent = new CompletableFuture<>();
      server.occupyIoThread(client, sent);
      try {
        client.send("GET k\r\n").endInput();
      } finally {
        sent.complete(null);
      }
      assertThat(client.reply()).isEqualTo("$-1\r\n");
    }
  }

  @Test
  void aCertificateStandsForItsUser() throws IOException {
    try (RespClient client = new RespClient(encrypted(TestCertificates.client("anna")))) {
      assertThat(client.ask("GET", "k")).isEqualTo("$-1\r\n");
      assertThat(client.ask("SET", "k", "1")).startsWith("-NOPERM ");
      assertThat(client.ask("AUTH", "pd")).isEqualTo("+OK\r\n");
      String value = "v".repeat(10_000);
      assertThat(client.ask("SET", "k", value)).isEqualTo("+OK\r\n");
      client.send("GET k\r\n".repeat(200));
      for (int i = 0; i < 200; i++) {
        assertThat(client.reply().length()).isEqualTo(value.length() + 10);
      }
    }
  }

  @Test
  void whoIsLoggedOutDoesNotBecomeTheOtherUserOfTheCertificate() throws IOException {
    server.http.user("bert", "pb", Role.READ, Role.WRITE);
    try (RespClient client = new RespClient(encrypted(TestCertificates.client("bert")))) {
      assertThat(client.ask("AUTH", "anna", "pa")).isEqualTo("+OK\r\n");
      server.http.user("anna", "other", Role.READ);
      assertThat(client.send("GET k\r\n").rest()).isEmpty();
    }
  }

  /** If only {@code MULTI} were refused, the commands behind it would be carried out alone. */
  @Test
  void aCertificateOfTheSameUserTakesOverWithoutAGap() throws IOException {
    try (RespClient client = new RespClient(encrypted(TestCertificates.client("anna")))) {
      assertThat(client.ask("AUTH", "anna", "pa")).isEqualTo("+OK\r\n");
      server.http.user("anna", "other", Role.WRITE);

      assertThat(client.ask("MULTI")).isEqualTo("+OK\r\n");
      assertThat(client.ask("SET", "k", "1")).isEqualTo("+QUEUED\r\n");
      assertThat(client.ask("GET", "k")).startsWith("-NOPERM ");
    }
  }

  @Test
  void openConnectionsLoseADatabaseWithTheirUser() throws IOException {
    try (RespClient byPassword = server.connect();
        RespClient byCertificate = new RespClient(encrypted(TestCertificates.client("anna")))) {
      byPassword.ask("AUTH", "anna", "pa");
      byCertificate.ask("SELECT", "1");
      byCertificate.ask("MULTI");
      byCertificate.ask("SELECT", "0");
      assertThat(byCertificate.ask("GET", "k")).isEqualTo("+QUEUED\r\n");
      server.http.confine("anna", DatabaseSet.of(1));
      assertThat(byCertificate.ask("EXEC")).startsWith("-NOPERM ");

      assertThat(byPassword.ask("GET", "k")).startsWith("-NOPERM ");
    }
  }

  @Test
  void nobodyIsAStrangerWhileTheUsersAreNotConfirmed() throws IOException {
    server.http.keepUsersUnconfirmed();
    server.http.user("bert", "pb", Role.READ);
    try (RespClient client = new RespClient(encrypted(TestCertificates.client("bert")))) {
      assertThat(client.ask("GET", "k")).startsWith("-TRYAGAIN ");
      assertThat(client.ask("HELLO", "3")).startsWith("-TRYAGAIN ");
      assertThat(client.ask("AUTH", "bert", "pb")).startsWith("-TRYAGAIN ");
      assertThat(client.ask("AUTH", "anna", "pa")).isEqualTo("+OK\r\n");
    }
  }

  @Test
  void nothingIsForbiddenWhileTheUsersAreNotConfirmed() throws IOException {
    server.http.user("bert", "pb", Role.READ);
    server.http.keepUsersUnconfirmed();
    try (RespClient client = new RespClient(encrypted(TestCertificates.client("bert")))) {
      assertThat(client.ask("GET", "k")).isEqualTo("$-1\r\n");
      assertThat(client.ask("SET", "k", "v")).startsWith("-TRYAGAIN ");
      assertThat(client.ask("CLIENT", "LIST")).startsWith("-TRYAGAIN ");
    }
  }

  @Test
  void whoSpeaksInTheClearToThePortForTlsIsTold() throws IOException {
    Socket plain = new Socket(InetAddress.getLoopbackAddress(), server.encryptedPort());
    try (RespClient client = new RespClient(plain)) {
      assertThat(client.ask("PING")).isEqualTo("-ERR this port speaks TLS\r\n");
    }
  }
}
