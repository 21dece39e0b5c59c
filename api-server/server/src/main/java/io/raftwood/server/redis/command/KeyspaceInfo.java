package io.raftwood.server.redis.command;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.user.Role;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.raft.RequestOptions;
import io.raftwood.redis.RedisListing;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.server.client.LongReads;
import io.raftwood.server.client.port.SharedContext;
import io.raftwood.server.redis.resp.RespReply;
import io.raftwood.server.redis.session.LocalCommand;
import io.raftwood.server.redis.session.NodeView;
import io.raftwood.server.redis.session.Session;
import io.raftwood.server.redis.store.Dispatcher;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Gives {@code INFO} its section {@code keyspace}. All groups have to be asked for it, and clients
 * call {@code INFO} to see whether a node is alive: so the section is left out rather than awaited
 * for long. It is also left out for a user who may not read, and shows only the user's databases.
 */
public record KeyspaceInfo(
    Dispatcher dispatcher, SharedContext shared, NodeView node, Sections sections)
    implements LocalCommand.Body {

  private static final long WAIT_SECONDS = 2;
  private static final Set<String> WANTED_BY = Set.of("keyspace", "all", "default", "everything");

  /** Builds the reply from this node's own sections and {@code more}. */
  @FunctionalInterface
  public interface Sections {
    RespReply reply(Session session, List<Bytes> arguments, Map<String, String> more);
  }

  /** {@code info} without the keyspace section, for a transaction, which cannot wait. */
  static LocalCommand without(LocalCommand info) {
    Sections sections = ((KeyspaceInfo) info.body()).sections();
    return LocalCommand.of(
        "info", -1, (session, arguments) -> sections.reply(session, arguments, Map.of()));
  }

  @Override
  public CompletableFuture<RespReply> run(Session session, List<Bytes> arguments) {
    boolean wanted =
        arguments.size() == 1
            || arguments.stream().map(Arguments::lower).anyMatch(WANTED_BY::contains);
    if (!wanted || !session.user().may(Role.READ) || !node.ready().getAsBoolean()) {
      return CompletableFuture.completedFuture(sections.reply(session, arguments, Map.of()));
    }
    DatabaseSet shown = session.user().databases();
    LongReads threads = shared.longReads();
    RequestOptions options = shared.options(threads.executor(), Optional.empty());
    return threads
        .queue(
            options.deadline(),
            () -> dispatcher.list(new RedisListing.Sizes(), options, bytes -> {}))
        .thenApply(
            done -> Map.of("Keyspace", lines(((RedisReply.Array) done.value()).replies(), shown)))
        .orTimeout(WAIT_SECONDS, TimeUnit.SECONDS)
        .exceptionally(failure -> Map.of())
        .thenApplyAsync(more -> sections.reply(session, arguments, more), session.executor());
  }

  private static String lines(List<RedisReply> sizes, DatabaseSet shown) {
    StringBuilder lines = new StringBuilder();
    for (int i = 0; i < sizes.size(); i += 2) {
      long keys = ((RedisReply.Number) sizes.get(i)).number();
      long expiring = ((RedisReply.Number) sizes.get(i + 1)).number();
      if (keys > 0 && shown.contains(i / 2)) {
        lines.append("db").append(i / 2).append(":keys=").append(keys).append(",expires=");
        lines.append(expiring).append("\r\n");
      }
    }
    return lines.toString();
  }
}
