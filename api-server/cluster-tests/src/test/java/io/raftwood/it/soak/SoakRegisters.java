package io.raftwood.it.soak;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.client.RespClient;
import io.raftwood.it.workload.TreeCalls;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * A fixed number of keys that are overwritten or deleted in a circle. Each is read first, so no
 * write hides the loss of an earlier one. An empty value stands for an absent key.
 */
abstract class SoakRegisters implements SoakLoad {
  private static final int VALUE_BYTES = 1000;
  private static final int BULK = 200;
  private static final int DELETES_ONE_IN = 10;

  private final SplittableRandom random;
  private final int keysPerStep;

  /** The ID of each key's acknowledged value; 0 if it has none. */
  private final int[] acknowledged;

  /** Writes with an unknown outcome, which may take effect even after later ones. */
  private final Set<Write> unknown = new HashSet<>();

  private int next;
  private int writes;

  record Write(int key, int id) {
    String value() {
      return id == 0 ? "" : SoakClient.value(id, VALUE_BYTES);
    }
  }

  SoakRegisters(int keys, int keysPerStep, long seed) {
    this.acknowledged = new int[keys];
    this.keysPerStep = keysPerStep;
    this.random = new SplittableRandom(seed);
  }

  abstract List<String> read(int first, int count) throws IOException;

  /** Replaces the values {@code old}. */
  abstract void write(List<Write> batch, List<String> old) throws IOException;

  /** Writes the keys up to the end of the circle at full speed; how many there are in all. */
  final int fill() throws IOException {
    do {
      replace(BULK);
    } while (next > 0);
    return acknowledged.length;
  }

  @Override
  public final void step() throws IOException {
    replace(keysPerStep);
  }

  private void replace(int countMax) throws IOException {
    int first = next;
    int count = Math.min(countMax, acknowledged.length - first);
    List<String> old = read(first, count);
    List<String> wrong = differences(first, old);
    List<Write> batch = new ArrayList<>();
    for (int key = first; key < first + count; key++) {
      writes++;
      batch.add(new Write(key, random.nextInt(DELETES_ONE_IN) == 0 ? 0 : writes));
    }
    List<Write> inFlight = batch.stream().filter(write -> !unknown.contains(write)).toList();
    unknown.addAll(inFlight);
    try {
      write(batch, old);
      inFlight.forEach(unknown::remove);
      batch.forEach(write -> acknowledged[write.key()] = write.id());
      next = (first + count) % acknowledged.length;
    } finally {
      // Only now, so that the load gets past a wrong key.
      assertThat(wrong).isEmpty();
    }
  }

  private List<String> differences(int first, List<String> values) {
    List<String> wrong = new ArrayList<>();
    for (int i = 0; i < values.size(); i++) {
      String value = values.get(i);
      Write found =
          new Write(first + i, value.isEmpty() ? 0 : Integer.parseInt(value.split("\\.", 2)[0]));
      if (!value.equals(found.value())) {
        wrong.add(found + " is damaged");
      } else if (found.id() != acknowledged[found.key()] && !unknown.contains(found)) {
        wrong.add(found + " instead of " + acknowledged[found.key()]);
      }
    }
    return wrong;
  }

  @Override
  public final String verify() throws IOException {
    for (int first = 0; first < acknowledged.length; first += BULK) {
      assertThat(differences(first, read(first, Math.min(BULK, acknowledged.length - first))))
          .isEmpty();
    }
    return "%d keys as acknowledged after %d writes, %d of them unknown"
        .formatted(acknowledged.length, writes, unknown.size());
  }

  /** Keys that a {@link SoakClient} reaches. */
  private abstract static class OfClient extends SoakRegisters {
    final SoakClient client;

    OfClient(SoakClient client, int keys, int keysPerStep, long seed) {
      super(keys, keysPerStep, seed);
      this.client = client;
    }

    @Override
    public final void close() throws IOException {
      client.close();
    }
  }

  /** Redis strings, and hashes of one field. */
  static final class RedisKeys extends OfClient {
    RedisKeys(SoakClient client, int keys, long seed) {
      super(client, keys, 10, seed);
    }

