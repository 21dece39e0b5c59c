package io.raftwood.bench.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.fixtures.LoopbackServer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class WatchClientsTest {
  /** Of {@code bench:9000000017}. */
  private static final String TIMED = "\"key\":\"YmVuY2g6OTAwMDAwMDAxNw==\"";

  private static final String RAFTWOOD =
      "{\"op\":\"progress\",\"cursor\":\"a\"}\n{\"op\":\"put\",\"kind\":\"key\","
          + TIMED
          + "}\n{\"op\":\"put\",\"kind\":\"key\",\"key\":\"YmVuY2g6MDAwMDAwMDAxNw==\"}\n";
  private static final String ETCD =
      "{\"result\":{\"created\":true}}\n{\"result\":{\"events\":[{\"kv\":{"
          + TIMED
          + "}},{\"kv\":{\"key\":\"YmVuY2g6MDAwMDAwMDAxNw==\"}}]}}\n";

  @ParameterizedTest
  @EnumSource(WatchRequest.class)
  void countsChangesAndNotesTimedOnes(WatchRequest request) throws Exception {
    String lines = request == WatchRequest.ETCD ? ETCD : RAFTWOOD;
    String response =
        "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n"
            + Integer.toHexString(lines.length())
            + "\r\n"
            + lines
            + "\r\n0\r\n\r\n";
    try (LoopbackServer server = new LoopbackServer(asked -> response);
        WatchClients watchers = new WatchClients(request, List.of(server.address()), 12, false)) {
      CompletableFuture<Void> running =
          CompletableFuture.runAsync(watchers, Thread.ofPlatform().daemon()::start);
      while (watchers.lost() < 12) {
        LockSupport.parkNanos(1_000_000);
      }
      watchers.close();
      running.get(1, TimeUnit.MINUTES);
      assertThat(watchers.changes()).isEqualTo(24);
      assertThat(watchers.arrivals()).hasSize(10).allMatch(one -> one.number() == 9_000_000_017L);
      assertThat(server.requests()).hasSize(12);
    }
  }

  @Test
  void whoWatchesApartHasAPrefixOfItsOwn() throws Exception {
    try (LoopbackServer server = new LoopbackServer(asked -> "");
        WatchClients watchers =
            new WatchClients(WatchRequest.RAFTWOOD, List.of(server.address()), 12, true)) {
      while (server.requests().size() < 12) {
        LockSupport.parkNanos(1_000_000);
      }
      assertThat(watchers.lost()).isZero();
      assertThat(server.requests())
          .anyMatch(request -> request.contains("prefix=bench:0000000011 "))
          .anyMatch(request -> request.contains("prefix=bench:9 "));
    }
  }
}
