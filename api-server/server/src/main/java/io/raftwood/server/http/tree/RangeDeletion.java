package io.raftwood.server.http.tree;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.scan.DeletionSteps;
import io.raftwood.kv.scan.StepLoop;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.IdempotencyKey;
import io.raftwood.server.http.call.Reply;
import io.raftwood.tree.TreeStore;
import io.raftwood.tree.model.TreeBounds;
import io.raftwood.tree.model.TreeCommand;
import io.raftwood.tree.model.TreeLimits;
import io.raftwood.tree.model.TreeResult;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;

/**
 * One {@code dt/delrange} in flight. It repeats a short command, so that other clients' commands
 * come in between, by the rules of {@link DeletionSteps}. Confined to one thread at a time.
 */
final class RangeDeletion {
  private final TreeStore store;
  private final TreeCommand.DelRange command;
  private final LongConsumer appliedAt;
  private int steps;
  private int deleted;
  private boolean more;
  private Replicated<TreeResult> last;

  private RangeDeletion(TreeStore store, TreeCommand.DelRange command, LongConsumer appliedAt) {
    this.store = store;
    this.command = command;
    this.appliedAt = appliedAt;
  }

  /** Executes {@code call} and responds. A line of a batch or transaction is one command. */
  static void serve(TreeRequests requests, ApiExchange call) {
    TreeForm form = TreeForm.ofWrite(call);
    form.refuseAllBut("tree_id", "prefix", "from", "to", "all");
    TreeCommand.DelRange command =
        new TreeCommand.DelRange(
            TreeRequests.tree(form), bounds(form), TreeLimits.DELETE_ENTRIES_MAX, call.isAtomic());
    RequestOptions options = TreeRequests.write(call, call.executor(), IdempotencyKey.of(call));
    LongConsumer appliedAt =
        requests.audit(call, command.tree(), form.flag("all") ? " range=all" : " range=part");
    RangeDeletion deletion = new RangeDeletion(requests.store(), command, appliedAt);
    CompletableFuture<?> done =
        call.bundle().isPresent() ? deletion.step(options) : deletion.repeat(options);
    call.respondWhen(done, _ -> deletion.reply());
  }

  /** An empty bound is refused: it is more likely an unset variable than meant to be open. */
  private static TreeBounds bounds(TreeForm form) {
    boolean bounded = false;
    for (String name : List.of("prefix", "from", "to")) {
      if (form.find(name, TreeLimits.KEY_BYTES_MAX).isPresent()) {
        form.requireSome(name, TreeLimits.KEY_BYTES_MAX);
        bounded = true;
      }
    }
    if (form.flag("all") == bounded) {
      throw bounded
          ? new RequestRefusedException(Outcome.MALFORMED_PARAMETER, "all")
          : new RequestRefusedException(Outcome.MISSING_PARAMETER, "prefix, from, to or all");
    }
    return TreeRequests.bounds(form, false);
  }

  private CompletableFuture<Void> repeat(RequestOptions options) {
    DeletionSteps rules = new DeletionSteps(options.deadline());
    CompletableFuture<Void> run =
        StepLoop.run(() ->
            step(DeletionSteps.keyed(options, Bytes.utf8(Integer.toString(steps++))))
                .thenApply(replayed -> more && rules.hasTime(replayed)));
    return DeletionSteps.keepingProgress(run, () -> deleted);
  }

  /** Returns whether the result is the stored one of an earlier attempt. */
  private CompletableFuture<Boolean> step(RequestOptions options) {
    return store
        .execute(command, options)
        .thenApply(done -> {
          last = done;
          if (!(done.value() instanceof TreeResult.RangeDeleted step)) {
            more = false;
            return false;
          }
          appliedAt.accept(step.index());
          deleted += step.deleted();
          more = step.more();
          return step.index() < done.appliedIndex();
        });
  }

  /** If the tree was dropped after a step, nothing is left of the range. */
  private Reply reply() {
    return TreeRequests.reply(
        deleted == 0
            ? last
            : new Replicated<>(new TreeResult.RangeDeleted(deleted, more, 0), -1, false));
  }
}
