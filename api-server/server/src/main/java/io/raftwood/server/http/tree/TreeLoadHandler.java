package io.raftwood.server.http.tree;

import io.raftwood.bytes.Bytes;
import io.raftwood.concurrent.Futures;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.failure.OutcomeUnknownException;
import io.raftwood.raft.failure.ReplicationException;
import io.raftwood.server.client.LongReads;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import io.raftwood.top.Subject;
import io.raftwood.tree.model.TreeCommand;
import io.raftwood.tree.model.TreeEntry;
import io.raftwood.tree.model.TreeId;
import io.raftwood.tree.model.TreeResult;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * {@code dt/load}: many inserts in few log entries. The body's lines are all validated before the
 * first is applied; then one command follows the other. Runs on {@link LongReads}.
 */
public final class TreeLoadHandler {
  private final TreeRequests requests;

  public TreeLoadHandler(TreeRequests requests) {
    this.requests = requests;
  }

  public List<Route> routes() {
    return List.of(requests.route("load", OutcomeGroup.TREE, this::load));
  }

  private void load(ApiExchange call) {
    TreeId tree = TreeRequests.tree(TreeForm.ofLoad(call));
    call.uses(Subject.Kind.TREE, tree.name());
    if (call.body().isEmpty()) {
      throw new RequestRefusedException(Outcome.MISSING_PARAMETER, "body");
    }
    CommandSeries series = new CommandSeries(call, requests.longReads().executor());
    Bytes body = call.body();
    call.respondFrom(
        requests.longReads(),
        () -> {
          LoadLines.check(body);
          return new Load(tree, new LoadLines(body), series).next(0, 0);
        });
  }

  /** One load in flight; its commands run one after another. */
  private final class Load {
    private final TreeId tree;
    private final LoadLines lines;
    private final CommandSeries series;

    Load(TreeId tree, LoadLines lines, CommandSeries series) {
      this.tree = tree;
      this.lines = lines;
      this.series = series;
    }

    /** Executes the next command; the arguments are the counts so far. */
    CompletableFuture<Reply> next(int inserted, int existing) {
      List<TreeEntry> entries = lines.nextCommand();
      if (entries.isEmpty()) {
        TreeResult all = new TreeResult.Loaded(inserted, existing);
        return CompletableFuture.completedFuture(
            TreeRequests.reply(new Replicated<>(all, -1, false)));
      }
      TreeCommand command = new TreeCommand.Load(tree, entries, requests.settings().creation());
      return requests
          .store()
          .execute(command, series.next())
          .exceptionallyCompose(failure -> failed(failure, inserted + existing))
          .thenCompose(done -> after(done, inserted, existing));
    }

    private CompletableFuture<Reply> after(
        Replicated<TreeResult> done, int inserted, int existing) {
      if (done.value() instanceof TreeResult.Loaded) {
        TreeResult.Loaded loaded = (TreeResult.Loaded) done.value();
        return next(inserted + loaded.inserted(), existing + loaded.existing());
      }
      return CompletableFuture.completedFuture(TreeRequests.reply(done));
    }

    /** Once lines were applied, the failure must not claim that nothing was done. */
    private CompletableFuture<Replicated<TreeResult>> failed(Throwable failure, int applied) {
      Throwable cause = Futures.cause(failure);
      boolean mixed = applied > 0 && cause instanceof ReplicationException;
      return CompletableFuture.failedFuture(
          mixed ? new OutcomeUnknownException("lines 1 to " + applied + " were loaded") : failure);
    }
  }
}
