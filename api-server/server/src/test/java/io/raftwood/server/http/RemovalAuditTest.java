package io.raftwood.server.http;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.cluster.user.Role;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.level.Feature;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.OutcomeUnknownException;
import io.raftwood.redis.store.ReplicatedRedisStore;
import io.raftwood.server.client.AuditLines;
import io.raftwood.server.client.AuditedRemoval;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.access.CredentialCheckTest;
import io.raftwood.server.client.settings.AccessSettings;
import io.raftwood.server.http.RawClient.Response;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The audit log's lines for each way to drop a tree or a range, and to flush a database. */
class RemovalAuditTest {
  private static final String DROP = "action=dt/drop database=3 tree=t outcome=";
  private static final String FLUSH = "action=flush databases=3 command=/db/3/flush outcome=";
  private static final String KEY = "Idempotency-Key: once";
  private static final String THEN_DROP = "{\"then\":\"dt/drop\",\"tree_id\":\"t\"}\n";
  private static final String CALL_DROP = "{\"call\":\"dt/drop\",\"tree_id\":\"t\"}\n";

  private final AuditLines lines = new AuditLines();
  private final OneReplica replica = new OneReplica();
  private TestServer server;

  private void serve(UnaryOperator<Stores> stores) throws IOException {
    server =
        new TestServer(
            TestServer.settings().with(new AccessSettings(true, 1_000, Optional.empty())), stores);
    server.user("root", "p", Role.values());
    server.user("shop", "p", Role.READ, Role.WRITE);
    server.user("reader", "p", Role.READ);
    server.confine("shop", DatabaseSet.of(0, 3));
  }

  private void serveAt(int level) throws IOException {
    replica.raise(level);
    serve(usual -> {
      Stores real = replica.in(usual);
      return new Stores(
          real.databases(),
          real.cache(),
          real.backups(),
          real.bundles(),
          real.transactions(),
          real.changes(),
          real.events(),
          new ReplicatedRedisStore(replica, real.groups(), _ -> true));
    });
  }

  @AfterEach
  void stop() {
    server.close();
    lines.close();
  }

  private Response post(String login, String target, String body, String... headers)
      throws IOException {
    List<String> all = new ArrayList<>(List.of(headers));
    all.add("Authorization: " + CredentialCheckTest.basic(login + ":p"));
    all.add("Content-Type: application/x-www-form-urlencoded");
    all.add("Content-Length: " + body.length());
    try (RawClient client = server.connect()) {
      client.send(RawClient.head("POST", target, all.toArray(String[]::new)));
      return client.send(body).read().orElseThrow();
    }
  }

  /** The lines that a request of {@code shop} in database 3 causes. */
  private List<String> logged(String target, String body, String... headers) throws IOException {
    post("shop+3", target, body, headers);
    return lines.take();
  }

  /** Creates the tree; returns the end of the line of a removal that follows at once. */
  private String create(String login) throws IOException {
    assertThat(post(login, "/dt/create", "tree_id=t").header("Error")).isEmpty();
    String applied = post(login, "/dt/info", "tree_id=t&consistency=local").header("Raft-Applied");
    return "ok user=shop before=data-0=" + applied;
  }

  @Test
  void aRetryHasThePositionOfTheFirstRequest() throws IOException {
    serveAt(FeatureLevel.NEWEST);
    Map<String, String> bodies = Map.of("/dt/drop", "tree_id=t", "/txn", THEN_DROP, "/flush", "");
    for (String target : List.of("/dt/drop", "/txn", "/flush")) {
      String line = (target.equals("/flush") ? FLUSH : DROP) + create("shop+3");
      assertThat(logged(target, bodies.get(target), KEY)).containsExactly(line);
      create("shop+3");
      assertThat(logged(target, bodies.get(target), KEY)).containsExactly(line);
      assertThat(post("shop+3", "/dt/info", "tree_id=t").header("Error")).isEmpty();
    }
  }

  @Test
  void belowLevelTenOnlyADropWithoutAKeyHasAPosition() throws IOException {
    serveAt(Feature.HTTP_DATABASES.level() - 1);
    String line = "action=dt/drop database=0 tree=t outcome=";
    String end = create("shop");
    post("shop", "/dt/drop", "tree_id=t");
    create("shop");
    post("shop", "/dt/drop", "tree_id=t", KEY);
    assertThat(lines.take()).containsExactly(line + end, line + "ok user=shop");
  }

