package io.raftwood.kv;

import static io.raftwood.kv.RecordFields.require;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.kv.KvCommand.DeleteRange;
import io.raftwood.kv.KvCommand.ScoreChange;
import io.raftwood.level.Feature;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.CorruptEntryException;
import io.raftwood.raft.Family;
import java.util.Optional;

/**
 * The codec for commands of family {@link Family#KV}, format 1, specified in {@code
 * docs/internals/formats}. Pure functions; thread-safe.
 *
 * <p>Tags are never reused. 16 for each kind of record: 1 write, 2 delete, 3 increment, 5 expire;
 * among those of keys 3 is the purge of expired records, 4 the move of records, 6 the deletion of a
 * range. 9 and 11 are the extended forms of 1 and 3: their time to live has a rule, and a key's
 * value may be empty. They are written only where the plain form cannot express it.
 */
public final class KvCommandCodec {
  /** The format that is written, and the only one that is read. */
  public static final int FORMAT = 1;

  private static final int NO_TAG = 0;
  private static final int WRITE = 1;
  private static final int DELETE = 2;
  private static final int INCREMENT = 3;
  private static final int EXTENDED = 8;
  private static final int PURGE_EXPIRED = 3;
  private static final int MOVE_RECORDS = 4;
  private static final int EXPIRE = 5;
  private static final int DELETE_RANGE = 6;
  private static final int TAGS = RecordKind.values().length * RecordFields.TAGS_PER_KIND;

  private static final ScoreChange[] SCORE_CHANGES = ScoreChange.values();
  private static final KvCommand.Handler<Bytes> ENCODER = new Encoder();

