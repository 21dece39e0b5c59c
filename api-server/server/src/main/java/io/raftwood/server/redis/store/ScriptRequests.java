package io.raftwood.server.redis.store;

import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.store.RedisStore;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Sends the commands about scripts, so that the scripts of locks work where the groups cannot take
 * them: for a user who may not write, and in a transaction when there are several groups.
 */
record ScriptRequests(RedisStore store, NodeScripts scripts) {
  CompletableFuture<Replicated<RedisReply>> execute(RedisCommand command, RequestOptions options) {
    RedisCommand sent = scripts.withTexts(command);
    return (sent instanceof RedisTransaction transaction
            ? transaction(transaction, options)
            : store.execute(sent, options))
        .thenApply(done -> local(scripts.amend(sent, done.value())));
  }

  static boolean isOfScripts(RedisCommand command) {
    return command instanceof RedisTransaction transaction
        ? transaction.calls().stream().anyMatch(ScriptRequests::isOfScripts)
        : command.has(CommandFlag.SCRIPT) || command.has(CommandFlag.ALL_GROUPS);
  }

  private CompletableFuture<Replicated<RedisReply>> transaction(
      RedisTransaction transaction, RequestOptions options) {
    CompletableFuture<Replicated<RedisReply>> reply = store.execute(transaction, options);
    if (transaction.calls().stream().noneMatch(ScriptRequests::prepares)) {
      return reply;
    }
    return reply.thenCompose(done ->
        done.value() instanceof RedisReply.Error error && error.code().equals("CROSSSLOT")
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
        last =
            last.thenCompose(ignored -> store.execute(call, options))
                .thenAccept(done -> prepared.add(done.value()));
      } else {
        others.add(call);
      }
    }
    return last.thenCompose(ignored ->
            others.isEmpty() && transaction.watched().isEmpty()
                ? CompletableFuture.completedFuture(local(new RedisReply.Array(List.of())))
                : store.execute(new RedisTransaction(transaction.watched(), others), options))
        .thenApply(done ->
            done.value() instanceof RedisReply.Array all
                ? merged(transaction, prepared.iterator(), all.replies().iterator())
                : done);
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

  private static Replicated<RedisReply> local(RedisReply reply) {
    return new Replicated<>(reply, -1, false);
  }
}
