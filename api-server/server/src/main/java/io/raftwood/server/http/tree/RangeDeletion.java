package io.raftwood.server.http.tree;

import io.raftwood.concurrent.Futures;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.OutcomeUnknownException;
import io.raftwood.raft.failure.ReplicationException;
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
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * One {@code dt/delrange} in flight. It repeats a short command, so that other clients' commands
 * come in between, until the range is empty or its time is over. Runs on I/O threads.
 *
 * @param options those of the next command
 * @param end no further command is sent after it
 * @param appliedAt takes a command's log index, for the audit log
 */
record RangeDeletion(
    TreeStore store,
    TreeCommand.DelRange command,
    Supplier<RequestOptions> options,
    Deadline end,
    LongConsumer appliedAt) {

  /** Executes {@code call} and responds. A line of a batch or transaction is one command. */
  static void serve(TreeRequests requests, ApiExchange call) {
    TreeForm form = TreeForm.ofWrite(call);
    form.refuseAllBut("tree_id", "prefix", "from", "to", "all");
    TreeCommand.DelRange command =
        new TreeCommand.DelRange(
            TreeRequests.tree(form), bounds(form), TreeLimits.DELETE_ENTRIES_MAX, call.isAtomic());
    boolean isLine = call.bundle().isPresent();
    Supplier<RequestOptions> options =
        isLine
            ? () -> TreeRequests.write(call, call.executor(), IdempotencyKey.of(call))
            : new CommandSeries(call, call.executor())::next;
    // The other half of the time is for the last command, whose outcome must not be left unknown.
    Duration time = Duration.ofNanos(isLine ? 0 : call.deadline().remainingNanos() / 2);
    LongConsumer appliedAt = requests.audit(call, command.tree());
    call.respondWhen(
        new RangeDeletion(requests.store(), command, options, Deadline.after(time), appliedAt)
            .next(0),
        reply -> reply);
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

  private CompletableFuture<Reply> next(int deleted) {
    return store
        .execute(command, options.get())
        .handle(
            (done, failure) -> failure == null ? after(done, deleted) : failed(failure, deleted))
        .thenCompose(reply -> reply);
  }

  private CompletableFuture<Reply> after(Replicated<TreeResult> done, int before) {
    if (done.value() instanceof TreeResult.RangeDeleted(int deleted, boolean more, long index)) {
      appliedAt.accept(index);
      return more && !end.passed() ? next(before + deleted) : ended(before + deleted, more);
    }
    // If the tree was dropped meanwhile, nothing is left of the range.
    return before > 0
        ? ended(before, false)
        : CompletableFuture.completedFuture(TreeRequests.reply(done));
  }

  /** Once entries are gone, a refusal must not claim that nothing was done. */
  private static CompletableFuture<Reply> failed(Throwable failure, int deleted) {
    Throwable cause = Futures.cause(failure);
    boolean refused =
        cause instanceof ReplicationException && !(cause instanceof OutcomeUnknownException);
    return refused && deleted > 0 ? ended(deleted, true) : CompletableFuture.failedFuture(failure);
  }

  private static CompletableFuture<Reply> ended(int deleted, boolean more) {
    return CompletableFuture.completedFuture(
        TreeRequests.reply(
            new Replicated<>(new TreeResult.RangeDeleted(deleted, more, 0), -1, false)));
  }
}
