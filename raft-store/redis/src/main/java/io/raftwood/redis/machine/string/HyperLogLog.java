package io.raftwood.redis.machine.string;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.WorkAccount;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.machine.command.RefusedException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * The registers of a HyperLogLog, and Redis' string format of them. A string begins with {@code
 * HYLL}, a byte for the encoding, three unused bytes and a cached count of 64 bits, little-endian,
 * whose top bit says that it is stale. The dense encoding packs 6 bits for each register, least
 * significant first. The sparse one is a sequence of runs:
 *
 * <ul>
 *   <li>{@code 00nnnnnn}: n + 1 zeros
 *   <li>{@code 01nnnnnn nnnnnnnn}: n + 1 zeros
 *   <li>{@code 1vvvvvnn}: n + 1 registers of the value v + 1
 * </ul>
 */
final class HyperLogLog {
  private static final int INDEX_BITS = 14;
  private static final int REGISTERS = 1 << INDEX_BITS;
  private static final int RANK_BITS = Long.SIZE - INDEX_BITS;

  private static final Bytes MAGIC = Bytes.utf8("HYLL");
  private static final int ENCODING_AT = 4;
  private static final int CACHE_AT = 8;
  private static final int HEADER_BYTES = 16;
  private static final int DENSE = 0;
  private static final int SPARSE = 1;
  private static final int DENSE_BYTES = HEADER_BYTES + REGISTERS * 6 / Byte.SIZE;

  /** The default of Redis' {@code hll-sparse-max-bytes}. */
  private static final int SPARSE_BYTES_MAX = 3000;

  private static final int SPARSE_VALUE_MAX = 32;
  private static final int VALUE_RUN_MAX = 4;
  private static final int SHORT_ZERO_RUN_MAX = 64;

  private static final long MURMUR_SEED = 0xadc83b19L;
  private static final long MURMUR_FACTOR = 0xc6a4a7935bd1e995L;
  private static final int MURMUR_SHIFT = 47;

  /** 1 / (2 ln 2). */
  private static final double ALPHA = 0.7213475204444817;

  /** The work of one pass over all registers. */
  private static final int STEPS_PER_PASS = REGISTERS / 4;

  private static final int STEPS_PER_ELEMENT = 16;

  private static final RedisReply.Error INVALID =
      new RedisReply.Error("WRONGTYPE", "Key is not a valid HyperLogLog string value.");
  private static final RedisReply.Error CORRUPT =
      new RedisReply.Error("INVALIDOBJ", "Corrupted HLL object detected");

  private final WorkAccount account;

  /** A byte for each register; null until {@link #unpack}. */
  private byte[] registers;

  /** The dense string that is all of the sketch, until {@link #unpack}; else null. */
  private byte[] packed;

  /** The encoding never changes back from dense to sparse. */
  private boolean dense;

  /** An empty sketch, whose work is charged to {@code account}. */
  HyperLogLog(WorkAccount account) {
    this.account = account;
  }

  /** {@code value}, if it has the header of a HyperLogLog. */
  static Bytes requireHeader(Bytes value) {
    boolean valid =
        value.length() >= HEADER_BYTES
            && value.startsWith(MAGIC)
            && (value.at(ENCODING_AT) == SPARSE
                || (value.at(ENCODING_AT) == DENSE && value.length() == DENSE_BYTES));
    if (!valid) {
      throw new RefusedException(INVALID);
    }
    return value;
  }

  /** The count in the header of {@code value}; negative if it is stale. */
  static long cachedCount(Bytes value) {
    return littleEndian(value).getLong(CACHE_AT);
  }

  private static ByteBuffer littleEndian(Bytes bytes) {
    return ByteBuffer.wrap(bytes.unsafeArray()).order(ByteOrder.LITTLE_ENDIAN);
  }

  /** Adds the elements of {@code value}, whose header is valid. */
  void merge(Bytes value) {
    if (value.at(ENCODING_AT) != DENSE) {
      mergeSparse(value);
      return;
    }
    account.steps(STEPS_PER_PASS);
    dense = true;
    if (registers == null && packed == null) {
      // An addition touches one register, and need not unpack the others.
      packed = value.unsafeArray().clone();
    } else {
      unpack();
      mergeDense(value);
    }
  }

  private void unpack() {
    if (registers == null) {
      registers = new byte[REGISTERS];
    }
    if (packed != null) {
      mergeDense(Bytes.wrap(packed));
      packed = null;
    }
  }

  private void mergeDense(Bytes value) {
    for (int index = 0, at = HEADER_BYTES; index < REGISTERS; index += 4, at += 3) {
      int four = value.at(at) | (value.at(at + 1) << 8) | (value.at(at + 2) << 16);
      for (int i = 0; i < 4; i++) {
        registers[index + i] = (byte) Math.max(registers[index + i], (four >> (6 * i)) & 0x3f);
      }
    }
  }

  private void mergeSparse(Bytes value) {
    account.steps(Math.min(value.length(), 2 * REGISTERS));
    unpack();
    int index = 0;
    int at = HEADER_BYTES;
    while (at < value.length() && index < REGISTERS) {
      int opcode = value.at(at++);
      if (opcode >= 0x80) {
        int end = index + (opcode & 3) + 1;
        for (int i = index; i < Math.min(end, REGISTERS); i++) {
          raise(i, ((opcode >> 2) & 0x1f) + 1);
        }
        index = end;
      } else if (opcode < 0x40) {
        index += opcode + 1;
      } else if (at < value.length()) {
        index += (((opcode & 0x3f) << 8) | value.at(at++)) + 1;
      }
    }
    if (index != REGISTERS || at != value.length()) {
      throw new RefusedException(CORRUPT);
    }
  }

