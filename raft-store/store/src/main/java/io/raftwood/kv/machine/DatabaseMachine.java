package io.raftwood.kv.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.kv.DatabasePayload;
import io.raftwood.kv.row.Databases;
import io.raftwood.level.Feature;
import io.raftwood.memory.MemoryMeter;
import io.raftwood.raft.CorruptEntryException;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.Prefetch;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.raft.machine.TransactionalMachine;
import io.raftwood.raft.transaction.RecordState;
import java.util.Optional;

/**
 * Runs the commands and queries of records or of trees in databases 1 to 15, by giving their own
 * state machine the view of the database that each names.
 */
public record DatabaseMachine(TransactionalMachine inner) implements TransactionalMachine {
  private static final int HEAD_BYTES = 4;

  @Override
  public int family() {
    return DatabasePayload.familyOf(inner.family());
  }

  @Override
  public Bytes apply(ApplyContext group, Bytes command) {
    DatabasePayload call = decode(command);
    MemoryMeter.use(MemoryMeter.footprint(call.inner().length()));
    // The limits are a row of the group, which the view of a database does not show.
    ApplyContext limited = group.with(KeyLimitMachine.limits(group));
    return inner.apply(Databases.in(call.database(), limited), call.inner());
  }

  @Override
  public Bytes query(QueryContext group, Bytes query) {
    DatabasePayload call = DatabasePayload.decode(query);
    return inner.query(Databases.in(call.database(), group), call.inner());
  }

  @Override
  public Bytes queryWithin(QueryContext group, Bytes query) {
    DatabasePayload call = decode(query);
    return inner.queryWithin(Databases.in(call.database(), group), call.inner());
  }

  @Override
  public Optional<RecordState> find(QueryContext group, Bytes query) {
    DatabasePayload call = decode(query);
    return inner.find(Databases.in(call.database(), group), call.inner());
  }

  @Override
  public Optional<RecordState> finding(Bytes reply) {
    return inner.finding(reply);
  }

  @Override
  public boolean isRefusal(Bytes command, Bytes result) {
    return inner.isRefusal(decode(command).inner(), result);
  }

  @Override
  public boolean isCrowded(Bytes result) {
    return inner.isCrowded(result);
  }

  @Override
  public Optional<Bytes> replaces(Bytes command, int level) {
    DatabasePayload call = decode(command);
    return inner.replaces(call.inner(), level).map(Databases.prefix(call.database())::concat);
  }

  @Override
  public Prefetch prefetch(Bytes command) {
    DatabasePayload call = decode(command);
    return inner.prefetch(call.inner()).in(scratch -> Databases.in(call.database(), scratch));
  }

  @Override
  public int kind(Bytes payload) {
    return inner.kind(formatAndTag(payload));
  }

  @Override
  public boolean adds(Bytes command) {
    return !DatabasePayload.isOne(command) || inner.adds(formatAndTag(command));
  }

  @Override
  public int commandLevel(Bytes command) {
    return Feature.HTTP_DATABASES.level();
  }

  @Override
  public int queryLevel(Bytes query) {
    return Feature.HTTP_DATABASES.level();
  }

  /** Spares the copy of a large value. */
  private static Bytes formatAndTag(Bytes payload) {
    return decode(payload.slice(0, Math.min(payload.length(), HEAD_BYTES))).inner();
  }

  private static DatabasePayload decode(Bytes logged) {
    try {
      return DatabasePayload.decode(logged);
    } catch (MalformedBytesException e) {
      throw new CorruptEntryException(e.getMessage(), e);
    }
  }
}
