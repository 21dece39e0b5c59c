package io.raftwood.server.redis.store;

import io.raftwood.concurrent.Futures;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.LevelTooLowException;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.store.RedisStore;
import io.raftwood.server.client.Failure;
import io.raftwood.server.redis.session.Failures;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Sends the commands about scripts, so that the scripts of locks work where the groups cannot take
 * them: below the feature level of Lua, and in a transaction when there are several groups.
 */
record ScriptRequests(RedisStore store, NodeScripts scripts) {
  CompletableFuture<Replicated<RedisReply>> execute(RedisCommand command, RequestOptions options) {
    RedisCommand sent = scripts.withTexts(command);
    return (sent instanceof RedisTransaction transaction
            ? transaction(transaction, options)
            : single((GenericCommand) sent, options))
        .thenApply(done -> local(scripts.amend(sent, done.value())));
  }

  static boolean isOfScripts(RedisCommand command) {
    return command instanceof RedisTransaction transaction
        ? transaction.calls().stream().anyMatch(ScriptRequests::isOfScripts)
        : command.has(CommandFlag.SCRIPT) || command.has(CommandFlag.ALL_GROUPS);
  }

  private CompletableFuture<Replicated<RedisReply>> single(
      GenericCommand command, RequestOptions options) {
    CompletableFuture<Replicated<RedisReply>> reply = store.execute(command, options);
    // What fails in a bundle is sent again alone, in its order. The fallback has database 0 only.
    if (options.bundle().isPresent() || command.invocation().database() != 0) {
      return reply;
    }
    return belowLevel(
        reply,
        () ->
            new LockScriptFallback(store, scripts)
                .execute(command.invocation().arguments(), options)
                .map(done -> done.thenApply(ScriptRequests::local))
                .orElse(reply));
  }

  private CompletableFuture<Replicated<RedisReply>> transaction(
      RedisTransaction transaction, RequestOptions options) {
    CompletableFuture<Replicated<RedisReply>> reply = store.execute(transaction, options);
    if (transaction.calls().stream().noneMatch(ScriptRequests::prepares)) {
      return reply;
    }
    return belowLevel(reply, () -> inParts(transaction, options))
        .thenCompose(
            done ->
                !reply.isCompletedExceptionally()
                        && done.value() instanceof RedisReply.Error error
                        && error.code().equals("CROSSSLOT")
                    ? inParts(transaction, options)
                    : CompletableFuture.completedFuture(done));
  }

  /**
   * Sends the commands that prepare scripts first, one by one, and then the others as a
   * transaction. No data depends on the former, so they need not be undone if the latter fails.
   */
  private CompletableFuture<Replicated<RedisReply>> inParts(
      RedisTransaction transaction, RequestOptions options) {
    List<RedisReply> prepared = new ArrayList<>();
    List<RedisCommand> others = new ArrayList<>();
    CompletableFuture<Void> last = CompletableFuture.completedFuture(null);
    for (RedisCommand call : transaction.calls()) {
      if (prepares(call)) {
        last = last.thenCompose(ignored -> prepare(call, options)).thenAccept(prepared::add);
      } else {
        others.add(call);
      }
    }
    return last.thenCompose(
            ignored ->
                others.isEmpty() && transaction.watched().isEmpty()
                    ? CompletableFuture.completedFuture(local(new RedisReply.Array(List.of())))
                    : store.execute(new RedisTransaction(transaction.watched(), others), options))
        .thenApply(
            done ->
                done.value() instanceof RedisReply.Array all
                    ? merged(transaction, prepared.iterator(), all.replies().iterator())
                    : done);
  }

  /** A script that needs a higher level fails in its place, as one with a syntax error does. */
  private CompletableFuture<RedisReply> prepare(RedisCommand call, RequestOptions options) {
    return single((GenericCommand) call, options)
        .thenApply(Replicated::value)
        .exceptionallyCompose(
            failure ->
                isBelowLevel(failure)
                    ? CompletableFuture.completedFuture(
                        Failures.error(Failure.of(failure.getCause())))
                    : CompletableFuture.failedFuture(failure));
  }

  private static Replicated<RedisReply> merged(
      RedisTransaction transaction, Iterator<RedisReply> prepared, Iterator<RedisReply> others) {
    List<RedisReply> replies = new ArrayList<>();
    transaction.calls().forEach(call -> replies.add((prepares(call) ? prepared : others).next()));
    return local(new RedisReply.Array(replies));
  }

  private static boolean prepares(RedisCommand call) {
    return call.has(CommandFlag.PREPARES_SCRIPT);
  }

  /** {@code reply}, or {@code instead} if the feature level is too low for it. */
  private static CompletableFuture<Replicated<RedisReply>> belowLevel(
      CompletableFuture<Replicated<RedisReply>> reply,
      Supplier<CompletableFuture<Replicated<RedisReply>>> instead) {
    return reply.exceptionallyCompose(failure -> isBelowLevel(failure) ? instead.get() : reply);
  }

  private static boolean isBelowLevel(Throwable failure) {
    return Futures.cause(failure) instanceof LevelTooLowException;
  }

  private static Replicated<RedisReply> local(RedisReply reply) {
    return new Replicated<>(reply, -1, false);
  }
}
