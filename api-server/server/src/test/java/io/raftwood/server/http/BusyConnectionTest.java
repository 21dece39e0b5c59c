package io.raftwood.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.KvStore;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A client whose next request is always there does not keep others from their turn. The store sends
 * that request, from the I/O thread, so that no test depends on who is faster.
 */
class BusyConnectionTest {
  private static final int REQUESTS = 1000;
  private static final String GET =
      RawClient.head("GET", "/get?key=a", "Padding: " + "x".repeat(1000));

  @ParameterizedTest(name = "TLS {0}, {1} bytes ahead")
  @CsvSource({"false,0", "false,500", "false,40000", "true,0", "true,500", "true,40000"})
  void anotherClientIsServedMeanwhile(boolean tls, int ahead) throws IOException {
    Traffic traffic = new Traffic();
    try (TestServer server = new TestServer(oneThread(tls), traffic::between);
        RawClient busy = server.connect();
        RawClient other = server.connect()) {
      server.store.completeDirectly();
      assertThat(busy.ask("GET", "/livez").status()).isEqualTo(200);
      assertThat(other.ask("GET", "/livez").status()).isEqualTo(200);

      traffic.begin(busy, other, GET.length() + ahead);

      for (int i = 0; i < REQUESTS; i++) {
        assertThat(busy.read().orElseThrow().status()).isEqualTo(404);
      }
      assertThat(other.read().orElseThrow().status()).isEqualTo(200);
      assertThat(traffic.getsBeforePut()).isBetween(1, REQUESTS / 5);
    }
  }

  private static TestHttpSettings oneThread(boolean tls) {
    TestHttpSettings plain = TestServer.oneIoThread();
    return tls ? plain.with(TestServer.https(false)) : plain;
  }

  /** With each get the busy client sends as much again; with the first, the other one a put. */
  private static final class Traffic implements KvStore {
    private final String stream = GET.repeat(REQUESTS);
    private KvStore store;
    private RawClient busy;
    private RawClient other;
    private int sent;
    private int gets;
    private int getsBeforePut;

    synchronized Stores between(Stores stores) {
      DatabaseStores usual = stores.databases().apply(0);
      store = usual.records();
      return new Stores(
          _ -> new DatabaseStores(this, usual.compare(), usual.groups(), usual.trees()),
          stores.cache(),
          stores.backups(),
          stores.bundles(),
          stores.transactions(),
          stores.changes(),
          stores.events(),
          stores.redis());
    }

    synchronized void begin(RawClient getting, RawClient putting, int bytes) throws IOException {
      busy = getting;
      other = putting;
      send(bytes);
    }

    private void send(int bytes) throws IOException {
      int end = Math.min(stream.length(), sent + bytes);
      busy.send(stream.substring(sent, end));
      sent = end;
    }

    synchronized int getsBeforePut() {
      return getsBeforePut;
    }

    @Override
    public synchronized CompletableFuture<Replicated<KvResult>> query(
        KvQuery query, RequestOptions options) {
      gets++;
      try {
        send(GET.length());
        if (gets == 1) {
          other.send(RawClient.head("GET", "/put?key=b&val=1"));
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      return store.query(query, options);
    }

    @Override
    public synchronized CompletableFuture<Replicated<KvResult>> execute(
        KvCommand command, RequestOptions options) {
      getsBeforePut = gets;
      return store.execute(command, options);
    }
  }
}
