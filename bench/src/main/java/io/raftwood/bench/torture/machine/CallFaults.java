package io.raftwood.bench.torture.machine;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;

/**
 * Slow, failing or hanging calls of the C library, by a small preloaded library that follows a
 * control file.
 */
public final class CallFaults {
  private final Path library;

  /** A kind of call; in the order of the library's constants. */
  public enum Call {
    /** Syncs below the data directory. */
    SYNC,
    /** All I/O below the data directory. */
    DISK,
    /** Lookups of a {@link #hostName}. */
    LOOKUP,
    /** Writes to standard output and standard error. */
    LOG
  }

  /** What happens to a call; {@code word} is its code in the control file. */
  public record Effect(int word) {
    public static final Effect NONE = new Effect(0);
    public static final Effect FAIL = new Effect(-1);

    /** The call blocks until it has another effect. */
    public static final Effect HANG = new Effect(-2);

    public static Effect delay(Duration delay) {
      return new Effect((int) delay.toMillis());
    }
  }

  private CallFaults(Path library) {
    this.library = library;
  }

  /**
   * Compiles the library into {@code directory}.
   *
   * @throws IOException if this machine cannot; the message says what it lacks
   */
  public static CallFaults compile(Path directory) throws IOException {
    return new CallFaults(SharedLibrary.compile("calls", directory));
  }

  /** The environment of a process whose calls follow the file {@code control}. */
  public Map<String, String> environment(Path data, Path control) {
    return Map.of(
        "LD_PRELOAD", library.toString(),
        "TORTURE_CALLS_BELOW", data.toString(),
        "TORTURE_CALLS_CONTROL", control.toString());
  }

  /** The name that the library resolves to this IPv4 address. */
  public static String hostName(String address) {
    return "ip-" + address.replace('.', '-') + ".test";
  }

  /** Gives all calls of one kind this effect from now on. */
  public static void set(Path control, Call call, Effect effect) throws IOException {
    ByteBuffer word = ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.nativeOrder());
    // In place, since the process has mapped the file.
    try (FileChannel file =
        FileChannel.open(control, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      file.write(word.putInt(0, effect.word()), (long) call.ordinal() * Integer.BYTES);
    }
  }
}