  /** Adds an element; whether that has changed a register. */
  boolean add(Bytes element) {
    account.steps(STEPS_PER_ELEMENT + element.length() / Long.BYTES);
    long hash = murmurHash64A(element);
    int rank = Long.numberOfTrailingZeros((hash >>> INDEX_BITS) | (1L << RANK_BITS)) + 1;
    int index = (int) (hash & (REGISTERS - 1));
    if (packed != null) {
      return raisePacked(index, rank);
    }
    unpack();
    return raise(index, rank);
  }

  private boolean raisePacked(int index, int rank) {
    int at = HEADER_BYTES + index / 4 * 3;
    int shift = 6 * (index % 4);
    int four = (packed[at] & 0xff) | ((packed[at + 1] & 0xff) << 8) | (packed[at + 2] << 16);
    int old = (four >> shift) & 0x3f;
    if (rank <= old) {
      return false;
    }
    four ^= (old ^ rank) << shift;
    for (int i = 0; i < 3; i++) {
      packed[at + i] = (byte) (four >> (Byte.SIZE * i));
    }
    return true;
  }

  private boolean raise(int index, int rank) {
    boolean higher = rank > registers[index];
    if (higher) {
      registers[index] = (byte) rank;
    }
    return higher;
  }

  private static long murmurHash64A(Bytes element) {
    ByteBuffer in = littleEndian(element);
    long hash = MURMUR_SEED ^ (element.length() * MURMUR_FACTOR);
    while (in.remaining() >= Long.BYTES) {
      hash = (hash ^ (fold(in.getLong() * MURMUR_FACTOR) * MURMUR_FACTOR)) * MURMUR_FACTOR;
    }
    if (in.hasRemaining()) {
      for (int shift = 0; in.hasRemaining(); shift += Byte.SIZE) {
        hash ^= Byte.toUnsignedLong(in.get()) << shift;
      }
      hash *= MURMUR_FACTOR;
    }
    return fold(fold(hash) * MURMUR_FACTOR);
  }

  private static long fold(long bits) {
    return bits ^ (bits >>> MURMUR_SHIFT);
  }

  /** The number of distinct elements, by Ertl's improved estimator. */
  long count() {
    account.steps(2 * STEPS_PER_PASS);
    unpack();
    int[] histogram = new int[Long.SIZE];
    for (byte register : registers) {
      histogram[register]++;
    }
    double size = REGISTERS;
    double sum = size * tau((size - histogram[RANK_BITS + 1]) / size);
    for (int rank = RANK_BITS; rank > 0; rank--) {
      sum = (sum + histogram[rank]) / 2;
    }
    return Math.round(ALPHA * size * size / (sum + size * sigma(histogram[0] / size)));
  }

  /** The correction for the share of registers that are zero. */
  private static double sigma(double share) {
    if (share == 1) {
      return Double.POSITIVE_INFINITY;
    }
    double sum = share;
    double power = share;
    for (double weight = 1, before = -1; sum != before; weight *= 2) {
      before = sum;
      power *= power;
      sum += power * weight;
    }
    return sum;
  }

  /** The correction for the share of registers that are not saturated. */
  private static double tau(double share) {
    if (share == 0) {
      return 0;
    }
    double sum = 1 - share;
    double root = share;
    for (double weight = 0.5, before = -1; sum != before; weight /= 2) {
      before = sum;
      root = StrictMath.sqrt(root);
      sum -= (1 - root) * (1 - root) * weight;
    }
    return sum / 3;
  }

  /** The string, with a stale cached count. */
  Bytes encode() {
    account.steps(2 * STEPS_PER_PASS);
    ByteBuffer out = ByteBuffer.allocate(DENSE_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    out.put(MAGIC.unsafeArray()).putInt(SPARSE).putLong(Long.MIN_VALUE);
    if (packed != null) {
      out.put(ENCODING_AT, (byte) DENSE).put(packed, HEADER_BYTES, DENSE_BYTES - HEADER_BYTES);
      return Bytes.wrap(out.array());
    }
    unpack();
    if (!dense && encodeSparse(out)) {
      return Bytes.wrap(Arrays.copyOf(out.array(), out.position()));
    }
    out.put(ENCODING_AT, (byte) DENSE).position(HEADER_BYTES);
    for (int i = 0; i < REGISTERS; i += 4) {
      int four =
          registers[i]
              | (registers[i + 1] << 6)
              | (registers[i + 2] << 12)
              | (registers[i + 3] << 18);
      out.putShort((short) four).put((byte) (four >> 16));
    }
    return Bytes.wrap(out.array());
  }

  /** Whether the registers fit into the sparse encoding. */
  private boolean encodeSparse(ByteBuffer out) {
    for (int index = 0; index < REGISTERS; ) {
      int value = registers[index];
      int longest = Math.min(REGISTERS - index, value == 0 ? REGISTERS : VALUE_RUN_MAX);
      int run = 1;
      while (run < longest && registers[index + run] == value) {
        run++;
      }
      if (value > 0) {
        out.put((byte) (0x80 | ((value - 1) << 2) | (run - 1)));
      } else if (run > SHORT_ZERO_RUN_MAX) {
        out.put((byte) (0x40 | ((run - 1) >> 8))).put((byte) (run - 1));
      } else {
        out.put((byte) (run - 1));
      }
      if (value > SPARSE_VALUE_MAX || out.position() > SPARSE_BYTES_MAX) {
        return false;
      }
      index += run;
    }
    return true;
  }
}