    @Override
    List<String> read(int first, int count) throws IOException {
      return client.pipeline(first, count, RedisKeys::get).stream().map(SoakClient::text).toList();
    }

    @Override
    void write(List<Write> batch, List<String> old) throws IOException {
      client.pipeline(0, batch.size(), i -> set(batch.get(i).key(), batch.get(i).value()));
    }

    static String get(int key) {
      return isHash(key)
          ? RespClient.request("HGET", name(key), "f")
          : RespClient.request("GET", name(key));
    }

    static String set(int key, String value) {
      if (value.isEmpty()) {
        return RespClient.request("DEL", name(key));
      }
      return isHash(key)
          ? RespClient.request("HSET", name(key), "f", value)
          : RespClient.request("SET", name(key), value);
    }

    private static boolean isHash(int key) {
      return key % 4 == 0;
    }

    private static String name(int key) {
      return "shop:catalog:products:by-number:" + key;
    }
  }

  /** Keys that take one HTTP request each. */
  private abstract static class HttpKeys extends OfClient {
    private int requests;

    HttpKeys(SoakClient client, int keys, long seed) {
      super(client, keys, 1, seed);
    }

    abstract String get(int key) throws IOException;

    abstract void set(int key, String value, String old) throws IOException;

    @Override
    final List<String> read(int first, int count) throws IOException {
      List<String> values = new ArrayList<>();
      for (int key = first; key < first + count; key++) {
        values.add(get(key));
      }
      return values;
    }

    @Override
    final void write(List<Write> batch, List<String> old) throws IOException {
      for (int i = 0; i < batch.size(); i++) {
        set(batch.get(i).key(), batch.get(i).value(), old.get(i));
      }
    }

    final HttpReply.Header idempotencyKey() {
      return new HttpReply.Header("Idempotency-Key", getClass().getSimpleName() + requests++);
    }
  }

  /** hustdb's records, half of them in a table. */
  static final class Records extends HttpKeys {
    Records(SoakClient client, int keys, long seed) {
      super(client, keys, seed);
    }

    @Override
    String get(int key) throws IOException {
      HttpReply reply =
          client.http("GET", target("get", "hget", key) + "&consistency=linearizable", "");
      return reply.status() == 200 ? reply.text() : "";
    }

    @Override
    void set(int key, String value, String old) throws IOException {
      if (value.isEmpty()) {
        client.http("GET", target("del", "hdel", key), "");
      } else {
        client.http("PUT", target("put", "hset", key), value, idempotencyKey());
      }
    }

    private static String target(String plain, String inTable, int key) {
      return "/" + (key % 2 == 0 ? plain + "?" : inTable + "?tb=orders&") + "key=order:" + key;
    }
  }

  /** The entries of a tree. */
  static final class Tree extends HttpKeys {
    private static final Set<Integer> UNAVAILABLE_OR_OVERTAKEN = Set.of(802, 804);

    Tree(SoakClient client, int keys, long seed) throws IOException {
      super(client, keys, seed);
      call("create", "");
    }

    @Override
    String get(int key) throws IOException {
      return call("get", "&key=" + key);
    }

    @Override
    void set(int key, String value, String old) throws IOException {
      if (value.isEmpty()) {
        call("delete", "&key=" + key);
      } else {
        call(
            "setcas",
            "&key=" + key + "&value=" + value + (old.isEmpty() ? "" : "&old_value=" + old));
      }
    }

    private String call(String operation, String form) throws IOException {
      HttpReply reply =
          client.http(
              "POST", "/dt/" + operation, "tree_id=index" + form, TreeCalls.FORM, idempotencyKey());
      JSONObject envelope = JSON.parseObject(reply.text());
      if (UNAVAILABLE_OR_OVERTAKEN.contains(envelope.getIntValue("code"))) {
        throw new IOException(envelope.getString("data"));
      }
      assertThat(envelope.getIntValue("code")).as("%s", envelope).isZero();
      return Objects.requireNonNullElse(envelope.getString("data"), "");
    }
  }
}
