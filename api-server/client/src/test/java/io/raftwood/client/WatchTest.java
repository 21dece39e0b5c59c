package io.raftwood.client;

import static io.raftwood.client.ScriptedNodes.error;
import static io.raftwood.client.ScriptedNodes.ok;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.Iterator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WatchTest {
  private static final String PROGRESS = "{\"op\":\"progress\",\"cursor\":\"c0\"}\n";

  private final ScriptedNodes nodes = new ScriptedNodes();

  @AfterEach
  void stop() {
    nodes.close();
  }

  private static String put(String cursor) {
    return "{\"op\":\"put\",\"kind\":\"key\",\"key\":\"YQ==\",\"val\":\"Yg==\",\"cursor\":\""
        + cursor
        + "\"}\n";
  }

  @Test
  void itResumesAfterTheLastLineAndSaysWhenTheCursorIsGone() throws IOException {
    Database db =
        nodes.patient(
            nodes.node(ok(PROGRESS + put("c1"))),
            nodes.dead(),
            nodes.node(error("too-many-watchers:node")),
            nodes.node(ok(put("c2") + "{\"op\":\"gone\",\"reason\":\"too-old\"}\n")));
    Watch watch = db.watch("a", Watch.fromNow());
    Iterator<Change> changes = watch.iterator();

    assertThat(watch.cursor()).isEqualTo("c0");
    assertThat(changes.next().cursor()).isEqualTo("c1");
    assertThat(changes.next().text()).contains("b");
    assertThatThrownBy(changes::hasNext).isInstanceOf(CursorGoneException.class);
    assertThat(watch.cursor()).isEqualTo("c2");
    assertThat(nodes.seen)
        .extracting(one -> one.body().split("from=")[1])
        .containsExactly("now", "c1", "c1");
  }

  /** A proxy may end its response in good order when the node dies in the middle of a line. */
  @Test
  void aLineThatBreaksOffIsReadAgain() throws IOException {
    Database db =
        nodes.patient(
            nodes.node(ok(PROGRESS + put("c1").substring(0, 30)), ok(put("c1")), nodes.frozen()));

    try (Watch watch = db.watch("a", Watch.fromNow())) {
      assertThat(watch.iterator().next().cursor()).isEqualTo("c1");
    }
    assertThat(nodes.seen.get(1).body()).endsWith("from=c0");
  }

  @Test
  void aWatchThatCannotBeginFailsAtOnce() throws IOException {
    assertThatThrownBy(
            () -> nodes.patient(nodes.node(error("gone:too-old"))).watch("a", Watch.after("c")))
        .isInstanceOf(CursorGoneException.class);
    assertThatThrownBy(() -> nodes.patient(nodes.dead()).watch("a", Watch.fromNow()))
        .isInstanceOf(UnavailableException.class);
  }

  @Test
  void closingTheClientEndsAWaitingIterationAndItsConnection() throws Exception {
    CountDownLatch disconnected = new CountDownLatch(1);
    CountDownLatch ended = new CountDownLatch(1);
    String node =
        nodes.node(exchange -> {
          ok(PROGRESS).respond(exchange);
          exchange.getResponseBody().flush();
          ended.await();
          try {
            // No line ends, so only a closed socket can stop this.
            while (!disconnected.await(10, TimeUnit.MILLISECONDS)) {
              exchange.getResponseBody().write(' ');
              exchange.getResponseBody().flush();
            }
          } finally {
            disconnected.countDown();
          }
        });
    Raftwood client = nodes.client(Duration.ofSeconds(30), node);
    Watch watch = client.database(0).watch("a", Watch.fromNow());
    assertThat(watch.poll(Duration.ofMillis(10))).isEmpty();
    var waiting = CompletableFuture.supplyAsync(() -> watch.iterator().hasNext());

    client.close();

    assertThat(waiting.get(1, TimeUnit.MINUTES)).isFalse();
    ended.countDown();
    assertThat(disconnected.await(1, TimeUnit.MINUTES)).isTrue();
    assertThatIllegalStateException().isThrownBy(() -> client.database(0).get("a"));
  }
}
