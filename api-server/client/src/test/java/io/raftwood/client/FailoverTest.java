package io.raftwood.client;

import static io.raftwood.client.ScriptedNodes.error;
import static io.raftwood.client.ScriptedNodes.foreign;
import static io.raftwood.client.ScriptedNodes.lost;
import static io.raftwood.client.ScriptedNodes.ok;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.raftwood.client.ScriptedNodes.Seen;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FailoverTest {
  private final ScriptedNodes nodes = new ScriptedNodes();

  @AfterEach
  void stop() {
    nodes.close();
  }

  @Test
  void aWritePassesEveryKindOfFailureUnderOneKey() throws IOException {
    Database db =
        nodes.patient(
            nodes.dead(),
            nodes.node(lost()),
            nodes.node(error("no-quorum")),
            nodes.node(error("password-delayed:8 s")),
            nodes.node(error("outcome-unknown")),
            nodes.node(foreign(200)),
            nodes.node(error("unknown-path")),
            nodes.node(nodes.frozen()),
            nodes.node(ok("5")));

    assertThat(db.hash("h").increment("f", 5)).isEqualTo(5);

    assertThat(nodes.seen).extracting(Seen::node).containsExactly(1, 2, 3, 4, 5, 6, 7, 8);
    assertThat(nodes.seen).allMatch(one -> one.uri().startsWith("/db/0/hincrby?"));
    String key = nodes.seen.getFirst().key();
    assertThat(nodes.seen).extracting(Seen::key).doesNotContainNull().containsOnly(key);

    nodes.seen.clear();
    db.hash("h").increment("f", 5);
    assertThat(nodes.seen).extracting(Seen::node).as("it stays with the node").containsExactly(8);
    assertThat(nodes.seen.getFirst().key()).isNotEqualTo(key);
  }

  @Test
  void aStaleResponseIsNoAnswer() throws IOException {
    String stale =
        nodes.node(exchange -> {
          exchange.getResponseHeaders().set("Stale", "true");
          error("not-found").respond(exchange);
        });

    assertThat(nodes.patient(stale, nodes.node(ok("new"))).get("k"))
        .map(Entry::text)
        .contains("new");
    assertThat(nodes.seen).extracting(Seen::uri).containsOnly("/db/0/get?key=k&consistency=lease");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "unauthorized",
        "forbidden:write",
        "level-too-low:10",
        "not-atomic:line 2",
        "disk-full",
        "new-error"
      })
  void aRefusalSettlesNoEarlierAttempt(String refusal) throws IOException {
    assertThatThrownBy(() -> nodes.hasty(nodes.node(lost(), error(refusal))).put("k", "v"))
        .isInstanceOf(OutcomeUnknownException.class)
        .hasMessageContaining(refusal);
    assertThatExceptionOfType(RefusedException.class)
        .isThrownBy(() -> nodes.patient(nodes.node(error(refusal))).put("k", "v"))
        .matches(e -> e.error().equals(refusal.split(":")[0]));
  }

  @Test
  void whatWasDecidedAtApplySettlesAllAttempts() throws IOException {
    assertThat(
            nodes
                .patient(nodes.node(lost(), error("database-full"), error("not-found")))
                .delete("k"))
        .isFalse();
    assertThatThrownBy(() -> nodes.patient(nodes.node(lost(), error("wrong-kind"))).put("k", "v"))
        .isInstanceOf(RefusedException.class);
  }

  @Test
  void anInternalFaultLeavesAWriteUnknown() throws IOException {
    assertThatThrownBy(() -> nodes.patient(nodes.node(error("internal-fault"))).put("k", "v"))
        .isInstanceOf(OutcomeUnknownException.class);
  }

  @Test
  void anInternalFaultIsNotForgottenWhenASlowerAttemptIsRefused() throws IOException {
    CountDownLatch faulted = new CountDownLatch(1);
    Database db =
        nodes.patient(
            nodes.node(exchange -> {
              faulted.await();
              error("forbidden:write").respond(exchange);
            }),
            nodes.node(exchange -> {
              error("internal-fault").respond(exchange);
              faulted.countDown();
            }));

    assertThatThrownBy(() -> db.put("k", "v")).isInstanceOf(OutcomeUnknownException.class);
  }

  @Test
  void aLargeWriteToANodeThatReadsNothingEndsWithItsCall() throws IOException {
    byte[] value = new byte[30_000_000];
    try (ServerSocket frozen = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
      Database db = nodes.hasty("127.0.0.1:" + frozen.getLocalPort());

      assertThatThrownBy(() -> db.put("k", value)).isInstanceOf(OutcomeUnknownException.class);

      try (Socket thawed = frozen.accept()) {
        assertThat(thawed.getInputStream().readNBytes(value.length).length)
            .isLessThan(value.length);
      }
    }
  }

  @Test
  void anArrayMayBeReusedOnceItIsPassed() throws IOException {
    Database db = nodes.patient(nodes.node(ok("{\"deleted\":0}")));
    byte[] buffer = {'a'};
    Range range = Range.prefix(buffer);
    buffer[0] = 'b';

    db.deleteRange(range);

    assertThat(nodes.seen).extracting(Seen::body).containsExactly("prefix=a");
  }

  @Test
  void aPasswordInAnEndpointIsNotRepeated() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Raftwood.builder("https://shop:secret@127.0.0.1:8082"))
        .withMessageNotContaining("secret");
  }

  @Test
  void aTimeoutIsUnknownOnlyForAWriteThatANodeMayHave() throws IOException {
    Database frozen = nodes.hasty(nodes.node(nodes.frozen()));
    Database leaderless = nodes.hasty(nodes.node(error("no-quorum")));
    Database old = nodes.patient(nodes.dead(), nodes.node(error("unknown-path")));

    assertThatThrownBy(() -> frozen.put("k", "v")).isInstanceOf(OutcomeUnknownException.class);
    assertThatThrownBy(() -> frozen.get("k")).isInstanceOf(UnavailableException.class);
    assertThatThrownBy(() -> leaderless.put("k", "v")).isInstanceOf(UnavailableException.class);
    assertThatThrownBy(() -> old.put("k", "v"))
        .isInstanceOf(UnavailableException.class)
        .hasMessageContaining("older than this client");
  }

  @Test
  void anInterruptLeavesAWriteUnknownOnceItIsSent() throws IOException {
    Thread caller = Thread.currentThread();
    Database db =
        nodes.patient(
            nodes.node(exchange -> {
              caller.interrupt();
              nodes.frozen().respond(exchange);
            }));

    Throwable sent = catchThrowable(() -> db.put("k", "v"));
    Throwable unsent = catchThrowable(() -> db.put("k", "v"));

    assertThat(Thread.interrupted()).isTrue();
    assertThat(sent).isInstanceOf(OutcomeUnknownException.class);
    assertThat(unsent).isInstanceOf(UnavailableException.class);
    assertThat(nodes.seen).hasSize(1);
  }

  @Test
  void aDeletionGoesOnFromItsCursorAndIsNotCalledRefusedHalfway() throws IOException {
    ScriptedNodes.Step part = ok("{\"deleted\":3,\"cursor\":\"c\"}");
    Database db =
        nodes.patient(
            nodes.node(
                part, ok("{\"deleted\":2,\"cursor\":null}"), part, error("forbidden:write")));

    assertThat(db.deleteRange(Range.prefix("p"))).isEqualTo(5);
    assertThat(nodes.seen).extracting(Seen::body).containsExactly("prefix=p", "prefix=p&cursor=c");
    assertThat(nodes.seen).extracting(Seen::key).doesNotHaveDuplicates();
    assertThatThrownBy(() -> db.deleteRange(Range.all()))
        .isInstanceOf(OutcomeUnknownException.class)
        .hasMessageContaining("at least 3");
  }

  @Test
  void aRangeIsReadAsItAdvancesAndItsCursorMovesToAnotherNode() throws IOException {
    String first = nodes.node(ok("{\"records\":[{\"key\":\"YQ==\"}],\"cursor\":\"c\"}"), lost());
    String second =
        nodes.node(
            ok("{\"records\":[],\"cursor\":\"d\"}"), ok("{\"records\":[{\"key\":\"Yg==\"}]}"));
    Iterator<Entry> entries = nodes.patient(first, second).range(Range.all()).iterator();

    assertThat(entries.next().keyText()).isEqualTo("a");
    assertThat(nodes.seen).hasSize(1);
    assertThat(entries.next().keyText()).isEqualTo("b");
    assertThat(entries.hasNext()).isFalse();
    assertThat(nodes.seen.get(2).body()).contains("cursor=c");
  }

  @Test
  void badArgumentsAreRefusedBeforeAnythingIsSent() throws Exception {
    String node = nodes.node(ok(""));
    Database db = nodes.patient(node);
    SSLContext tls = SSLContext.getDefault();
    List<Runnable> calls =
        List.of(
            () -> db.deleteRange(Range.prefix("")),
            () -> db.deleteRange(Range.all().to("")),
            () -> db.hash("").deleteRange(Range.all()),
            () -> db.tree("t").deleteRange(Range.all().to("\0")),
            () -> db.watch(Range.all().from("a"), Watch.fromNow()),
            () -> db.watch("", Watch.fromNow()),
            () -> db.put("k", "v", WriteOptions.ifRevision(0)),
            () -> db.put("k", "v", WriteOptions.ttl(Duration.ZERO)),
            () -> Op.treePut("t", "k", "v").expiresIn(Duration.ofSeconds(1)),
            () -> db.deleteRange(Range.prefix("half of a pair: \ud83d")),
            () -> Raftwood.builder("127.0.0.1:65536"),
            () -> Raftwood.builder(node + "/db/3"),
            () -> Raftwood.builder(node).tls(tls),
            () -> Raftwood.builder(node).timeout(Duration.ofMinutes(6)),
            () -> nodes.client(Duration.ofSeconds(1), node).database(16));

    assertThat(calls)
        .allSatisfy(call -> assertThatIllegalArgumentException().isThrownBy(call::run));
    assertThat(nodes.seen).isEmpty();
  }
}
