package io.raftwood.redis.json;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.document.JsonParser;
import io.raftwood.kv.KvLimits;
import io.raftwood.memory.MemoryMeter;
import io.raftwood.redis.RedisSyntaxException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * Changes of one document, which refer to its old text and are made all at once. A change within a
 * value that another one replaces or removes is dropped. Used once.
 */
public final class JsonEdit {
  public static final int DOCUMENT_BYTES_MAX = KvLimits.FIRST_VALUE_BYTES_MAX;

  private static final Bytes COMMA = Bytes.of(',');
  private static final int STEPS_PER_SPLICE = 64;
  private static final int BYTES_PER_STEP = 8;

  private final JsonValue root;
  private final List<Splice> splices = new ArrayList<>();
  private long addedBytes;

  /** Puts {@code parts} in the place of a range. One that {@code unlists} also takes a comma. */
  private record Splice(int from, int to, List<Bytes> parts, boolean unlists) {}

  /**
   * Values that are to be inserted, separated by commas.
   *
   * @param height see {@link JsonValue#height}
   */
  public record Fragment(Bytes text, int count, int height) {
    public static Fragment of(JsonValue value) {
      return new Fragment(value.text(), 1, value.height());
    }

    /** A value that is no container, in its stored form. */
    public static Fragment scalar(String text) {
      return new Fragment(Bytes.utf8(text), 1, 0);
    }

    /** Parses {@code texts}; {@code steps} is told the work. */
    public static Fragment parse(List<Bytes> texts, LongConsumer steps) {
      ByteWriter joined = new ByteWriter();
      int height = 0;
      for (Bytes text : texts) {
        steps.accept(STEPS_PER_SPLICE);
        JsonValue value = JsonValue.parse(text, steps);
        joined.raw(joined.length() == 0 ? Bytes.EMPTY : COMMA).raw(value.text());
        height = Math.max(height, value.height());
      }
      return new Fragment(joined.toBytes(), texts.size(), height);
    }
  }

  public JsonEdit(JsonValue root) {
    this.root = root;
  }

  /** Refuses a document of more than the limit. */
  public static void requireFitting(long bytes) {
    if (bytes > DOCUMENT_BYTES_MAX) {
      throw RedisSyntaxException.of("a document has at most " + DOCUMENT_BYTES_MAX + " bytes");
    }
  }

  public boolean isEmpty() {
    return splices.isEmpty();
  }

  public void replace(JsonValue old, Fragment next) {
    requireDepth(old.depth, next);
    splice(old.start, old.end(), next.text);
  }

  /** Adds a member to an object that has none of that name, which is in its stored form. */
  public void addMember(JsonValue object, Bytes quotedName, Fragment value) {
    requireDepth(object.depth + 1, value);
    int at = object.end() - 1;
    splice(at, at, object.isEmpty() ? Bytes.EMPTY : COMMA, quotedName, Bytes.of(':'), value.text);
  }

  /** Inserts before the element {@code next}, or else at the end. */
  public void insert(JsonValue array, Optional<JsonValue> next, Fragment elements) {
    requireDepth(array.depth + 1, elements);
    if (next.isPresent()) {
      splice(next.get().start, next.get().start, elements.text, COMMA);
    } else {
      splice(
          array.end() - 1, array.end() - 1, array.isEmpty() ? Bytes.EMPTY : COMMA, elements.text);
    }
  }

  /** Appends what is between the quotes of a stored string. */
  public void append(JsonValue string, Bytes escaped) {
    splice(string.end() - 1, string.end() - 1, escaped);
  }

  /** Removes an element or a member. */
  public void remove(JsonValue child) {
    splices.add(new Splice(child.nameStart, child.end(), List.of(), true));
  }

  /** Removes all children of a container. */
  public void clear(JsonValue container) {
    splice(container.start + 1, container.end() - 1);
  }

  /** Removes all elements but those from {@code first} to {@code last}, which exist. */
  public void trim(JsonValue array, long first, long last) {
    splice(array.start + 1, array.child(first).orElseThrow().start);
    splice(array.child(last).orElseThrow().end(), array.end() - 1);
  }

  private static void requireDepth(int depth, Fragment inserted) {
    if (depth + inserted.height > JsonParser.DEPTH_MAX) {
      throw RedisSyntaxException.of(
          "a document is nested at most " + JsonParser.DEPTH_MAX + " deep");
    }
  }

  private void splice(int from, int to, Bytes... parts) {
    for (Bytes part : parts) {
      addedBytes += part.length();
    }
    // Before the result is measured: each part may have memory of its own.
    requireFitting(addedBytes);
    if (from < to || parts.length > 0) {
      splices.add(new Splice(from, to, List.of(parts), false));
    }
  }

  /** Drops the changes that are within others; returns how many are left. */
  public int settle() {
    root.steps.accept((long) STEPS_PER_SPLICE * splices.size());
    splices.sort(Comparator.comparingInt(Splice::from).thenComparingInt(one -> -one.to));
    int kept = 0;
    for (Splice next : splices) {
      if (kept == 0 || next.from >= splices.get(kept - 1).to) {
        splices.set(kept++, next);
      }
    }
    splices.subList(kept, splices.size()).clear();
    return kept;
  }

  /** The new text. */
  public Bytes result() {
    settle();
    List<Splice> all = withCommas();
    long length = root.text.length;
    for (Splice splice : all) {
      length += splice.parts.stream().mapToLong(Bytes::length).sum() - (splice.to - splice.from);
    }
    requireFitting(length);
    root.steps.accept(length / BYTES_PER_STEP);
    MemoryMeter.useValue(length);
    ByteBuffer out = ByteBuffer.allocate((int) length);
    int at = 0;
    for (Splice splice : all) {
      out.put(root.text, at, splice.from - at);
      splice.parts.forEach(part -> out.put(part.unsafeArray()));
      at = splice.to;
    }
    return Bytes.wrap(out.put(root.text, at, root.text.length - at).array());
  }

  /** A removed child takes the comma behind it; a run at the end takes the one before it. */
  private List<Splice> withCommas() {
    List<Splice> all = new ArrayList<>(splices.size());
    for (Splice splice : splices) {
      if (!splice.unlists) {
        all.add(splice);
        continue;
      }
      boolean follows = !all.isEmpty() && all.getLast().to == splice.from;
      int from = follows ? all.removeLast().from : splice.from;
      boolean isLast = root.text[splice.to] != ',';
      all.add(
          new Splice(
              isLast && root.text[from - 1] == ',' ? from - 1 : from,
              isLast ? splice.to : splice.to + 1,
              List.of(),
              true));
    }
    return all;
  }
}
