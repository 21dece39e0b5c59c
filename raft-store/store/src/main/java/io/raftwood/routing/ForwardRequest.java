package io.raftwood.routing;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.raft.Command;
import io.raftwood.raft.Query;
import io.raftwood.raft.ReadConsistency;
import java.util.Optional;

/**
 * A command or query forwarded to a replica of its group, specified in {@code
 * docs/internals/formats}.
 */
sealed interface ForwardRequest {
  int FORMAT = 1;

  /** The format that has a slot epoch above 0 behind the time. */
  int FORMAT_WITH_EPOCH = 2;

  int WRITE = 1;
  int READ = 2;
  int MERGED_WRITES = 3;

  String group();

  long timeLeftMillis();

  int slotEpoch();

  Bytes encode();

  static boolean writes(int operation) {
    return operation == WRITE || operation == MERGED_WRITES;
  }

  /**
   * A forwarded command.
   *
   * @param merged whether it is a bundle of unrelated commands, which can also be sent singly
   */
  record Write(String group, long timeLeftMillis, Command command, boolean merged)
      implements ForwardRequest {
    /** The reply to a merged bundle that was not proposed. No bundle has an empty result. */
    static final ForwardReply.Result DECLINED =
        new ForwardReply.Result(Bytes.EMPTY, 0, ReadConsistency.LINEARIZABLE);

    Write(String group, long timeLeftMillis, Command command) {
      this(group, timeLeftMillis, command, false);
    }

    @Override
    public int slotEpoch() {
      return command.slotEpoch();
    }

    @Override
    public Bytes encode() {
      Bytes key = command.idempotencyKey().orElse(Bytes.EMPTY);
      int bytes = 1 + ByteWriter.sizedLength(key) + command.payload().length();
      return head(merged ? MERGED_WRITES : WRITE, this, bytes)
          .u8(command.family())
          .sized(key)
          .raw(command.payload())
          .toBytes();
    }
  }

  /** A forwarded query. */
  record Read(String group, long timeLeftMillis, ReadConsistency consistency, Query query)
      implements ForwardRequest {
    @Override
    public int slotEpoch() {
      return query.slotEpoch();
    }

    @Override
    public Bytes encode() {
      return head(READ, this, 2 + query.payload().length())
          .u8(consistency.ordinal())
          .u8(query.family())
          .raw(query.payload())
          .toBytes();
    }
  }

  /** Allocates the exact message size, so that a large message is not copied to trim it. */
  private static ByteWriter head(int operation, ForwardRequest request, int bytesBehind) {
    int timeLeft = (int) Math.min(Integer.MAX_VALUE, Math.max(0, request.timeLeftMillis()));
    Bytes name = Bytes.utf8(request.group());
    int epoch = request.slotEpoch();
    int epochBytes = epoch == 0 ? 0 : ByteWriter.varintLength(epoch);
    ByteWriter head =
        new ByteWriter(2 + ByteWriter.sizedLength(name) + 4 + epochBytes + bytesBehind)
            .u8(epoch == 0 ? FORMAT : FORMAT_WITH_EPOCH)
            .u8(operation)
            .sized(name)
            .u32(timeLeft);
    return epoch == 0 ? head : head.varint(epoch);
  }

  /**
   * Reads a request.
   *
   * @throws MalformedBytesException when it is not one
   */
  static ForwardRequest decode(Bytes bytes) {
    ByteReader reader = new ByteReader(bytes);
    int format = reader.u8();
    int operation = reader.u8();
    if ((format != FORMAT && format != FORMAT_WITH_EPOCH)
        || (!writes(operation) && operation != READ)) {
      throw new MalformedBytesException(
          "forward request of format " + format + ", operation " + operation);
    }
    String group = reader.text();
    long timeLeft = reader.u32() & 0xffffffffL;
    int epoch = format == FORMAT ? 0 : reader.count(Integer.MAX_VALUE);
    return writes(operation)
        ? new Write(
            group, timeLeft, readCommand(reader).routedBy(epoch), operation == MERGED_WRITES)
        : new Read(
            group, timeLeft, readConsistency(reader), new Query(reader.u8(), reader.rest(), epoch));
  }

  private static Command readCommand(ByteReader reader) {
    int family = reader.u8();
    Bytes key = reader.sized();
    if (Command.isTooLong(key)) {
      throw new MalformedBytesException("idempotency key of " + key.length() + " bytes");
    }
    return new Command(family, key.isEmpty() ? Optional.empty() : Optional.of(key), reader.rest());
  }

  private static ReadConsistency readConsistency(ByteReader reader) {
    int ordinal = reader.u8();
    if (ordinal >= ReadConsistency.values().length) {
      throw new MalformedBytesException("read consistency " + ordinal);
    }
    return ReadConsistency.values()[ordinal];
  }
}