  private static final Layout<DeleteRange> RANGE =
      f ->
          new DeleteRange(
              f.field(DeleteRange::table, RecordLayouts.TABLE_OR_KEYS),
              f.field(DeleteRange::names, RecordLayouts.NAMES),
              f.count(DeleteRange::limit, 1, KvLimits.PAGE_RECORDS_MAX),
              f.flag(DeleteRange::atomic));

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
    return tag == PURGE_EXPIRED || tag == DELETE_RANGE || isOfRecord(tag, DELETE);
  }

  /** Whether {@code bytes} are a command that may raise the size of its database. */
  public static boolean grows(Bytes bytes) {
    return !removes(bytes) && !isOfRecord(tagOf(bytes), EXPIRE);
  }

  /** The lowest feature level at which all nodes read {@code bytes}; never throws. */
  public static int level(Bytes bytes) {
    int tag = tagOf(bytes);
    return tag == DELETE_RANGE || isOfRecord(tag, EXPIRE)
        ? Feature.RECORD_VERBS.level()
        : FeatureLevel.FIRST;
  }

  /**
   * The record that {@code bytes} write a value to; empty for other commands, and for what cannot
   * be read.
   */
  public static Optional<RecordId> written(Bytes bytes) {
    int tag = tagOf(bytes);
    if (!isOfRecord(tag & ~EXTENDED, WRITE)
        || RecordFields.kindOf(tag) == RecordKind.SORTED_SET_MEMBER) {
      return Optional.empty();
    }
    ByteReader reader = new ByteReader(bytes);
    try {
      reader.u16();
      RecordFields.readVersion(reader);
      RecordFields.readTtl(reader, isExtended(tag));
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

  private static boolean isExtended(int tag) {
    return isOfRecord(tag, WRITE + EXTENDED) || isOfRecord(tag, INCREMENT + EXTENDED);
  }

  private static KvCommand read(ByteReader reader, int tag) {
    if (tag == PURGE_EXPIRED) {
      return new KvCommand.PurgeExpired(readLimit(reader, KvLimits.PURGE_RECORDS_MAX));
    }
    if (tag == MOVE_RECORDS) {
      return new KvCommand.MoveRecords(readLimit(reader, KvLimits.MOVED_RECORDS_MAX));
    }
    if (tag == DELETE_RANGE) {
      return RANGE.read(reader);
    }
    if (tag < TAGS) {
      RecordKind kind = RecordFields.kindOf(tag);
      switch (tag % RecordFields.TAGS_PER_KIND) {
        case WRITE, WRITE + EXTENDED:
          return readWrite(reader, kind, isExtended(tag));
        case DELETE:
          long expected = RecordFields.readVersion(reader);
          return new KvCommand.Delete(RecordFields.readId(reader, kind), expected);
        case EXPIRE:
          return readExpire(reader, kind);
        case INCREMENT, INCREMENT + EXTENDED:
          if (kind == RecordKind.HASH_FIELD) {
            return readIncrement(reader, isExtended(tag));
          }
          break;
        default:
          break;
      }
    }
    throw new MalformedBytesException("tag " + tag + " is unknown");
  }

  private static KvCommand readWrite(ByteReader reader, RecordKind kind, boolean extended) {
    long expected = RecordFields.readVersion(reader);
    Ttl ttl = RecordFields.readTtl(reader, extended);
    switch (kind) {
      case SORTED_SET_MEMBER:
        int change = reader.u8();
        if (change >= SCORE_CHANGES.length) {
          throw new MalformedBytesException("score change " + change + " is unknown");
        }
        long score = reader.u64();
        RecordId scored = RecordFields.readId(reader, kind);
        return new KvCommand.SetScore(
            scored, SCORE_CHANGES[change], score, ttl, expected, extended);
      case SET_MEMBER:
        return new KvCommand.Put(RecordFields.readId(reader, kind), Bytes.EMPTY, ttl, expected);
      default:
        RecordId id = RecordFields.readId(reader, kind);
        Bytes value = RecordFields.readValue(reader, extended && kind == RecordKind.KEY);
        return new KvCommand.Put(id, value, ttl, expected);
    }
  }

  private static KvCommand readIncrement(ByteReader reader, boolean extended) {
    long expected = RecordFields.readVersion(reader);
    Ttl ttl = RecordFields.readTtl(reader, extended);
    long delta = reader.u64();
    RecordId id = RecordFields.readId(reader, RecordKind.HASH_FIELD);
    return new KvCommand.Increment(id, delta, ttl, expected);
  }

  private static KvCommand readExpire(ByteReader reader, RecordKind kind) {
    long expected = RecordFields.readVersion(reader);
    long seconds = reader.varint();
    if (seconds < 0 || seconds > Ttl.EXACT_SECONDS_MAX) {
      throw new MalformedBytesException("a time to live of " + seconds);
    }
    boolean ifNone = reader.count(1) == 1;
    return new KvCommand.Expire(RecordFields.readId(reader, kind), seconds, ifNone, expected);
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
      boolean emptyKey = id.kind() == RecordKind.KEY && value.isEmpty();
      int operation = emptyKey ? WRITE + EXTENDED : formOf(WRITE, command.ttl());
      ByteWriter writer =
          start(
              id,
              operation,
              command.expectedVersion(),
              command.ttl(),
              ByteWriter.sizedLength(value));
      RecordFields.writeId(writer, id);
      if (id.kind() == RecordKind.SET_MEMBER) {
        require(value.isEmpty(), "a set member's value");
        return writer.toBytes();
      }
      require(id.kind() != RecordKind.SORTED_SET_MEMBER, "a value in a sorted set");
      require(
          (emptyKey || !value.isEmpty()) && value.length() <= KvLimits.VALUE_BYTES_MAX,
          "value length");
      return writer.sized(value).toBytes();
    }

    @Override
    public Bytes setScore(KvCommand.SetScore command) {
      require(command.id().kind() == RecordKind.SORTED_SET_MEMBER, "a score of this kind");
      // Older builds decode the extended form too, so no sender has to ask for the level.
      int operation = command.renews() ? WRITE + EXTENDED : WRITE;
      ByteWriter writer =
          start(command.id(), operation, command.expectedVersion(), command.ttl(), 1 + Long.BYTES);
      writer.u8(command.change().ordinal()).u64(command.score());
      return RecordFields.writeId(writer, command.id()).toBytes();
    }

    @Override
    public Bytes increment(KvCommand.Increment command) {
      require(command.id().kind() == RecordKind.HASH_FIELD, "an increment of this kind");
      int operation = formOf(INCREMENT, command.ttl());
      ByteWriter writer =
          start(command.id(), operation, command.expectedVersion(), command.ttl(), Long.BYTES);
      return RecordFields.writeId(writer.u64(command.delta()), command.id()).toBytes();
    }

    @Override
    public Bytes delete(KvCommand.Delete command) {
      ByteWriter writer = start(command.id(), DELETE, Integer.BYTES);
      RecordFields.writeVersion(writer, command.expectedVersion());
      return RecordFields.writeId(writer, command.id()).toBytes();
    }

    @Override
    public Bytes expire(KvCommand.Expire command) {
      long seconds = command.seconds();
      require(seconds >= 0 && seconds <= Ttl.EXACT_SECONDS_MAX, "time to live");
      ByteWriter writer =
          start(command.id(), EXPIRE, Integer.BYTES + ByteWriter.varintLength(seconds) + 1);
      RecordFields.writeVersion(writer, command.expectedVersion());
      writer.varint(seconds).u8(command.ifNone() ? 1 : 0);
      return RecordFields.writeId(writer, command.id()).toBytes();
    }

    @Override
    public Bytes deleteRange(DeleteRange command) {
      return Bytes.of(FORMAT, DELETE_RANGE).concat(RANGE.encode(command));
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

    private static int formOf(int operation, Ttl ttl) {
      return ttl.rule() == Ttl.Rule.CAPPED ? operation : operation + EXTENDED;
    }

    private static ByteWriter start(
        RecordId id, int operation, long expectedVersion, Ttl ttl, int payloadBytes) {
      boolean extended = operation > EXTENDED;
      int condition = Integer.BYTES + ByteWriter.varintLength(ttl.seconds()) + (extended ? 1 : 0);
      ByteWriter writer = start(id, operation, condition + payloadBytes);
      return RecordFields.writeCondition(writer, expectedVersion, ttl, extended);
    }

    private static ByteWriter start(RecordId id, int operation, int payloadBytes) {
      int tag = RecordFields.tag(id.kind(), operation);
      return RecordFields.start(id, FORMAT, tag, payloadBytes);
    }
  }
}
