package io.raftwood.redis.json;

import io.raftwood.bytes.Bytes;
import io.raftwood.memory.MemoryMeter;
import java.util.Arrays;
import java.util.function.LongConsumer;

/** A JSON text that is put together from stored values, within a limit. */
public final class JsonOutput {
  private final LongConsumer limit;
  private byte[] text = new byte[64];
  private int length;

  /** {@code limit} is told each length before the text gets it, and throws if that is too much. */
  public JsonOutput(LongConsumer limit) {
    this.limit = limit;
  }

  public JsonOutput add(char token) {
    makeRoom(1);
    text[length++] = (byte) token;
    return this;
  }

  public JsonOutput add(Bytes part) {
    return add(part.unsafeArray(), 0, part.length());
  }

  JsonOutput add(byte[] source, int from, int to) {
    makeRoom(to - from);
    System.arraycopy(source, from, text, length, to - from);
    length += to - from;
    return this;
  }

  public JsonOutput value(JsonValue value) {
    value.steps.accept((value.end() - value.start) / Long.BYTES);
    return add(value.text, value.start, value.end());
  }

  /** Adds a comma, unless an array or object has just begun. */
  public JsonOutput separate() {
    return text[length - 1] == '[' || text[length - 1] == '{' ? this : add(',');
  }

  private void makeRoom(int bytes) {
    long needed = (long) length + bytes;
    limit.accept(needed);
    if (needed > text.length) {
      // With a little to spare, for the bracket behind a large value.
      int capacity = (int) Math.max(needed + 64, text.length * 3L / 2);
      MemoryMeter.use(2L * (capacity - text.length));
      text = Arrays.copyOf(text, capacity);
    }
  }

  public Bytes toBytes() {
    return Bytes.wrap(Arrays.copyOf(text, length));
  }
}
