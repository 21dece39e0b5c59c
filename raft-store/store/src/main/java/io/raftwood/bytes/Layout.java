package io.raftwood.bytes;

/**
 * A binary format, declared once: one function both writes and reads it.
 *
 * <pre>{@code
 * Layout<Address> ADDRESS = f -> new Address(f.text(Address::host), f.u16(Address::port));
 * }</pre>
 *
 * <p>The function names the fields in the order of their bytes, and builds the value from them. To
 * encode, {@link Fields} takes each field from its getter; to decode, from the bytes. So the
 * function must have no other effect, and may branch only on fields that it has already named.
 *
 * @param <T> the type of the values
 */
@FunctionalInterface
public interface Layout<T> {
  T fields(Fields<T> f);

  /** A byte string of {@code min..max} bytes, after its length. */
  static Layout<Bytes> sized(int min, int max) {
    return f -> f.sized(bytes -> bytes, min, max);
  }

  /** {@code layout} after a byte that holds the number of its format. */
  static <T> Layout<T> inFormat(int format, Layout<T> layout) {
    return f -> {
      f.constant(format, "format");
      return layout.fields(f);
    };
  }

  /**
   * Encodes {@code value} into an array of exactly its length, so large fields are copied once.
   *
   * @throws IllegalArgumentException when a field is out of bounds
   */
  default Bytes encode(T value) {
    return Fields.encode(this, value);
  }

  /**
   * Decodes all of {@code bytes}.
   *
   * @throws MalformedBytesException when they do not have this layout, or a constructor rejects
   *     their fields; nothing else is ever thrown
   */
  default T decode(Bytes bytes) {
    ByteReader in = new ByteReader(bytes);
    T value = read(in);
    in.expectEnd();
    return value;
  }

  /** As {@link #decode}, where more bytes may follow. */
  default T read(ByteReader in) {
    try {
      return fields(new Fields<>(in));
    } catch (IllegalArgumentException e) {
      throw new MalformedBytesException(e.getMessage());
    }
  }
}
