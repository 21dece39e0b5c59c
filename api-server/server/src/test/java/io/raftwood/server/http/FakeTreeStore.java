package io.raftwood.server.http;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryTablet;
import io.raftwood.kv.DatabasePayload;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.machine.DatabaseMachine;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.Command;
import io.raftwood.raft.Query;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.storage.StorageBatch;
import io.raftwood.tree.TreeCommandCodec;
import io.raftwood.tree.TreeMachine;
import io.raftwood.tree.TreeQueryCodec;
import io.raftwood.tree.TreeResultCodec;
import io.raftwood.tree.TreeStore;
import io.raftwood.tree.model.TreeCommand;
import io.raftwood.tree.model.TreeQuery;
import io.raftwood.tree.model.TreeResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The real machine on a tablet in memory, without Raft; can be told to fail. Thread-safe. */
final class FakeTreeStore {
  private static final TreeMachine MACHINE = new TreeMachine();

  private static final DatabaseMachine OF_DATABASES = new DatabaseMachine(MACHINE);

  private final InMemoryTablet tablet = new InMemoryTablet("data-0");
  private final List<TreeCommand> commands = new ArrayList<>();
  private Optional<RuntimeException> failure = Optional.empty();
  private int successes;
  private RequestOptions lastOptions;

  /** Each database counts by itself, so that a test's numbers are the same in all. */
  private final long[] revisions = new long[KvLimits.DATABASES];

  /** From now on every request fails with {@code exception}. */
  synchronized void failWith(RuntimeException exception) {
    failAfter(0, exception);
  }

  /** After so many further requests every request fails with {@code exception}. */
  synchronized void failAfter(int requests, RuntimeException exception) {
    successes = requests;
    failure = Optional.of(exception);
  }

  /** Ends the failures. */
  synchronized void recover() {
    failure = Optional.empty();
  }

  /** Commands executed so far. */
  synchronized List<TreeCommand> commands() {
    return List.copyOf(commands);
  }

  /** The options of the last request. */
  synchronized RequestOptions lastOptions() {
    return lastOptions;
  }

  /** The trees of one database. */
  TreeStore in(int database) {
    return new InDatabase(database);
  }

  private final class InDatabase implements TreeStore {
    private final int database;

    InDatabase(int database) {
      this.database = database;
    }

    @Override
    public CompletableFuture<Replicated<TreeResult>> execute(
        TreeCommand command, RequestOptions options) {
      return complete(
          database,
          options,
          () -> {
            commands.add(command);
            return apply(database, command);
          });
    }

    @Override
    public CompletableFuture<Replicated<TreeResult>> query(
        TreeQuery query, RequestOptions options) {
      return complete(database, options, () -> response(database, query));
    }

    @Override
    public CompletableFuture<Replicated<TreeResult.Trees>> list(
        int slot, TreeQuery.ListTrees query, RequestOptions options) {
      return query(query, options)
          .thenApply(found ->
              new Replicated<>(
                  (TreeResult.Trees) found.value(), found.appliedIndex(), found.stale()));
    }
  }

  private synchronized CompletableFuture<Replicated<TreeResult>> complete(
      int database, RequestOptions options, Supplier<TreeResult> work) {
    lastOptions = options;
    if (failure.isPresent() && successes-- <= 0) {
      RuntimeException exception = failure.get();
      CompletableFuture<Replicated<TreeResult>> failed = new CompletableFuture<>();
      options.executor().execute(() -> failed.completeExceptionally(exception));
      return failed;
    }
    TreeResult result = work.get();
    long index = revisions[database];
    return CompletableFuture.supplyAsync(
        () -> new Replicated<>(result, index, false), options.executor());
  }

  private TreeResult apply(int database, TreeCommand command) {
    long revision = ++revisions[database];
    StorageBatch batch = tablet.newBatch();
    Command plain = Command.of(MACHINE.family(), TreeCommandCodec.encode(command));
    Bytes result =
        database == 0
            ? MACHINE.apply(new ApplyContext(batch, revision, 0), plain.payload())
            : OF_DATABASES.apply(
                new ApplyContext(batch, revision, 0, FeatureLevel.NEWEST),
                DatabasePayload.wrap(database, plain).payload());
    tablet.commit(batch);
    return TreeResultCodec.decode(result);
  }

  private TreeResult response(int database, TreeQuery query) {
    Query plain = new Query(MACHINE.family(), TreeQueryCodec.encode(query));
    return TreeResultCodec.decode(
        database == 0
            ? MACHINE.query(new QueryContext(tablet, 0), plain.payload())
            : OF_DATABASES.query(
                new QueryContext(tablet, 0, FeatureLevel.NEWEST),
                DatabasePayload.wrap(database, plain).payload()));
  }
}
