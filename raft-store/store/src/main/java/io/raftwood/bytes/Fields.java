package io.raftwood.bytes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;

/**
 * The field types of a {@link Layout}. While encoding, each method writes what its getter returns;
 * while decoding, it reads the field and does not call the getter. Both return the field.
 *
 * <p>Encoding takes two passes: the first checks bounds and adds up lengths, the second writes.
 * Bounds hold in both directions unless a method says otherwise, because a command that cannot be
 * decoded must not enter the log. Not thread-safe.
 *
 * @param <T> the type that the getters apply to
 */
public final class Fields<T> {
  /** Caps a list's initial capacity, so that a forged count cannot allocate much. */
  private static final int LIST_CAPACITY_MAX = 1024;

  /** Null while encoding. */
  private final ByteReader in;

  /** Null except in the second pass of encoding. */
  private ByteWriter out;

  /** What is being encoded. A nested layout borrows this instance with a value of its own type. */
  private Object value;

  private int length;

  Fields(ByteReader in) {
    this.in = in;
  }

  static <T> Bytes encode(Layout<T> layout, T value) {
    Fields<T> f = new Fields<>(null);
    f.value = value;
    layout.fields(f);
    f.out = new ByteWriter(f.length);
    layout.fields(f);
    return f.out.toBytes();
  }

  /** For a bound that holds in one direction only. */
  public boolean decoding() {
    return in != null;
  }

  /** Rejects the value or the bytes unless {@code condition} holds. */
  public void require(boolean condition, String what) {
    if (!condition) {
      throw new IllegalArgumentException(what + " is out of bounds");
    }
  }

  /** A byte that always holds {@code expected}. */
  public void constant(int expected, String what) {
    int found = passByte(expected);
    if (found != expected) {
      throw new MalformedBytesException(what + " " + found + " is unknown");
    }
  }

  /** The low 8 bits. */
  public int u8(ToIntFunction<T> getter) {
    return passByte(decoding() ? 0 : getter.applyAsInt(value()));
  }

  /** The low 16 bits. */
  public int u16(ToIntFunction<T> getter) {
    if (decoding()) {
      return in.u16();
    }
    int number = getter.applyAsInt(value());
    if (writes(Short.BYTES)) {
      out.u16(number);
    }
    return number;
  }

  /** 0..2^32-1. */
  public long u32(ToLongFunction<T> getter) {
    if (decoding()) {
      return Integer.toUnsignedLong(in.u32());
    }
    long number = within(getter.applyAsLong(value()), 0, 0xffff_ffffL, "number");
    if (writes(Integer.BYTES)) {
      out.u32((int) number);
    }
    return number;
  }

  public long u64(ToLongFunction<T> getter) {
    if (decoding()) {
      return in.u64();
    }
    long number = getter.applyAsLong(value());
    if (writes(Long.BYTES)) {
      out.u64(number);
    }
    return number;
  }

  /** One byte, 0 or 1. */
  public boolean flag(Predicate<T> getter) {
    return passFlag(!decoding() && getter.test(value()));
  }

  public long varint(ToLongFunction<T> getter) {
    return passVarint(decoding() ? 0 : getter.applyAsLong(value()));
  }

  public long varint(ToLongFunction<T> getter, long min, long max) {
    return within(varint(getter), min, max, "number");
  }

  /** A varint that fits an {@code int}. */
  public int count(ToLongFunction<T> getter, int min, int max) {
    return (int) varint(getter, min, max);
  }

  /**
   * A varint that is not negative. Only decoding checks that: apply must not fail on a statistic.
   */
  public long counter(ToLongFunction<T> getter) {
    return decoding() ? varint(getter, 0, Long.MAX_VALUE) : varint(getter);
  }

  /** One of {@code all}, as a varint of its index. */
  public <V> V oneOf(Function<T, V> getter, List<V> all) {
    long index = passVarint(decoding() ? 0 : all.indexOf(get(getter)));
    return all.get((int) within(index, 0, all.size() - 1L, "choice"));
  }

