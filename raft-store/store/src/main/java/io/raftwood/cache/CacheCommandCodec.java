package io.raftwood.cache;

import static io.raftwood.cache.CacheFields.ID;
import static io.raftwood.cache.CacheFields.NAME;
import static io.raftwood.cache.CacheLimits.EVICT_RECORDS_MAX;
import static io.raftwood.cache.CacheLimits.PURGE_RECORDS_MAX;
import static io.raftwood.cache.CacheLimits.TTL_SECONDS_MAX;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Fields;
import io.raftwood.bytes.Layout;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.bytes.StrictNumbers;
import io.raftwood.bytes.Variants;
import io.raftwood.cache.CacheCommand.Append;
import io.raftwood.cache.CacheCommand.Clear;
import io.raftwood.cache.CacheCommand.Delete;
import io.raftwood.cache.CacheCommand.Evict;
import io.raftwood.cache.CacheCommand.Expire;
import io.raftwood.cache.CacheCommand.Increment;
import io.raftwood.cache.CacheCommand.IncrementDecimal;
import io.raftwood.cache.CacheCommand.Persist;
import io.raftwood.cache.CacheCommand.Purge;
import io.raftwood.cache.CacheCommand.Put;
import io.raftwood.cache.CacheCommand.SetBudget;
import io.raftwood.raft.CorruptEntryException;
import io.raftwood.raft.Family;

/**
 * The codec for commands of family {@link Family#CACHE}, specified in {@code
 * docs/internals/formats}.
 */
public final class CacheCommandCodec {
  private static final int CLEAR = 11;
  private static final Layout<Bytes> VALUE = Layout.sized(1, CacheLimits.VALUE_BYTES_MAX);

  private static final Layout<CacheId> HASH_FIELD =
      f -> {
        CacheId id = ID.fields(f);
        f.require(id.inTable(), "a plain key");
        return id;
      };

  private static final Layout<WritePosition> PLACE =
      f -> new WritePosition(f.u64(WritePosition::revision), f.u16(WritePosition::part));

  private static final Layout<CacheCommand> LAYOUT =
      Variants.of(CacheCommand.class)
          .add(1, Put.class, CacheCommandCodec::put)
          .add(
              2,
              Append.class,
              f -> new Append(f.field(Append::key, NAME), f.field(Append::value, VALUE)))
          .add(3, Delete.class, f -> new Delete(f.field(Delete::id, ID)))
          .add(
              4,
              Expire.class,
              f ->
                  new Expire(
                      f.field(Expire::key, NAME), f.varint(Expire::ttlSeconds, 1, TTL_SECONDS_MAX)))
          .add(5, Persist.class, f -> new Persist(f.field(Persist::key, NAME)))
          .add(
              6,
              Increment.class,
              f -> new Increment(f.field(Increment::id, HASH_FIELD), f.u64(Increment::delta)))
          .add(7, IncrementDecimal.class, CacheCommandCodec::incrementDecimal)
          .add(
              8, SetBudget.class, f -> new SetBudget(f.varint(SetBudget::bytes, 0, Long.MAX_VALUE)))
          .add(9, Purge.class, f -> new Purge(f.count(Purge::limit, 1, PURGE_RECORDS_MAX)))
          .add(
              10,
              Evict.class,
              f ->
                  new Evict(
                      f.list(Evict::removed, PLACE, EVICT_RECORDS_MAX),
                      f.list(Evict::kept, PLACE, EVICT_RECORDS_MAX)))
          .add(
              CLEAR,
              Clear.class,
              f ->
                  new Clear(
                      f.sized(Clear::from, 0, CacheLimits.NAME_BYTES_MAX),
                      f.count(Clear::limit, 1, PURGE_RECORDS_MAX)))
          .exhaustive()
          .inFormat(1);

  private CacheCommandCodec() {}

  /** Throws {@link IllegalArgumentException} when the command breaks {@link CacheLimits}. */
  public static Bytes encode(CacheCommand command) {
    return LAYOUT.encode(command);
  }

  /** Throws {@link CorruptEntryException}, and nothing else, when the bytes are not a command. */
  public static CacheCommand decode(Bytes bytes) {
    try {
      return LAYOUT.decode(bytes);
    } catch (MalformedBytesException e) {
      throw new CorruptEntryException("cache command: " + e.getMessage(), e);
    }
  }

  /** Whether {@code bytes} are a {@link Clear}, without decoding them. */
  public static boolean isClear(Bytes bytes) {
    return bytes.length() > 1 && bytes.at(1) == CLEAR;
  }

  private static Put put(Fields<Put> f) {
    long ttlSeconds = f.varint(Put::ttlSeconds, 0, TTL_SECONDS_MAX);
    CacheId id = f.field(Put::id, ID);
    f.require(!id.inTable() || ttlSeconds == 0, "time to live of a field");
    return new Put(id, f.field(Put::value, VALUE), ttlSeconds);
  }

  private static IncrementDecimal incrementDecimal(Fields<IncrementDecimal> f) {
    CacheId id = f.field(IncrementDecimal::id, HASH_FIELD);
    Bytes delta = f.sized(IncrementDecimal::delta);
    f.require(StrictNumbers.decimal(delta).isPresent(), "decimal number");
    return new IncrementDecimal(id, delta);
  }
}
