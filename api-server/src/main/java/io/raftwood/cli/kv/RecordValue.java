package io.raftwood.cli.kv;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.call.CallOptions;
import io.raftwood.cli.call.ValueOptions;
import io.raftwood.cli.command.CommandFailedException;
import java.io.InputStream;
import java.util.Optional;

/** Values as records can have them. */
final class RecordValue {
  private static final int BYTES_MAX = 32 << 20;

  private RecordValue() {}

  /** The value of a key that {@code source} names; it may be empty. */
  static Bytes ofKey(
      ValueOptions source, Optional<String> argument, CallOptions options, InputStream in) {
    return source.value(argument, options, in, BYTES_MAX);
  }

  /**
   * The value or member of another record that {@code source} names.
   *
   * @throws CommandFailedException when there is none, or no record can have it
   */
  static Bytes of(
      ValueOptions source, Optional<String> argument, CallOptions options, InputStream in) {
    Bytes value = ofKey(source, argument, options, in);
    if (value.isEmpty()) {
      throw CommandFailedException.usage(
          "give at least one byte: only 'kv put' takes an empty value");
    }
    return value;
  }
}
