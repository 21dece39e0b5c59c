package io.raftwood.bench.wire;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;

/** Requests to Raftwood: records of all kinds, the cache, trees. */
public final class HustdbRequests implements Requests {
  /** The tree of the operations on trees. */
  public static final String TREE = "bench";

  private static final int HEAD_MAX = 1024;
  private static final int VARIETY = 4096;

  private final Map<LoadOperation, Template> templates = new EnumMap<>(LoadOperation.class);
  private final byte[] bytes;
  private final byte[] letters;
  private final byte[] digits = new byte[KeyDigits.COUNT];
  private final int valueBytes;
  private final String base;
  private final Map<LoadOperation, BatchRequest> batches = new EnumMap<>(LoadOperation.class);
  private final TransactionRequest transaction;

  /** Appends a value. */
  private interface Value {
    Value NONE = (target, variant) -> {};

    void put(ByteBuffer target, int variant);
  }

  /** What stands before and behind the digits of a key, and the value after that. */
  private record Template(byte[] before, byte[] behind, Value value) {}

  public HustdbRequests(InetSocketAddress endpoint, RequestShape shape) {
    String host = "\r\nHost: " + endpoint.getHostString() + ":" + endpoint.getPort() + "\r\n";
    String level = shape.consistency().map(name -> "&consistency=" + name).orElse("");
    this.base = shape.base();
    this.valueBytes = shape.valueBytes();
    this.bytes = new byte[valueBytes];
    Random random = new Random(shape.seed());
    this.letters = new byte[valueBytes + VARIETY];
    for (int i = 0; i < letters.length; i++) {
      letters[i] = (byte) ('a' + random.nextInt(26));
    }
    String body = " HTTP/1.1" + host + "Content-Length: " + valueBytes + "\r\n\r\n";
    String none = " HTTP/1.1" + host + "\r\n";
    templates.put(LoadOperation.PUT, writing("/put?key=bench:", body));
    templates.put(LoadOperation.HSET, writing("/hset?tb=bench&key=bench:", body));
    templates.put(LoadOperation.CACHE_PUT, writing("/cache/put?ttl=3600&key=bench:", body));
    templates.put(LoadOperation.ZADD, reading("/zadd?tb=scores&score=1&key=bench:", none));
    templates.put(LoadOperation.GET, reading("/get?key=bench:", level + none));
    templates.put(LoadOperation.GET2, reading("/get2?key=bench:", none));
    templates.put(LoadOperation.RANGE, reading("/range?prefix=bench:", level + none));
    templates.put(LoadOperation.CACHE_GET, reading("/cache/get?key=bench:", none));
    batches.put(LoadOperation.BATCH, new BatchRequest(false, host, shape, letters, VARIETY));
    batches.put(LoadOperation.BATCH_BINARY, new BatchRequest(true, host, shape, letters, VARIETY));
    transaction = new TransactionRequest(host, shape, letters, VARIETY);
    templates.put(LoadOperation.TREE_INSERT, tree("insert", host, "&value=", this::letters));
    templates.put(LoadOperation.TREE_GET, tree("get", host, level, Value.NONE));
    templates.put(LoadOperation.TREE_SEEK, tree("seek", host, level, Value.NONE));
  }

  private Template writing(String target, String behind) {
    return new Template(Ascii.bytes("PUT " + base + target), Ascii.bytes(behind), this::bytes);
  }

  private Template reading(String target, String behind) {
    return new Template(Ascii.bytes("GET " + base + target), Ascii.bytes(behind), Value.NONE);
  }

  private Template tree(String call, String host, String behind, Value value) {
    String form = "tree_id=" + TREE + "&key=bench:";
    int valueLength = value == Value.NONE ? 0 : valueBytes;
    int length = form.length() + KeyDigits.COUNT + behind.length() + valueLength;
    String head =
        "POST "
            + base
            + "/dt/"
            + call
            + " HTTP/1.1"
            + host
            + "Content-Type: application/x-www-form-urlencoded\r\nContent-Length: "
            + length
            + "\r\n\r\n";
    return new Template(Ascii.bytes(head + form), Ascii.bytes(behind), value);
  }

  @Override
  public int requestBytesMax(LoadOperation operation) {
    if (operation == LoadOperation.TXN) {
      return transaction.length();
    }
    return batches.containsKey(operation) ? batches.get(operation).length() : HEAD_MAX + valueBytes;
  }

  @Override
  public void render(ByteBuffer target, LoadOperation operation, long key, int variant) {
    if (operation == LoadOperation.TXN) {
      transaction.render(target, key, variant);
      return;
    }
    if (batches.containsKey(operation)) {
      batches.get(operation).render(target, key, variant);
      return;
    }
    Template template = templates.get(operation);
    target.put(template.before);
    KeyDigits.write(key, digits, 0);
    boolean shared = operation == LoadOperation.RANGE;
    target.put(digits, 0, shared ? KeyDigits.SHARED : KeyDigits.COUNT);
    target.put(template.behind);
    template.value.put(target, variant);
  }

  /** Bytes that nothing can compress: parts of one noise would repeat each other. */
  private void bytes(ByteBuffer target, int variant) {
    new SplittableRandom(variant).nextBytes(bytes);
    target.put(bytes);
  }

  private void letters(ByteBuffer target, int variant) {
    target.put(letters, variant & (VARIETY - 1), valueBytes);
  }

  /** Appends a line of a batch that puts a key. */
  public void putLine(StringBuilder target, long key, int variant) {
    target.append("{\"call\":\"put\",\"key\":\"").append(name(key)).append("\",\"val\":\"");
    target.append(value(variant)).append("\"}\n");
  }

  /** Appends a line of a load. */
  public void line(StringBuilder target, long key, int variant) {
    target.append(name(key)).append('\t').append(value(variant)).append('\n');
  }

  /** The name of a key, which is the same for Redis. */
  public static String name(long key) {
    byte[] name = Ascii.bytes("bench:" + "0".repeat(KeyDigits.COUNT));
    KeyDigits.write(key, name, name.length - KeyDigits.COUNT);
    return new String(name, StandardCharsets.US_ASCII);
  }

  private String value(int variant) {
    return new String(letters, variant & (VARIETY - 1), valueBytes, StandardCharsets.US_ASCII);
  }
}
