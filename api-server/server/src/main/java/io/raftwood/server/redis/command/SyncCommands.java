package io.raftwood.server.redis.command;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.user.Role;
import io.raftwood.concurrent.Daemons;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.ReplicationException;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.server.client.AuditLog;
import io.raftwood.server.redis.resp.RespReply;
import io.raftwood.server.redis.session.LocalCommand;
import io.raftwood.server.redis.session.Refusals;
import io.raftwood.server.redis.session.ReplyMode;
import io.raftwood.server.redis.session.Session;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * As much of Redis' replication as {@code redis-cli --rdb} needs: one RDB file, after which the
 * connection ends. A node writes one file at a time, on a thread of its own.
 */
public final class SyncCommands {
  private static final Logger LOG = LoggerFactory.getLogger(SyncCommands.class);
  private static final Set<String> IGNORED_OPTIONS =
      Set.of("capa", "rdb-only", "listening-port", "ip-address", "version");

  private final Predicate<Session> isConnected;
  private final AuditLog audit;
  private final AtomicBoolean running = new AtomicBoolean();
  private volatile Source source =
      reply -> {
        throw new GroupUnavailableException("the node is starting");
      };

  /** Writes the file. May block. */
  @FunctionalInterface
  public interface Source {
    void writeTo(SyncReply reply);
  }

  /** A {@link Source} refuses to send a file that lacks keys. */
  public static final class IncompleteFileException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public IncompleteFileException(String message) {
      super(message);
    }
  }

  public SyncCommands(Predicate<Session> isConnected, AuditLog audit) {
    this.audit = audit;

    this.isConnected = isConnected;
  }

  public void serve(Source files) {
    source = files;
  }

  public List<LocalCommand> all() {
    return List.of(
        new LocalCommand(
            LocalCommand.form("sync", 1), false, LocalCommand.Within.REFUSED, this::sync),
        LocalCommand.admin("psync", -3, SyncCommands::refuseReplica),
        LocalCommand.admin("replconf", -1, SyncCommands::configure));
  }

  /** After any other error a replica would send {@code SYNC}, and again after each file. */
  private static RespReply refuseReplica(Session session, List<Bytes> arguments) {
    throw LocalCommand.refused(
        "NOMASTERLINK", "Redis cannot be a replica of Raftwood: use redis-cli --rdb");
  }

  private static RespReply configure(Session session, List<Bytes> arguments) {
    if (arguments.size() % 2 == 0) {
      throw LocalCommand.refused("syntax error");
    }
    for (int at = 1; at < arguments.size(); at += 2) {
      if (!IGNORED_OPTIONS.contains(Arguments.lower(arguments.get(at)))) {
        throw LocalCommand.refused(
            "Unrecognized REPLCONF option: " + Arguments.shown(arguments.get(at)));
      }
    }
    return out -> out.reply(RedisReply.OK);
  }

  private CompletableFuture<RespReply> sync(Session session, List<Bytes> arguments) {
    if (!session.user().may(Role.ADMIN)) {
      throw Refusals.forbidden(session.user(), "sync");
    }
    if (session.listens()
        || session.subscriptions().monitors()
        || session.tracking().options().isPresent()) {
      throw LocalCommand.refused("SYNC needs a connection that receives no messages");
    }
    if (!running.compareAndSet(false, true)) {
      throw LocalCommand.refused("TRYAGAIN", "this node is already sending an RDB file");
    }
    // The file is sent in any mode, and the connection ends with it.
    session.replyIn(ReplyMode.ON);
    SyncReply reply =
        new SyncReply(
            session, () -> isConnected.test(session), AuditedCommand.sync(audit, session));
    CompletableFuture<RespReply> first = reply.nextPart();
    Daemons.start("redis-sync", () -> write(reply));
    return first;
  }

  private void write(SyncReply reply) {
    Optional<String> failure = Optional.of("see the node's log");
    try {
      source.writeTo(reply);
      failure = Optional.empty();
    } catch (ReplicationException
        | UncheckedIOException
        | CancellationException
        | IncompleteFileException e) {
      LOG.warn("SYNC has failed: {}", e.getMessage());
      failure = Optional.of(e.getMessage());
    } finally {
      // Before the last part: a client that has its file may ask again at once.
      running.set(false);
      reply.end(failure);
    }
  }
}
