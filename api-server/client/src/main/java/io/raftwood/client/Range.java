package io.raftwood.client;

import java.util.Optional;

/**
 * A selection of keys, which are ordered by their unsigned bytes. Immutable.
 *
 * <p>An empty prefix or bound is refused with {@link IllegalArgumentException}, so that an unset
 * variable cannot delete everything: only {@link #all} selects that.
 */
public final class Range {
  private static final Range ALL = new Range(Call.of(""), false);

  private final Call bounds;
  private final boolean descending;

  private Range(Call bounds, boolean descending) {
    this.bounds = bounds;
    this.descending = descending;
  }

  /** Every key. */
  public static Range all() {
    return ALL;
  }

  /** The keys that begin with {@code prefix}. */
  public static Range prefix(byte[] prefix) {
    return ALL.with("prefix", prefix);
  }

  /** Like {@link #prefix(byte[])}. */
  public static Range prefix(String prefix) {
    return prefix(Call.utf8(prefix));
  }

  /** Only those of this range from {@code key} on, inclusive. */
  public Range from(byte[] key) {
    return with("from", key);
  }

  /** Like {@link #from(byte[])}. */
  public Range from(String key) {
    return from(Call.utf8(key));
  }

  /** Only those of this range below {@code key}, exclusive. */
  public Range to(byte[] key) {
    return with("to", key);
  }

  /** Like {@link #to(byte[])}. */
  public Range to(String key) {
    return to(Call.utf8(key));
  }

  /** The same keys, listed from the greatest down. */
  public Range descending() {
    return new Range(bounds, true);
  }

  private Range with(String name, byte[] key) {
    if (key.length == 0 || bound(name).isPresent()) {
      throw new IllegalArgumentException("'" + name + "' is empty, or given twice");
    }
    return new Range(bounds.with(name, key), descending);
  }

  Optional<byte[]> bound(String name) {
    return Optional.ofNullable(bounds.fields().get(name));
  }

  boolean isDescending() {
    return descending;
  }

  /** {@code call} with these bounds, as records take them. */
  Call narrow(Call call) {
    Call narrowed = call;
    for (var bound : bounds.fields().entrySet()) {
      narrowed = narrowed.with(bound.getKey(), bound.getValue());
    }
    return narrowed;
  }

  /** The deletion {@code call} with these bounds. */
  Call delete(Call call) {
    if (bounds.fields().isEmpty()) {
      return call.with("all", "true");
    }
    return call.isOfTree() ? TreeBounds.ascending(this, call) : narrow(call);
  }

  /** The watch {@code call} with this prefix. */
  Call watch(Call call) {
    if (bound("from").isPresent() || bound("to").isPresent() || descending) {
      throw new IllegalArgumentException(
          "a watch takes a prefix or all keys, and no bounds or order");
    }
    return narrow(call);
  }
}
