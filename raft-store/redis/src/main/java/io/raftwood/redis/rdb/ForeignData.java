package io.raftwood.redis.rdb;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.MalformedBytesException;
import java.util.Base64;

/** Skips what Redis stores and Raftwood does not. RDB has no lengths to skip by. */
final class ForeignData {
  private static final int MODULE_NAME_LENGTH = 9;

  private ForeignData() {}

  /** Skips a module's data, and returns the name of its type. */
  static String skipModuleValue(RdbInput in) {
    return skipModuleValue(in, in.number());
  }

  /** The same, once the module's {@code id} has been read. */
  static String skipModuleValue(RdbInput in, long id) {
    skipModuleFields(in);
    return Base64.getUrlEncoder()
        .encodeToString(new ByteWriter().u64(id).toBytes().unsafeArray())
        .substring(0, MODULE_NAME_LENGTH);
  }

  private static void skipModuleFields(RdbInput in) {
    for (int tag = in.u8(); tag != 0; tag = in.u8()) {
      switch (tag) {
        case 1, 2 -> in.skipNumbers(1);
        case 3 -> in.skip(Float.BYTES);
        case 4 -> in.skip(Double.BYTES);
        case 5 -> in.skipString();
        default -> throw new MalformedBytesException("a module's data is damaged");
      }
    }
  }

  /** Skips what modules have attached to a key. */
  static void skipKeyMetadata(RdbInput in) {
    in.repeat(() -> {
      in.skip(Integer.BYTES);
      skipModuleFields(in);
    });
  }

  /** Skips a sparse array, and returns the name of that type. */
  static String skipArray(RdbInput in) {
    long count = in.length();
    boolean hasInsertIndex = in.number() != 0;
    in.skipNumbers(hasInsertIndex ? 1 : 0);
    for (long i = 0; i < count; i++) {
      in.skipNumbers(1);
      switch (in.u8()) {
        case 0, 3 -> in.skipString();
        case 1, 2 -> in.skip(Long.BYTES);
        default -> throw new MalformedBytesException("an array is damaged");
      }
    }
    return "array";
  }

  /** Skips a stream's state for {@code XADD IDMP}: settings, each producer's IDs, and counters. */
  static void skipProducers(RdbInput in) {
    in.skipNumbers(2);
    in.repeat(() -> {
      in.skipString();
      in.repeat(() -> {
        in.skipString();
        in.skipNumbers(2);
      });
    });
    in.skipNumbers(2);
  }
}
