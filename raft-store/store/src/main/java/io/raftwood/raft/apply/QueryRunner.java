package io.raftwood.raft.apply;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.change.ChangeSink;
import io.raftwood.change.PendingChanges;
import io.raftwood.level.FeatureLevel;
import io.raftwood.memory.MemoryMeter;
import io.raftwood.raft.CorruptEntryException;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.raft.entry.BundleCodec;
import io.raftwood.raft.entry.IfCached;
import io.raftwood.raft.entry.StampQuery;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.EntryBudget;
import io.raftwood.raft.machine.Machine;
import io.raftwood.raft.machine.QueryClock;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.raft.transaction.Transaction;
import io.raftwood.raft.transaction.TransactionCodec;
import io.raftwood.storage.CacheMissException;
import io.raftwood.storage.OverlayBatch;
import io.raftwood.storage.StorageSnapshot;
import io.raftwood.storage.StorageView;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Dispatches queries to the state machine of their family. Thread-safe; runs on the calling thread,
 * with the replicated time of the state it reads.
 */
public final class QueryRunner {
  private final MachineTable machines;
  private final ToLongFunction<Bytes> stamps;

  /**
   * Queries for these machines.
   *
   * @throws IllegalArgumentException when two machines have the same family, or one has family 0
   */
  public QueryRunner(List<Machine> machines) {
    this(machines, key -> Long.MAX_VALUE);
  }

  QueryRunner(List<Machine> machines, ToLongFunction<Bytes> stamps) {
    this.stamps = stamps;
    this.machines = new MachineTable(machines);
  }

  /**
   * Evaluates {@code query} on {@code view}, which must not change.
   *
   * @param position of {@code view}
   * @param level the group's {@link FeatureLevel} there
   * @throws MalformedBytesException when the query has no machine or cannot be decoded: the
   *     sender's mistake, not a fault
   * @throws io.raftwood.storage.StorageException when the store fails; a fault
   */
  public Bytes query(StorageView view, Position position, int level, Query query) {
    return query(
        new QueryReads(
            view, position, level, OwnershipRow.read(view), () -> 0, QueryClock.APPLIED_ONLY),
        query);
  }

  /** The queries of a bundle are read one after another, each at a position of its own. */
  Bytes query(QueryReads reads, Query query) {
    return query.family() == Family.BUNDLE.id() ? bundle(reads, query) : single(reads, query);
  }

  private Bytes single(QueryReads reads, Query query) {
    if (query.family() != Family.IF_CACHED.id()) {
      return reads.read(context -> one(context, query));
    }
    Query inner = IfCached.unwrap(query);
    try {
      return reads.read(context -> one(context, inner));
    } catch (CacheMissException e) {
      return IfCached.MISSED;
    }
  }

  /** Evaluates queries in order up to the reply size limit; the sender sees how many were run. */
  private Bytes bundle(QueryReads reads, Query query) {
    List<Bytes> replies = new ArrayList<>();
    long bytes = 0;
    for (Query part : BundleCodec.queries(query.payload())) {
      if (bytes >= BundleCodec.REPLIES_BYTES_MAX) {
        break;
      }
      long memory = MemoryMeter.mark();
      Bytes reply = single(reads, part);
      MemoryMeter.reset(memory);
      MemoryMeter.useValue(reply.length());
      replies.add(reply);
      bytes += reply.length();
    }
    return BundleCodec.results(replies);
  }

  private Bytes one(QueryContext context, Query query) {
    if (query.family() == Family.TRANSACTION.id()) {
      return transaction(context, query.payload());
    }
    if (query.family() == Family.STAMP.id()) {
      return StampQuery.evaluate(query.payload(), Position.read(context.view()).revision(), stamps);
    }
    Machine machine =
        machines
            .find(query.family())
            .orElseThrow(() ->
                new MalformedBytesException("query family " + query.family() + " is unknown"));
    return machine.query(context, query.payload());
  }

  /** Evaluates a read-only transaction on one snapshot. */
  private Bytes transaction(QueryContext context, Bytes payload) {
    try (StorageSnapshot moment = context.view().moment()) {
      Transaction transaction = TransactionCodec.decode(payload);
      if (transaction.size() != Transaction.Size.LARGE || transaction.writes()) {
        throw new MalformedBytesException("this transaction is no query");
      }
      ApplyContext still =
          new ApplyContext(
              new OverlayBatch(moment),
              0,
              context.clock().appliedMillis(),
              context.level(),
              ChangeSink.NONE,
              new EntryBudget(),
              context.ownership());
      TransactionRun run = new TransactionRun(machines, still, PendingChanges.unwanted());
      run.readsBy(context.clock());
      return TransactionCodec.encode(run.run(transaction, Integer.MAX_VALUE));
    } catch (CorruptEntryException e) {
      // In a log entry this would be a fault; in a query it is the sender's mistake.
      throw new MalformedBytesException("transaction: " + e.getMessage());
    }
  }
}
