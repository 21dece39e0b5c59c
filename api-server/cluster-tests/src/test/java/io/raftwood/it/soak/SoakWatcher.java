package io.raftwood.it.soak;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bench.client.ResponseLines;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.BitSet;
import java.util.Deque;

/**
 * Writes numbers to a key and watches it at one node, or from its cursor at another while that one
 * is away. Every acknowledged number must arrive once, and in order.
 */
final class SoakWatcher implements SoakLoad {
  private static final int STEPS_AWAY_MAX = 20;
  private static final int OTHER_EVENTS_MAX = 3;

  private final SoakCluster cluster;
  private final SoakClient writer;
  private final int home;
  private final Deque<Integer> awaited = new ArrayDeque<>();
  private final BitSet seen = new BitSet();
  private final Deque<String> lines = new ArrayDeque<>();
  private Socket socket;
  private ResponseLines response;
  private String cursor = "now";
  private int node;
  private int written;
  private int streams;

  SoakWatcher(SoakCluster cluster, int home) {
    this.cluster = cluster;
    this.writer = new SoakClient(cluster, 0);
    this.home = home;
    this.node = home;
  }

  @Override
  public void step() throws IOException {
    if (cursor.equals("now")) {
      readEvent();
    }
    written++;
    if (node != home && written % STEPS_AWAY_MAX == 0) {
      moveTo(home);
    }
    writer.http("PUT", "/put?key=feed:" + home, "" + written);
    awaited.add(written);
    verify();
  }

  @Override
  public String verify() throws IOException {
    for (int left = awaited.size() + OTHER_EVENTS_MAX; !awaited.isEmpty(); left--) {
      if (left == 0) {
        throw new IOException("a change has yet to arrive");
      }
      readEvent();
    }
    return seen.cardinality() + " changes in order, over " + streams + " streams";
  }

  private void readEvent() throws IOException {
    try {
      take(JSON.parseObject(nextLine()));
    } catch (IOException e) {
      moveTo((node + 1) % cluster.members);
      throw e;
    } catch (AssertionError e) {
      awaited.clear();
      cursor = "now";
      moveTo(home);
      throw e;
    }
  }

  private void take(JSONObject event) {
    assertThat(event.getString("op")).as("%s", event).isIn("put", "progress");
    cursor = event.getString("cursor");
    if (event.containsKey("val")) {
      int number =
          Integer.parseInt(new String(Base64.getDecoder().decode(event.getString("val")), UTF_8));
      assertThat(seen.get(number)).as("%d is repeated", number).isFalse();
      seen.set(number);
      if (awaited.contains(number)) {
        assertThat(number).as("the next change").isEqualTo(awaited.remove());
      }
    }
  }

  private String nextLine() throws IOException {
    if (socket == null) {
      socket = cluster.stream(node, "/watch?key=feed:" + home + "&from=" + cursor);
      response =
          new ResponseLines((bytes, length) -> lines.add(new String(bytes, 0, length, UTF_8)));
      streams++;
    }
    byte[] buffer = new byte[4096];
    while (lines.isEmpty()) {
      int count = response.ended() ? -1 : socket.getInputStream().read(buffer);
      if (count < 0) {
        throw new EOFException("the stream has ended");
      }
      response.take(ByteBuffer.wrap(buffer, 0, count));
      if (response.begun() && response.status() != 200) {
        assertThat(response.status()).as(response.error()).isEqualTo(503);
        throw new IOException(response.error());
      }
    }
    return lines.remove();
  }

  private void moveTo(int other) throws IOException {
    node = other;
    lines.clear();
    Socket old = socket;
    socket = null;
    if (old != null) {
      old.close();
    }
  }

  @Override
  public void close() throws IOException {
    moveTo(home);
    writer.close();
  }
}
