package io.raftwood.kv.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvCommandCodec;
import io.raftwood.kv.KvQueryCodec;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.KvResultCodec;
import io.raftwood.kv.object.FoundObject;
import io.raftwood.kv.redis.ExpiryCounts;
import io.raftwood.kv.row.RecordLocation;
import io.raftwood.kv.row.RecordMove;
import io.raftwood.kv.row.RowKeys;
import io.raftwood.kv.row.SharedMark;
import io.raftwood.level.Feature;
import io.raftwood.raft.CorruptEntryException;
import io.raftwood.raft.Family;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.Prefetch;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.raft.machine.TransactionalMachine;
import io.raftwood.raft.transaction.RecordState;
import io.raftwood.storage.StorageSnapshot;
import java.util.Optional;

/**
 * The state machine of records. Stateless: all state is in the tablet.
 *
 * <p>An expired record counts as absent everywhere, whether it is purged yet or not, but for the
 * statistics and positions of listings, and for its table's kind. Every record with an expiry has
 * exactly one row in the expiry index, and no other rows are there.
 */
public final class KvMachine implements TransactionalMachine {
  private final ExpiryCounts expired;

  public KvMachine() {
    this(new ExpiryCounts());
  }

  /** A machine that counts in {@code expired} what it purges. */
  public KvMachine(ExpiryCounts expired) {
    this.expired = expired;
  }

  @Override
  public int family() {
    return Family.KV.id();
  }

  @Override
  public Bytes apply(ApplyContext context, Bytes command) {
    KvResult result =
        KvCommandCodec.decode(command)
            .dispatch(new RecordWriter(context, database -> expired.keys(database).increment()));
    expired.fields().add(context.budget().drainExpiredFields());
    return KvResultCodec.encode(result);
  }

  @Override
  public void raised(ApplyContext context, int before) {
    SharedMark.raised(context, before);
    if (RecordLocation.isByName(context.level()) && !RecordLocation.isByName(before)) {
      RecordMove.begin(context.batch());
    }
  }

  @Override
  public Optional<Bytes> replaces(Bytes command, int level) {
    return KvCommandCodec.written(command)
        .map(RecordLocation.isByName(level) ? RowKeys::named : RowKeys::record);
  }

  /** A purge announces its own prefetches, once it knows where it begins. */
  @Override
  public Prefetch prefetch(Bytes command) {
    KvCommand decoded = KvCommandCodec.decode(command);
    return decoded instanceof KvCommand.PurgeExpired
        ? Prefetch.NONE
        : Prefetch.of(scratch -> decoded.dispatch(new RecordWriter(scratch, database -> {})));
  }

  @Override
  public boolean adds(Bytes command) {
    return !KvCommandCodec.removes(command);
  }

  @Override
  public boolean isCrowded(Bytes result) {
    return result.equals(KvResultCodec.CROWDED);
  }

  @Override
  public int commandLevel(Bytes command) {
    return KvCommandCodec.level(command);
  }

  @Override
  public int queryLevel(Bytes query) {
    return KvQueryCodec.level(query);
  }

  @Override
  public Bytes query(QueryContext context, Bytes query) {
    return KvResultCodec.encode(KvQueryCodec.decode(query).dispatch(new RecordReader(context)));
  }

  /** Transactions saw objects at earlier levels than other queries did. */
  @Override
  public Bytes queryWithin(QueryContext context, Bytes query) {
    if (isOfObject(context, query)) {
      return KvResultCodec.encode(new KvResult.WrongKind());
    }
    if (KvQueryCodec.isOfOneRecord(query) || isOneWalk(context, query)) {
      return query(context, query);
    }
    // The charge depends on this view, since it hides the transaction's batch from the readers.
    try (StorageSnapshot moment = context.view().moment()) {
      return query(context.with(moment), query);
    }
  }

  private static boolean isOneWalk(QueryContext context, Bytes query) {
    return KvQueryCodec.isRange(query)
        && RecordLocation.isByName(context.level())
        && !RecordMove.isInProgress(context.view());
  }

  @Override
  public Optional<RecordState> find(QueryContext context, Bytes query) {
    return isOfObject(context, query)
        ? Optional.of(RecordState.OTHER_TYPE)
        : finding(query(context, query));
  }

  /** Whether {@code query} asks for a key whose name an object has. */
  private static boolean isOfObject(QueryContext context, Bytes query) {
    return Feature.OBJECT_GUARDS.isEnabledAt(context.level())
        && KvQueryCodec.keyOf(query).flatMap(key -> FoundObject.find(context, key)).isPresent();
  }

  @Override
  public Optional<RecordState> finding(Bytes reply) {
    KvResult read = KvResultCodec.decode(reply);
    KvResult result = read instanceof KvResult.Expiring expiring ? expiring.record() : read;
    if (result instanceof KvResult.Found found) {
      return Optional.of(new RecordState(found.version(), found.modRevision(), found.value()));
    }
    if (result instanceof KvResult.Exists exists) {
      return Optional.of(new RecordState(exists.version(), exists.modRevision(), Bytes.EMPTY));
    }
    if (result instanceof KvResult.Absent || result instanceof KvResult.WrongKind) {
      return Optional.empty();
    }
    throw new CorruptEntryException("a condition on more than one record: " + result);
  }

  /** A delete of an absent record is a refusal only if it expected a version. */
  @Override
  public boolean isRefusal(Bytes command, Bytes result) {
    KvResult said = KvResultCodec.decode(result);
    if (said instanceof KvResult.Absent) {
      return !(KvCommandCodec.decode(command) instanceof KvCommand.Delete delete)
          || delete.expectedVersion() != 0;
    }
    return said instanceof KvResult.VersionMismatch
        || said instanceof KvResult.WrongKind
        || said instanceof KvResult.AboveLimit
        || said instanceof KvResult.Spread
        || said instanceof KvResult.PageTooLarge
        || said instanceof KvResult.NotANumber
        || said instanceof KvResult.OutOfRange;
  }
}
