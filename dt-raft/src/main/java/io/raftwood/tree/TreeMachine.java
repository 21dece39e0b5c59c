package io.raftwood.tree;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import io.raftwood.raft.CorruptEntryException;
import io.raftwood.raft.Family;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.Prefetch;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.raft.machine.RowSweep;
import io.raftwood.raft.machine.TransactionalMachine;
import io.raftwood.raft.transaction.RecordState;
import io.raftwood.storage.Keyspace;
import io.raftwood.tree.model.TreeCommand;
import io.raftwood.tree.model.TreeQuery;
import io.raftwood.tree.model.TreeResult;
import io.raftwood.tree.structure.InnerRowCache;
import io.raftwood.tree.structure.TreeCatalog;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The state machine of trees. All state is in the tablet; the rest is only a read cache. Every
 * query sees one consistent state.
 */
public final class TreeMachine implements TransactionalMachine {

  /** Deletes the rows of foreign trees after a split. */
  public static final RowSweep TRIM =
      new RowSweep(
          Keyspace.TREE.range(),
          (context, key, value) -> {
            if (TreeCatalog.isOutside(context.ownership(), key, value)) {
              context.batch().delete(key);
            }
            return Optional.empty();
          });

  private final TreeObserver observer;

  /** By database, since each numbers its own trees. */
  private final List<InnerRowCache> known;

  public TreeMachine() {
    this(TreeObserver.NONE, InnerRowCache::new);
  }

  /** The state machine of one of a node's replicas. */
  public TreeMachine(TreeObserver observer) {
    this(observer, InnerRowCache::ofReplica);
  }

  private TreeMachine(TreeObserver observer, Supplier<InnerRowCache> caches) {
    this.known = Stream.generate(caches).limit(KvLimits.DATABASES).toList();
    this.observer = observer;
  }

  @Override
  public int family() {
    return Family.TREE.id();
  }

  @Override
  public Bytes apply(ApplyContext context, Bytes command) {
    TreeChanges changes = new TreeChanges(context, observer);
    TreeCommand decoded = TreeCommandCodec.decode(command);
    TreeResult result = decoded.dispatch(changes);
    observer.applied(decoded, result);
    return TreeResultCodec.encode(result);
  }

  @Override
  public Prefetch prefetch(Bytes command) {
    TreeCommand decoded = TreeCommandCodec.decode(command);
    if (decoded instanceof TreeCommand.Load load) {
      return Prefetch.firstThenEach(
          load.entries(),
          (scratch, entry) ->
              new TreeChanges(scratch, TreeObserver.NONE)
                  .load(new TreeCommand.Load(load.tree(), List.of(entry), Optional.empty())));
    }
    return Prefetch.of(scratch -> decoded.dispatch(new TreeChanges(scratch, TreeObserver.NONE)));
  }

  @Override
  public boolean adds(Bytes command) {
    return !TreeCommandCodec.removes(command);
  }

  @Override
  public int commandLevel(Bytes command) {
    return TreeCommandCodec.level(command);
  }

  @Override
  public int queryLevel(Bytes query) {
    return TreeQueryCodec.level(query);
  }

  @Override
  public boolean isCrowded(Bytes result) {
    return result.equals(TreeResultCodec.CROWDED);
  }

  @Override
  public Bytes query(QueryContext context, Bytes query) {
    return reply(context, known.get(context.database()), TreeQueryCodec.decode(query));
  }

  private static Bytes reply(QueryContext context, InnerRowCache known, TreeQuery query) {
    return TreeResultCodec.encode(
        query.dispatch(new TreeQueries(context.view(), context.ownership(), known)));
  }

  /** Bypasses the shared cache: a rolled-back tree's number and structure are reused. */
  @Override
  public Bytes queryWithin(QueryContext context, Bytes query) {
    return reply(context, new InnerRowCache(), TreeQueryCodec.decode(query));
  }

  @Override
  public Optional<RecordState> finding(Bytes reply) {
    TreeResult result = TreeResultCodec.decode(reply);
    if (result instanceof TreeResult.Found found) {
      return Optional.of(new RecordState(found.version(), found.value()));
    }
    if (result instanceof TreeResult.Absent || result instanceof TreeResult.NoSuchTree) {
      return Optional.empty();
    }
    throw new CorruptEntryException("a condition on more than one entry: " + result);
  }

  @Override
  public boolean isRefusal(Bytes command, Bytes result) {
    TreeResult said = TreeResultCodec.decode(result);
    return said instanceof TreeResult.CompareFailed
        || said instanceof TreeResult.NoSuchTree
        || said instanceof TreeResult.NoSuchNode
        || said instanceof TreeResult.RangeTooLong
        || said instanceof TreeResult.Crowded;
  }
}
