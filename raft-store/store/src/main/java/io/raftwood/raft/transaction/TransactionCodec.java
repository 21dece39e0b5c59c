package io.raftwood.raft.transaction;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.raft.CorruptEntryException;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.raft.transaction.Transaction.Condition;
import io.raftwood.raft.transaction.Transaction.Size;
import io.raftwood.raft.transaction.Transaction.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The codec of transactions (format 1 if small, 2 or 3 if large) and their results (format 1),
 * specified in {@code docs/internals/formats}. Pure functions; thread-safe.
 */
public final class TransactionCodec {
  /** The format of small transactions, and of all results. */
  public static final int FORMAT = 1;

  private static final int LARGE_FORMAT = 2;
  private static final int WITH_WORK_MAX = 3;

  /** The bits of a condition's first byte. */
  private static final int HOLDS = 1;

  private static final int WITH_REVISION = 2;

  private static final int DONE = 1;
  private static final int REFUSED = 2;
  private static final int TOO_LONG = 3;
  private static final int CROWDED = 4;
  private static final int EXCEEDED = 5;

  /** The initial capacity for a result that has no results of steps. */
  private static final int SHORT_RESULT_BYTES = 8;

  /** A larger transaction has so many parts that it would delay other requests. */
  private static final int SHORT_BYTES_MAX = 4096;

  private TransactionCodec() {}

  /**
   * Writes a transaction.
   *
   * @throws IllegalArgumentException when a part is of the kernel's own families
   */
  public static Bytes encode(Transaction transaction) {
    ByteWriter writer = new ByteWriter(Math.toIntExact(encodedBytes(transaction)));
    if (transaction.workMax() > 0) {
      writer.u8(WITH_WORK_MAX).varint(transaction.workMax());
    } else {
      writer.u8(transaction.size() == Size.LARGE ? LARGE_FORMAT : FORMAT);
    }
    writer.varint(transaction.conditions().size());
    transaction.conditions().forEach(condition -> write(writer, condition));
    write(writer, transaction.then());
    write(writer, transaction.otherwise());
    return writer.toBytes();
  }

  /** Exact, so that a large transaction is not copied to trim it. */
  private static long encodedBytes(Transaction transaction) {
    long bytes = 1L + ByteWriter.varintLength(transaction.conditions().size());
    bytes += transaction.workMax() > 0 ? ByteWriter.varintLength(transaction.workMax()) : 0;
    for (Condition condition : transaction.conditions()) {
      Expectation expected = condition.expected();
      bytes += 2L + ByteWriter.sizedLength(condition.query().payload());
      bytes += expected.revision().isPresent() ? Long.BYTES : 0;
      bytes += 1L + expected.value().map(ByteWriter::sizedLength).orElse(0);
      bytes +=
          encodedBytes(expected.version())
              + encodedBytes(expected.min())
              + encodedBytes(expected.max());
    }
    return bytes + encodedBytes(transaction.then()) + encodedBytes(transaction.otherwise());
  }

  private static long encodedBytes(OptionalLong number) {
    return number.isPresent() ? 1 + Long.BYTES : 1;
  }

  private static long encodedBytes(List<Step> steps) {
    long bytes = ByteWriter.varintLength(steps.size());
    for (Step step : steps) {
      bytes += 2L + ByteWriter.sizedLength(step.payload());
    }
    return bytes;
  }

  private static void write(ByteWriter writer, Condition condition) {
    requireOpen(condition.query().family());
    Expectation expected = condition.expected();
    writer.u8(
        (condition.holds() ? HOLDS : 0) | (expected.revision().isPresent() ? WITH_REVISION : 0));
    writer.u8(condition.query().family()).sized(condition.query().payload());
    write(writer, expected.version());
    writer.u8(expected.value().isPresent() ? 1 : 0);
    expected.value().ifPresent(writer::sized);
    write(writer, expected.min());
    write(writer, expected.max());
    expected.revision().ifPresent(writer::u64);
  }

  private static void write(ByteWriter writer, OptionalLong number) {
    writer.u8(number.isPresent() ? 1 : 0);
    number.ifPresent(writer::u64);
  }

  private static void write(ByteWriter writer, List<Step> steps) {
    writer.varint(steps.size());
    for (Step step : steps) {
      requireOpen(step.family());
      writer.u8(step.writes() ? 1 : 0).u8(step.family()).sized(step.payload());
    }
  }

  private static void requireOpen(int family) {
    if (isClosed(family)) {
      throw new IllegalArgumentException("family " + family + " in a transaction");
    }
  }

  /** Whether a family has no place in a transaction: those that the kernel itself executes. */
  private static boolean isClosed(int family) {
    return family == Family.KERNEL.id()
        || family == Family.TRANSACTION.id()
        || family == Family.BUNDLE.id();
  }

