package io.raftwood.kv;

import io.raftwood.bytes.Bytes;
import io.raftwood.slot.RoutingKey;
import io.raftwood.slot.SlotRule;

/**
 * A write to records. Immutable; encoded by {@link KvCommandCodec}; applied by {@code
 * kv.machine.KvMachine}.
 *
 * <p>{@code expectedVersion} 0 = unconditional; else the command changes something only if the
 * record exists and has exactly this version.
 */
public sealed interface KvCommand {

  <R> R dispatch(Handler<R> handler);

  /**
   * The routing key.
   *
   * @throws IllegalArgumentException when it has none: a leader proposes it for its own group
   */
  default RoutingKey routingKey() {
    throw new IllegalArgumentException("not routed: " + this);
  }

  /**
   * Stores a key's or field's value, or makes a set contain a member.
   *
   * @param id of any kind but a sorted set's member
   * @param value 1..{@link KvLimits#VALUE_BYTES_MAX} bytes; empty for a set's member, and may be
   *     for a key
   * @param expectedVersion u32
   */
  record Put(RecordId id, Bytes value, Ttl ttl, long expectedVersion) implements KvCommand {
    /** With a time to live by hustdb's rule. */
    public Put(RecordId id, Bytes value, long ttlSeconds, long expectedVersion) {
      this(id, value, Ttl.capped(ttlSeconds), expectedVersion);
    }

    @Override
    public RoutingKey routingKey() {
      return id;
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.put(this);
    }
  }

  /** How a command changes a member's score. */
  enum ScoreChange {
    /**
     * Replaces the score. An equal one is no write, unless it {@link SetScore#renews} the expiry.
     */
    SET,
    /** The new one is added; a missing member counts as 0. */
    ADD,
    /** The new one is subtracted; a missing member counts as 0. */
    SUBTRACT
  }

  /**
   * Gives a sorted set's member a score.
   *
   * @param id a sorted set's member
   * @param expectedVersion u32
   * @param renews whether the version is checked and the expiry is set even if the score is equal,
   *     from level 10; true for every {@code ttl} that hustdb does not have
   */
  record SetScore(
      RecordId id, ScoreChange change, long score, Ttl ttl, long expectedVersion, boolean renews)
      implements KvCommand {
    public SetScore {
      renews = renews || ttl.rule() != Ttl.Rule.CAPPED;
    }

    /** Renews only if {@code ttl} implies it. */
    public SetScore(RecordId id, ScoreChange change, long score, Ttl ttl, long expectedVersion) {
      this(id, change, score, ttl, expectedVersion, false);
    }

    /** With a time to live by hustdb's rule. */
    public SetScore(
        RecordId id, ScoreChange change, long score, long ttlSeconds, long expectedVersion) {
      this(id, change, score, Ttl.capped(ttlSeconds), expectedVersion);
    }

    @Override
    public RoutingKey routingKey() {
      return id;
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.setScore(this);
    }
  }

  /**
   * Adds to the number in a hash field; a missing field counts as 0. The number is a signed 64-bit
   * one in decimal text; one blank behind it is tolerated. A result out of range is refused.
   *
   * @param id a hash field
   * @param expectedVersion u32
   */
  record Increment(RecordId id, long delta, Ttl ttl, long expectedVersion) implements KvCommand {
    /** With a time to live by hustdb's rule. */
    public Increment(RecordId id, long delta, long ttlSeconds, long expectedVersion) {
      this(id, delta, Ttl.capped(ttlSeconds), expectedVersion);
    }

    @Override
    public RoutingKey routingKey() {
      return id;
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.increment(this);
    }
  }

  /**
   * Removes a record; its version is forgotten (the next write starts at 1). A table ends with its
   * last record.
   *
   * @param id of any kind
   * @param expectedVersion u32
   */
  record Delete(RecordId id, long expectedVersion) implements KvCommand {
    @Override
    public RoutingKey routingKey() {
      return id;
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.delete(this);
    }
  }

  /**
   * Sets or removes a record's expiry, which gives it a new version.
   *
   * @param id of any kind
   * @param seconds up to {@link Ttl#EXACT_SECONDS_MAX}; 0 = it never expires
   * @param ifNone whether an expiry that the record has stays
   * @param expectedVersion u32
   */
  record Expire(RecordId id, long seconds, boolean ifNone, long expectedVersion)
      implements KvCommand {
    @Override
    public RoutingKey routingKey() {
      return id;
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.expire(this);
    }
  }

  /**
   * Removes a group's first records in a range of names: {@link KvResult.Removed}. It ends early
   * once it has read {@link KvLimits#PAGE_BYTES_MAX}.
   *
   * @param table of whatever kind; empty = keys
   * @param limit the most rows to look at, 1..{@link KvLimits#PAGE_RECORDS_MAX}
   * @param atomic whether it removes the whole range, or else nothing: {@link KvResult.Spread} or
   *     {@link KvResult.PageTooLarge}
   */
  record DeleteRange(Bytes table, NameRange names, int limit, boolean atomic)
      implements KvCommand, RoutingKey {
    @Override
    public RoutingKey routingKey() {
      return this;
    }

    @Override
    public int placement(SlotRule rule) {
      return rule.slotOf(table.isEmpty() ? names.from() : table);
    }

    /** Only a pin or a hash tag places all records that the range can have. */
    @Override
    public boolean isSpread(SlotRule rule) {
      Bytes name = table.isEmpty() ? names.commonPrefix() : table;
      return rule.pin().isEmpty() && rule.tagOf(name).isEmpty();
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.deleteRange(this);
    }
  }

  /**
   * Removes records whose expiry has passed in replicated time, oldest first. Proposed by the
   * leader; also what moves replicated time on when nothing else is written.
   *
   * @param limit the most records to remove, 1..{@link KvLimits#PURGE_RECORDS_MAX}
   */
  record PurgeExpired(int limit) implements KvCommand {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.purgeExpired(this);
    }
  }

  /**
   * Moves records that were written at feature level 1 into name order, as used from level 2.
   * Proposed by the leader until all are moved.
   *
   * @param limit the most rows to look at, 1..{@link KvLimits#MOVED_RECORDS_MAX}
   */
  record MoveRecords(int limit) implements KvCommand {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.moveRecords(this);
    }
  }

  /** One method for each command: a new command does not compile until everyone handles it. */
  interface Handler<R> {
    R put(Put command);

    R setScore(SetScore command);

    R increment(Increment command);

    R delete(Delete command);

    R expire(Expire command);

    R deleteRange(DeleteRange command);

    R purgeExpired(PurgeExpired command);

    R moveRecords(MoveRecords command);
  }
}