  @Test
  void aDropThatDidNotHappenIsNoSuccess() throws IOException {
    serveAt(FeatureLevel.NEWEST);
    create("shop+3");
    assertThat(logged("/txn", "{\"if\":\"exist\",\"key\":\"absent\"}\n" + THEN_DROP)).isEmpty();
    assertThat(logged("/txn", THEN_DROP + THEN_DROP))
        .containsExactlyInAnyOrder(
            DROP + "call-refused user=shop", DROP + "no-such-tree user=shop");
    assertThat(logged("/dt/drop", "tree_id=a+b%3D%0Ac"))
        .containsExactly(
            "action=dt/drop database=3 tree=a%20b%3D%0Ac outcome=no-such-tree user=shop");
  }

  @Test
  void aRangeDeletionHasOneLineWithoutItsKeys() throws IOException {
    serveAt(FeatureLevel.NEWEST);
    String line = "action=dt/delrange database=3 tree=t range=part outcome=";
    create("shop+3");
    String entries = IntStream.range(0, 2500).mapToObj("k%d\tv\n"::formatted).collect(joining());
    post("shop+3", "/dt/load?tree_id=t", entries);
    String inTransaction = "{\"then\":\"dt/delrange\",\"tree_id\":\"t\",\"prefix\":\"k\"}\n";
    assertThat(logged("/txn", inTransaction)).containsExactly(line + "too-long user=shop");
    String end = create("shop+3");
    assertThat(logged("/dt/delrange", "tree_id=t&prefix=k", KEY)).containsExactly(line + end);
    assertThat(logged("/dt/delrange", "tree_id=t&prefix=k", KEY)).containsExactly(line + end);
    end = create("shop+3");
    assertThat(logged("/txn", inTransaction)).containsExactly(line + end);
    assertThat(logged("/txn", "{\"if\":\"exist\",\"key\":\"absent\"}\n" + inTransaction)).isEmpty();
    post("reader", "/dt/delrange", "tree_id=t&all=true");
    assertThat(lines.take())
        .containsExactly("action=denied command=dt/delrange outcome=forbidden user=reader");
  }

  @Test
  void aFlushNeedsTheRoleAndTheDatabase() throws IOException {
    serveAt(FeatureLevel.NEWEST);
    assertThat(post("reader", "/db/3/flush", "").header("Error")).isEqualTo("forbidden:write");
    assertThat(post("shop", "/db/4/flush", "").header("Error")).isEqualTo("forbidden:database 4");
    assertThat(lines.take())
        .containsExactly(
            "action=denied command=flush outcome=forbidden user=reader",
            "action=denied command=flush outcome=forbidden user=shop");
  }

  @Test
  void aPartialFlushHasItsPositions() throws IOException {
    serveAt(FeatureLevel.NEWEST);
    String end = create("shop+3").replace("ok", "partial");
    server.cache.failWith(new GroupUnavailableException("no leader"));
    assertThat(logged("/flush", "")).containsExactly(FLUSH + end);
  }

  @Test
  void eachLineOfABatchHasItsOwnOutcomeAlsoAnUnknownOne() throws IOException {
    serve(stores -> stores);
    post("shop+3", "/dt/create", "tree_id=t");
    assertThat(logged("/batch", CALL_DROP + CALL_DROP))
        .containsExactly(DROP + "ok user=shop", DROP + "no-such-tree user=shop");
    server.trees.failWith(new OutcomeUnknownException("no reply"));
    for (String target : List.of("/batch", "/batch?atomic=true", "/dt/drop")) {
      assertThat(logged(target, target.equals("/dt/drop") ? "tree_id=t" : CALL_DROP))
          .containsExactly(DROP + "outcome-unknown user=shop");
    }
  }

  @Test
  void aTransactionWhoseOutcomeIsUnknownMayHaveDropped() throws IOException {
    serveAt(FeatureLevel.NEWEST);
    AuditedRemoval removal =
        new AuditedRemoval(
                server.shared().audit(),
                "shop",
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 1),
                "dt/drop",
                " database=3 tree=t")
            .asLine();
    removal.requestEnded(Outcome.OUTCOME_UNKNOWN);
    removal.requestEnded(Outcome.OUTCOME_UNKNOWN);
    removal.appliedAt("data-0", 8);
    removal.ended(Outcome.OK);
    removal.requestEnded(Outcome.OUTCOME_UNKNOWN);
    assertThat(lines.take())
        .containsExactly(DROP + "outcome-unknown user=shop", DROP + "ok user=shop before=data-0=7");
  }
}
