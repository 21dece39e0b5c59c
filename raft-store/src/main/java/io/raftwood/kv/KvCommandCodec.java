package io.raftwood.kv;

import static io.raftwood.kv.RecordFields.require;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.kv.KvCommand.ScoreChange;
import io.raftwood.raft.CorruptEntryException;
import io.raftwood.raft.FeatureLevel;
import java.util.Optional;

/**
 * Command payloads of family {@link KvCommand#FAMILY}, format 1, byte by byte in {@code
 * docs/formats.md}. Pure functions; thread-safe.
 *
 * <p>Tags are never reused. 16 for each kind of record: 1 write, 2 delete, 3 increment; among those
 * of keys 3 is the purge of expired records, 4 the move of records.
 */
public final class KvCommandCodec {
  /** The format that is written, and the only one that is read. */
  public static final int FORMAT = 1;

  private static final int NO_TAG = 0;
  private static final int WRITE = 1;
  private static final int DELETE = 2;
  private static final int INCREMENT = 3;
  private static final int PURGE_EXPIRED = 3;
  private static final int MOVE_RECORDS = 4;
  private static final int TAGS = RecordKind.values().length * RecordFields.TAGS_PER_KIND;

  private static final ScoreChange[] SCORE_CHANGES = ScoreChange.values();
  private static final KvCommand.Handler<Bytes> ENCODER = new Encoder();

  private KvCommandCodec() {}

  /**
   * Encodes a command.
   *
   * @throws IllegalArgumentException when it breaks {@link KvLimits}: it must not enter the log,
   *     where it would stop every node
   */
  public static Bytes encode(KvCommand command) {
    return command.dispatch(ENCODER);
  }

  /**
   * Decodes a command out of the log.
   *
   * @throws CorruptEntryException when {@code bytes} are not a command of a known format within
   *     {@link KvLimits}; nothing else is ever thrown
   */
  public static KvCommand decode(Bytes bytes) {
    try {
      ByteReader reader = new ByteReader(bytes);
      int format = reader.u8();
      if (format != FORMAT) {
        throw new MalformedBytesException("format " + format + " is unknown");
      }
      KvCommand command = read(reader, reader.u8());
      reader.expectEnd();
      return command;
    } catch (MalformedBytesException e) {
      throw new CorruptEntryException("kv command: " + e.getMessage(), e);
    }
  }

  /** Whether {@code bytes} are a command that only removes, as far as its tag says. */
  public static boolean removes(Bytes bytes) {
    int tag = tagOf(bytes);
    return tag == PURGE_EXPIRED || isOfRecord(tag, DELETE);
  }

  /** The lowest feature level at which {@code bytes} may be in a log. */
  public static int level(Bytes bytes) {
    if (bytes.length() > KvLimits.FIRST_VALUE_BYTES_MAX
        && decode(bytes) instanceof KvCommand.Put put
        && put.value().length() > KvLimits.FIRST_VALUE_BYTES_MAX) {
      return KvLimits.LONGEST_VALUE_LEVEL;
    }
    return tagOf(bytes) == MOVE_RECORDS ? KvLimits.BY_NAME_LEVEL : FeatureLevel.FIRST;
  }

  /**
   * The record that {@code bytes} write a value to; empty for other commands, and for what cannot
   * be read.
   */
  public static Optional<RecordId> written(Bytes bytes) {
    int tag = tagOf(bytes);
    if (!isOfRecord(tag, WRITE) || RecordFields.kindOf(tag) == RecordKind.SORTED_SET_MEMBER) {
      return Optional.empty();
    }
    ByteReader reader = new ByteReader(bytes);
    try {
      reader.u16();
      RecordFields.readVersion(reader);
      RecordFields.readTtl(reader);
      return Optional.of(RecordFields.readId(reader, RecordFields.kindOf(tag)));
    } catch (MalformedBytesException e) {
      return Optional.empty();
    }
  }

  /** The command's tag, or one that no command has. */
  private static int tagOf(Bytes bytes) {
    return bytes.length() < 2 || bytes.at(0) != FORMAT ? NO_TAG : bytes.at(1);
  }

  private static boolean isOfRecord(int tag, int operation) {
    return tag < TAGS && tag % RecordFields.TAGS_PER_KIND == operation;
  }

  private static KvCommand read(ByteReader reader, int tag) {
    if (tag == PURGE_EXPIRED) {
      return new KvCommand.PurgeExpired(readLimit(reader, KvLimits.PURGE_RECORDS_MAX));
    }
    if (tag == MOVE_RECORDS) {
      return new KvCommand.MoveRecords(readLimit(reader, KvLimits.MOVED_RECORDS_MAX));
    }
    if (tag < TAGS) {
      RecordKind kind = RecordFields.kindOf(tag);
      switch (tag % RecordFields.TAGS_PER_KIND) {
        case WRITE:
          return readWrite(reader, kind);
        case DELETE:
          long expected = RecordFields.readVersion(reader);
          return new KvCommand.Delete(RecordFields.readId(reader, kind), expected);
        case INCREMENT:
          if (kind == RecordKind.HASH_FIELD) {
            return readIncrement(reader);
          }
          break;
        default:
          break;
      }
    }
    throw new MalformedBytesException("tag " + tag + " is unknown");
  }