  /**
   * Reads a transaction out of the log.
   *
   * @throws CorruptEntryException when {@code payload} is not what {@link #encode} makes
   */
  public static Transaction decode(Bytes payload) {
    try {
      ByteReader reader = new ByteReader(payload);
      int format = reader.u8();
      Size size = size(format);
      long workMax = format == WITH_WORK_MAX ? reader.varint() : 0;
      int most = size.partsMax();
      Transaction transaction =
          new Transaction(
              size,
              list(reader, most, TransactionCodec::readCondition),
              list(reader, most, TransactionCodec::readStep),
              list(reader, most, TransactionCodec::readStep),
              workMax);
      reader.expectEnd();
      return transaction;
    } catch (IllegalArgumentException | MalformedBytesException e) {
      throw new CorruptEntryException("transaction: " + e.getMessage(), e);
    }
  }

  private static Size size(int format) {
    return switch (format) {
      case FORMAT -> Size.SMALL;
      case LARGE_FORMAT, WITH_WORK_MAX -> Size.LARGE;
      default -> throw unknown(format);
    };
  }

  private static MalformedBytesException unknown(int format) {
    return new MalformedBytesException("format " + format + " is unknown");
  }

  /**
   * Whether the transaction {@code payload}, which only reads, is slow.
   *
   * @param queries decides that for all its queries together
   */
  public static boolean isLong(Bytes payload, Predicate<List<Query>> queries) {
    if (payload.length() > SHORT_BYTES_MAX) {
      return true;
    }
    try {
      return queries.test(decode(payload).queries().toList());
    } catch (CorruptEntryException e) {
      return false;
    }
  }

  private static <T> List<T> list(ByteReader reader, int most, Function<ByteReader, T> part) {
    int count = reader.count(most);
    List<T> parts = new ArrayList<>(Math.min(count, reader.remaining()));
    for (int i = 0; i < count; i++) {
      parts.add(part.apply(reader));
    }
    return parts;
  }

  private static Condition readCondition(ByteReader reader) {
    int flags = reader.count(HOLDS | WITH_REVISION);
    Query query = new Query(family(reader), reader.sized());
    OptionalLong version = number(reader);
    Optional<Bytes> value = flag(reader) ? Optional.of(reader.sized()) : Optional.empty();
    OptionalLong min = number(reader);
    OptionalLong max = number(reader);
    OptionalLong revision =
        (flags & WITH_REVISION) == 0 ? OptionalLong.empty() : OptionalLong.of(reader.u64());
    return new Condition(
        (flags & HOLDS) != 0, query, new Expectation(version, value, min, max, revision));
  }

  private static Step readStep(ByteReader reader) {
    return new Step(flag(reader), family(reader), reader.sized());
  }

  private static int family(ByteReader reader) {
    int family = reader.u8();
    requireOpen(family);
    return family;
  }

  private static OptionalLong number(ByteReader reader) {
    return flag(reader) ? OptionalLong.of(reader.u64()) : OptionalLong.empty();
  }

  private static boolean flag(ByteReader reader) {
    return reader.count(1) == 1;
  }

  /** Writes a result. */
  public static Bytes encode(TransactionResult result) {
    ByteWriter writer = new ByteWriter(length(result)).u8(FORMAT);
    if (result instanceof TransactionResult.Done done) {
      writer.u8(DONE).varint(done.unmet()).varint(done.results().size());
      done.results().forEach(writer::sized);
    } else if (result instanceof TransactionResult.Refused refused) {
      writer.u8(REFUSED).varint(refused.unmet()).varint(refused.step()).raw(refused.result());
    } else if (result instanceof TransactionResult.Exceeded exceeded) {
      writer.u8(EXCEEDED).u8(exceeded.memory() ? 1 : 0);
    } else {
      writer.u8(result instanceof TransactionResult.TooLong ? TOO_LONG : CROWDED);
    }
    return writer.toBytes();
  }

  /** Exact for results that can be large, to avoid a final copy. */
  private static int length(TransactionResult result) {
    if (!(result instanceof TransactionResult.Done done)) {
      return SHORT_RESULT_BYTES;
    }
    return 2
        + ByteWriter.varintLength(done.unmet())
        + ByteWriter.varintLength(done.results().size())
        + done.results().stream().mapToInt(ByteWriter::sizedLength).sum();
  }

  /**
   * Reads a result.
   *
   * @throws MalformedBytesException when it is none
   */
  public static TransactionResult result(Bytes bytes) {
    ByteReader reader = new ByteReader(bytes);
    int format = reader.u8();
    if (format != FORMAT) {
      throw unknown(format);
    }
    int tag = reader.u8();
    TransactionResult result =
        switch (tag) {
          case DONE ->
              new TransactionResult.Done(
                  reader.count(Transaction.LARGE_PARTS_MAX),
                  list(reader, Transaction.LARGE_PARTS_MAX, ByteReader::sized));
          case REFUSED ->
              new TransactionResult.Refused(
                  reader.count(Transaction.LARGE_PARTS_MAX),
                  reader.count(Transaction.LARGE_PARTS_MAX),
                  reader.rest());
          case TOO_LONG -> new TransactionResult.TooLong();
          case EXCEEDED -> new TransactionResult.Exceeded(flag(reader));
          case CROWDED -> new TransactionResult.Crowded();
          default -> throw new MalformedBytesException("result " + tag + " is unknown");
        };
    reader.expectEnd();
    return result;
  }
}
