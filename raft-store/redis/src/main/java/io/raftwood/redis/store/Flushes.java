package io.raftwood.redis.store;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvGroups;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.FlushReport;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.RetryKeys;
import io.raftwood.raft.failure.SlotsMovedException;
import io.raftwood.raft.transaction.TransactionResult;
import io.raftwood.redis.FlushCommand;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.codec.RedisReplyCodec;
import io.raftwood.slot.RoutingKey;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the plain flushes of a node's clients, and reports those of any kind. Thread-safe. */
final class Flushes {
  private static final Logger LOG = LoggerFactory.getLogger(Flushes.class);
  private static final Duration WARNING_PAUSE = Duration.ofMinutes(1);

  private final GroupClient client;
  private final KvGroups groups;
  private final IntPredicate mayFlush;
  private final RetryKeys retryKeys = new RetryKeys();
  private volatile Deadline nextWarning = Deadline.after(Duration.ZERO);

  Flushes(GroupClient client, KvGroups groups, IntPredicate mayFlush) {
    this.client = client;
    this.groups = groups;
    this.mayFlush = mayFlush;
  }

  CompletableFuture<Replicated<RedisReply>> run(List<Integer> databases, RequestOptions options) {
    return FlushCommand.allowed(databases, mayFlush)
        .map(command ->
            new ClusterFlush(client, groups, command)
                .run(options)
                .thenApply(outcome -> completed(command, outcome, options)))
        .orElseGet(() -> ReplicatedRedisStore.replied(RedisErrors.flushRefusal(databases.get(0))));
  }

  /** See {@link GroupStore#flushWhole}. */
  CompletableFuture<Replicated<RedisReply>> runWhole(int database, RequestOptions options) {
    if (!mayFlush.test(database)) {
      return ReplicatedRedisStore.replied(RedisErrors.flushRefusal(database));
    }
    FlushCommand command = FlushCommand.ofWhole(database);
    return new ClusterFlush(new KeyedWrites(client, retryKeys), groups, command)
        .run(options)
        .thenApply(outcome -> completed(command, outcome, options));
  }

  /** Reports the flushes of a script or transaction that was sent to the group of {@code key}. */
  void reportWithin(TransactionResult result, RoutingKey key, RequestOptions options) {
    if (result instanceof TransactionResult.Done done && done.unmet() == 0) {
      for (Bytes step : done.results()) {
        RedisReplyCodec.report(step)
            .ifPresent(report -> options.flushes().accept(groupOf(key), report));
      }
    }
  }

  /** Empty if the group has split since, which also ends its history. */
  private String groupOf(RoutingKey key) {
    try {
      return groups.groupOf(key).map(KvGroups.Group::name).orElse("");
    } catch (SlotsMovedException e) {
      return "";
    }
  }

  private Replicated<RedisReply> completed(
      FlushCommand command, ClusterFlush.Outcome outcome, RequestOptions options) {
    int databases = command.databases().bits();
    outcome
        .indexes()
        .forEach((group, index) ->
            options.flushes().accept(group, new FlushReport(databases, 0, index)));
    // Cache libraries swallow the error, and go on serving what they meant to clear.
    if (outcome.reply().equals(RedisErrors.flushRefusal(0)) && nextWarning.passed()) {
      nextWarning = Deadline.after(WARNING_PAUSE);
      LOG.warn(
          "FLUSHDB of database 0 was refused, since it may hold keys of HTTP clients: give the"
              + " application another database, or set redis.allow-flush to true");
    }
    return new Replicated<>(outcome.reply(), -1, false);
  }
}