  /** Exactly {@code count} bytes. */
  public Bytes raw(Function<T, Bytes> getter, int count) {
    if (decoding()) {
      return in.raw(count);
    }
    Bytes bytes = get(getter);
    within(bytes.length(), count, count, "length");
    if (writes(count)) {
      out.raw(bytes);
    }
    return bytes;
  }

  /** A varint length, then the bytes. */
  public Bytes sized(Function<T, Bytes> getter) {
    if (decoding()) {
      return in.sized();
    }
    Bytes bytes = get(getter);
    if (writes(ByteWriter.sizedLength(bytes))) {
      out.sized(bytes);
    }
    return bytes;
  }

  public Bytes sized(Function<T, Bytes> getter, int min, int max) {
    Bytes bytes = sized(getter);
    within(bytes.length(), min, max, "length");
    return bytes;
  }

  /** UTF-8, as {@link #sized}. */
  public String text(Function<T, String> getter) {
    if (decoding()) {
      return in.text();
    }
    String text = get(getter);
    sized(unused -> Bytes.utf8(text));
    return text;
  }

  /** A field with a layout of its own. */
  public <V> V field(Function<T, V> getter, Layout<V> layout) {
    return pass(get(getter), layout);
  }

  /** A field with a layout of its own, after its length. */
  public <V> V embedded(Function<T, V> getter, Layout<V> layout) {
    V inner = get(getter);
    Bytes bytes = sized(unused -> layout.encode(inner));
    return decoding() ? layout.decode(bytes) : inner;
  }

  /** A flag, then the field if it is present. */
  public <V> Optional<V> optional(Function<T, Optional<V>> getter, Layout<V> layout) {
    if (decoding()) {
      return passFlag(false) ? Optional.of(pass(null, layout)) : Optional.empty();
    }
    Optional<V> optional = get(getter);
    if (passFlag(optional.isPresent())) {
      pass(optional.get(), layout);
    }
    return optional;
  }

  /** A varint count, then the items. Each takes at least one byte. */
  public <V> List<V> list(Function<T, List<V>> getter, Layout<V> item) {
    return list(getter, item, Integer.MAX_VALUE);
  }

  public <V> List<V> list(Function<T, List<V>> getter, Layout<V> item, int max) {
    if (decoding()) {
      int count = in.count(Math.min(max, in.remaining()));
      List<V> items = new ArrayList<>(Math.min(count, LIST_CAPACITY_MAX));
      for (int i = 0; i < count; i++) {
        items.add(pass(null, item));
      }
      return items;
    }
    List<V> items = get(getter);
    passVarint(within(items.size(), 0, max, "count"));
    for (V next : items) {
      pass(next, item);
    }
    return items;
  }

  /** Null while decoding. */
  @SuppressWarnings("unchecked") // pass() keeps the value and the type parameter in step.
  T value() {
    return (T) value;
  }

  /** Reads a byte, or writes {@code number}. */
  int passByte(int number) {
    if (decoding()) {
      return in.u8();
    }
    if (writes(1)) {
      out.u8(number);
    }
    return number;
  }

  /** Reads a value of {@code layout}, or writes {@code inner}. */
  @SuppressWarnings("unchecked") // This instance serves the inner type until the layout returns.
  <V> V pass(V inner, Layout<V> layout) {
    if (decoding()) {
      return layout.fields((Fields<V>) this);
    }
    Object outer = value;
    value = inner;
    layout.fields((Fields<V>) this);
    value = outer;
    return inner;
  }

  private boolean passFlag(boolean flag) {
    return within(passByte(flag ? 1 : 0), 0, 1, "flag") == 1;
  }

  private long passVarint(long number) {
    if (decoding()) {
      return in.varint();
    }
    if (writes(ByteWriter.varintLength(number))) {
      out.varint(number);
    }
    return number;
  }

  private <V> V get(Function<T, V> getter) {
    return decoding() ? null : getter.apply(value());
  }

  /** Counts {@code bytes}, and says whether this is the pass that writes them. */
  private boolean writes(int bytes) {
    length += bytes;
    return out != null;
  }

  private static long within(long number, long min, long max, String what) {
    if (number < min || number > max) {
      throw new IllegalArgumentException(
          what + " " + number + " is not within " + min + ".." + max);
    }
    return number;
  }
}
