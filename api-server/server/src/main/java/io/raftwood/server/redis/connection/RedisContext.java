package io.raftwood.server.redis.connection;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.store.RedisStore;
import io.raftwood.server.client.SlowRequest;
import io.raftwood.server.client.port.SharedContext;
import io.raftwood.server.redis.command.RedisMetrics;
import io.raftwood.server.redis.session.LocalCommand;
import io.raftwood.server.redis.session.ParsedRequest;
import io.raftwood.server.redis.session.Session;
import io.raftwood.server.redis.session.UnknownCommand;
import io.raftwood.server.redis.store.Dispatcher;
import io.raftwood.server.redis.store.RedisBackend;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * What all connections share. Thread-safe.
 *
 * @param shared with HTTP
 * @param backend for bundles, waits and counts; commands go through {@code dispatcher}
 * @param commands those about a connection or the node, by name
 */
public record RedisContext(
    SharedContext shared,
    Dispatcher dispatcher,
    RedisBackend backend,
    Map<String, LocalCommand> commands,
    RedisMetrics metrics,
    SubscriptionFence fence) {
  /** The context of a port that has other local commands. */
  public RedisContext with(Map<String, LocalCommand> others, SubscriptionFence otherFence) {
    return new RedisContext(shared, dispatcher, backend, others, metrics, otherFence);
  }

  /** Like {@link RedisStore#execute}, but an exception fails the future: a reply must follow. */
  CompletableFuture<Replicated<RedisReply>> execute(RedisCommand command, RequestOptions options) {
    return execute(dispatcher, command, options);
  }

  static CompletableFuture<Replicated<RedisReply>> execute(
      RedisStore store, RedisCommand command, RequestOptions options) {
    try {
      return store.execute(command, options);
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /** Records the reply to {@code call} in the metrics and the slow log. */
  public void replied(Session session, ParsedRequest call, String outcome, long now) {
    long nanos = now - call.begunNanos();
    metrics.replied(call.name(), outcome, nanos);
    if (shared.slow().isSlow(nanos)) {
      shared.slow().add(slow(session, call, outcome, nanos));
      metrics.slow().add(session, call, nanos);
    }
  }

  /** What each connection may have waiting now. */
  public ConnectionQuota share() {
    return new ConnectionQuota(metrics.connections());
  }

  private static SlowRequest slow(Session session, ParsedRequest call, String outcome, long nanos) {
    long millis = TimeUnit.NANOSECONDS.toMillis(nanos);
    return new SlowRequest(
        "redis-" + session.id(),
        Instant.now().minusNanos(nanos).truncatedTo(ChronoUnit.MILLIS),
        "redis-" + call.name(),
        target(call),
        session.client().getHostString(),
        ConnectionUsage.requester(session),
        outcome,
        millis,
        millis);
  }

  /** The command and its first argument, usually a key; passwords are not kept. */
  private static String target(ParsedRequest call) {
    List<Bytes> arguments = call.request().arguments();
    boolean keyed = call.data().isPresent() && arguments.size() > 1;
    return keyed ? call.name() + " " + UnknownCommand.shown(arguments.get(1)) : call.name();
  }
}
