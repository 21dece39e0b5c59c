package io.raftwood.bytes;

import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The layout of a type with several variants, such as the records of a sealed interface: a tag
 * byte, then the fields of that variant. Tags are never reused. Immutable.
 *
 * @param <T> the common type
 */
public final class Variants<T> implements Layout<T> {
  /** {@code when} is null if the class has no other tag. */
  private record Variant<V>(int tag, Class<V> type, Predicate<V> when, Layout<V> layout) {
    boolean matches(Object value) {
      return value.getClass() == type && (when == null || when.test(type.cast(value)));
    }
  }

  private final Class<T> type;
  private final Variant<?>[] variants;
  private final Variant<?>[] byTag = new Variant<?>[256];

  private Variants(Class<T> type, Stream<Variant<?>> variants) {
    this.type = type;
    this.variants = variants.toArray(Variant<?>[]::new);
    for (Variant<?> variant : this.variants) {
      if (byTag[variant.tag] != null) {
        throw new IllegalStateException("tag " + variant.tag + " is declared twice");
      }
      byTag[variant.tag] = variant;
    }
  }

  public static <T> Variants<T> of(Class<T> type) {
    return new Variants<>(type, Stream.empty());
  }

  public <V extends T> Variants<T> add(int tag, Class<V> variant, Layout<V> layout) {
    return add(tag, variant, null, layout);
  }

  /** For a class with several tags: a value is encoded by the first whose {@code when} holds. */
  public <V extends T> Variants<T> add(
      int tag, Class<V> variant, Predicate<V> when, Layout<V> layout) {
    Variant<V> added = new Variant<>(tag, variant, when, layout);
    return new Variants<>(type, Stream.concat(Arrays.stream(variants), Stream.of(added)));
  }

  /** The variants of {@code classes} alone, under the same tags. */
  public Variants<T> only(Class<?>... classes) {
    return new Variants<>(
        type, Arrays.stream(variants).filter(variant -> List.of(classes).contains(variant.type)));
  }

  /**
   * Returns this, and so ends a declaration.
   *
   * @throws IllegalStateException when a record of the sealed type has no tag
   */
  public Variants<T> exhaustive() {
    requireTag(type);
    return this;
  }

  private void requireTag(Class<?> kind) {
    if (Arrays.stream(variants).anyMatch(variant -> variant.type == kind)) {
      return;
    }
    if (!kind.isSealed()) {
      throw new IllegalStateException(kind.getName() + " has no tag");
    }
    Arrays.stream(kind.getPermittedSubclasses()).forEach(this::requireTag);
  }

  /** As {@link Layout#inFormat}, with one virtual call less. */
  public Layout<T> inFormat(int format) {
    return f -> {
      f.constant(format, "format");
      return fields(f);
    };
  }

  @Override
  @SuppressWarnings("unchecked") // add() takes subtypes of T only.
  public T fields(Fields<T> f) {
    int tag = f.passByte(f.decoding() ? 0 : tagOf(f.value()));
    if (byTag[tag] == null) {
      throw new MalformedBytesException("no " + type.getSimpleName() + " has tag " + tag);
    }
    return ((Layout<T>) byTag[tag].layout).fields(f);
  }

  private int tagOf(T value) {
    for (Variant<?> variant : variants) {
      if (variant.matches(value)) {
        return variant.tag;
      }
    }
    throw new IllegalArgumentException("no tag fits this " + value.getClass().getSimpleName());
  }
}
