package io.raftwood.it.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Ever new keys with a TTL. Each is read in its lifetime, and none may be left at the end. */
final class SoakSessions implements SoakLoad {
  private static final int PER_STEP = 20;
  private static final int BYTES = 200;
  private static final Duration TTL = SoakPlan.part(60, 30);

  private final SoakClient client;
  private final Deque<Batch> unread = new ArrayDeque<>();
  private int written;
  private int found;

  private record Batch(int first, long sentNanos) {
    double usedLifetime() {
      return (double) (System.nanoTime() - sentNanos) / TTL.toNanos();
    }
  }

  SoakSessions(SoakCluster cluster) {
    client = new SoakClient(cluster, SoakPlan.SESSION_DATABASE);
  }

  @Override
  public void step() throws IOException {
    Batch batch = new Batch(written, System.nanoTime());
    client.pipeline(
        written,
        PER_STEP,
        id ->
            RespClient.request(
                "SET", name(id), SoakClient.value(id, BYTES), "EX", "" + TTL.toSeconds()));
    written += PER_STEP;
    unread.add(batch);
    readOlderThan(0.5);
  }

  private void readOlderThan(double lifetime) throws IOException {
    while (!unread.isEmpty() && unread.element().usedLifetime() >= lifetime) {
      List<String> replies =
          client.pipeline(
              unread.element().first(), PER_STEP, id -> RespClient.request("GET", name(id)));
      Batch batch = unread.remove();
      // A late read proves nothing: replicated time runs faster while it catches up.
      for (int i = 0; i < PER_STEP && batch.usedLifetime() < 0.75; i++) {
        assertThat(SoakClient.text(replies.get(i)))
            .isEqualTo(SoakClient.value(batch.first() + i, BYTES));
        found++;
      }
    }
  }

  private static String name(int id) {
    return "shop:sessions:by-number:" + id;
  }

  @Override
  public String verify() throws IOException {
    readOlderThan(0);
    assertThat(found).as("sessions that were read in time").isGreaterThan(written / 2);
    if (client.number("DBSIZE") > 0) {
      throw new IOException("sessions have yet to expire");
    }
    return "%d acknowledged, %d read in time and found, all expired".formatted(written, found);
  }

  @Override
  public void close() throws IOException {
    client.close();
  }
}