  private static KvCommand readWrite(ByteReader reader, RecordKind kind) {
    long expected = RecordFields.readVersion(reader);
    long ttlSeconds = RecordFields.readTtl(reader);
    switch (kind) {
      case SORTED_SET_MEMBER:
        int change = reader.u8();
        if (change >= SCORE_CHANGES.length) {
          throw new MalformedBytesException("score change " + change + " is unknown");
        }
        long score = reader.u64();
        RecordId scored = RecordFields.readId(reader, kind);
        return new KvCommand.SetScore(scored, SCORE_CHANGES[change], score, ttlSeconds, expected);
      case SET_MEMBER:
        return new KvCommand.Put(
            RecordFields.readId(reader, kind), Bytes.EMPTY, ttlSeconds, expected);
      default:
        RecordId id = RecordFields.readId(reader, kind);
        return new KvCommand.Put(id, RecordFields.readValue(reader), ttlSeconds, expected);
    }
  }

  private static KvCommand readIncrement(ByteReader reader) {
    long expected = RecordFields.readVersion(reader);
    long ttlSeconds = RecordFields.readTtl(reader);
    long delta = reader.u64();
    RecordId id = RecordFields.readId(reader, RecordKind.HASH_FIELD);
    return new KvCommand.Increment(id, delta, ttlSeconds, expected);
  }

  private static int readLimit(ByteReader reader, int most) {
    int limit = reader.count(most);
    if (limit == 0) {
      throw new MalformedBytesException("a command for no records");
    }
    return limit;
  }

  private static final class Encoder implements KvCommand.Handler<Bytes> {
    @Override
    public Bytes put(KvCommand.Put command) {
      RecordId id = command.id();
      Bytes value = command.value();
      int payload = conditionLength(command.ttlSeconds()) + ByteWriter.sizedLength(value);
      ByteWriter writer = start(id, WRITE, payload);
      RecordFields.writeCondition(writer, command.expectedVersion(), command.ttlSeconds());
      RecordFields.writeId(writer, id);
      if (id.kind() == RecordKind.SET_MEMBER) {
        require(value.isEmpty(), "a set member's value");
        return writer.toBytes();
      }
      require(id.kind() != RecordKind.SORTED_SET_MEMBER, "a value in a sorted set");
      require(!value.isEmpty() && value.length() <= KvLimits.VALUE_BYTES_MAX, "value length");
      return writer.sized(value).toBytes();
    }

    @Override
    public Bytes setScore(KvCommand.SetScore command) {
      require(command.id().kind() == RecordKind.SORTED_SET_MEMBER, "a score of this kind");
      int payload = conditionLength(command.ttlSeconds()) + 1 + Long.BYTES;
      ByteWriter writer = start(command.id(), WRITE, payload);
      RecordFields.writeCondition(writer, command.expectedVersion(), command.ttlSeconds());
      writer.u8(command.change().ordinal()).u64(command.score());
      return RecordFields.writeId(writer, command.id()).toBytes();
    }

    @Override
    public Bytes increment(KvCommand.Increment command) {
      require(command.id().kind() == RecordKind.HASH_FIELD, "an increment of this kind");
      int payload = conditionLength(command.ttlSeconds()) + Long.BYTES;
      ByteWriter writer = start(command.id(), INCREMENT, payload);
      RecordFields.writeCondition(writer, command.expectedVersion(), command.ttlSeconds());
      return RecordFields.writeId(writer.u64(command.delta()), command.id()).toBytes();
    }

    @Override
    public Bytes delete(KvCommand.Delete command) {
      ByteWriter writer = start(command.id(), DELETE, Integer.BYTES);
      RecordFields.writeVersion(writer, command.expectedVersion());
      return RecordFields.writeId(writer, command.id()).toBytes();
    }

    @Override
    public Bytes purgeExpired(KvCommand.PurgeExpired command) {
      return limited(PURGE_EXPIRED, command.limit(), KvLimits.PURGE_RECORDS_MAX);
    }

    @Override
    public Bytes moveRecords(KvCommand.MoveRecords command) {
      return limited(MOVE_RECORDS, command.limit(), KvLimits.MOVED_RECORDS_MAX);
    }

    private static Bytes limited(int tag, int limit, int most) {
      require(limit >= 1 && limit <= most, "limit");
      return new ByteWriter(6).u8(FORMAT).u8(tag).varint(limit).toBytes();
    }

    private static int conditionLength(long ttlSeconds) {
      return Integer.BYTES + ByteWriter.varintLength(ttlSeconds);
    }

    private static ByteWriter start(RecordId id, int operation, int payloadBytes) {
      int tag = RecordFields.tag(id.kind(), operation);
      return RecordFields.start(id, FORMAT, tag, payloadBytes);
    }
  }
}
