package io.raftwood.server.redis.command;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.RedisNumbers;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.server.redis.resp.RespReply;
import io.raftwood.server.redis.session.LocalCommand;
import io.raftwood.server.redis.session.NodeView;
import io.raftwood.server.redis.session.Session;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/**
 * {@code WAIT}, or {@code WAITAOF} if the copies must be {@code synced}. An acknowledged write is
 * on the disks of a majority of up to three voters: on one replica besides the leader, unless the
 * node is alone. Only a client that asks for more has something to wait for.
 */
public record WaitCommand(NodeView node, boolean synced, Replicas replicas)
    implements LocalCommand.Body {
  /** Finds out how many replicas have all acknowledged writes. */
  @FunctionalInterface
  public interface Replicas {
    /** For a port that lists no replicas, and for transactions, which cannot wait. */
    Replicas UNASKED = (session, wanted, synced, timeout) -> CompletableFuture.completedFuture(0);

    /** Never fails; 0 if it cannot tell. A timeout of 0 is none. */
    CompletableFuture<Integer> confirm(
        Session session, long wanted, boolean synced, long timeoutMillis);
  }

  /** Both commands. */
  public static List<LocalCommand> all(NodeView node, Replicas replicas) {
    return List.of(
        new LocalCommand(
            LocalCommand.form("wait", 3), false, new WaitCommand(node, false, replicas)),
        new LocalCommand(
            LocalCommand.form("waitaof", 4), false, new WaitCommand(node, true, replicas)));
  }

  /** The form of {@code command}, one of {@link #all}, that returns at once. */
  static LocalCommand atOnce(LocalCommand command) {
    WaitCommand body = (WaitCommand) command.body();
    return new LocalCommand(
        command.form(), false, new WaitCommand(body.node, body.synced, Replicas.UNASKED));
  }

  @Override
  public CompletableFuture<RespReply> run(Session session, List<Bytes> arguments) {
    if (!synced) {
      return count(session, arguments).thenApply(count -> out -> out.number(count));
    }
    long local = Arguments.number(arguments.get(1));
    if (local < 0 || local > 1) {
      throw LocalCommand.refused("value is out of range, value must between 0 and 1");
    }
    if (RedisNumbers.whole(arguments.get(2)).orElse(-1) < 0) {
      throw LocalCommand.refused("value is out of range, must be positive");
    }
    return count(session, arguments.subList(1, arguments.size()))
        .thenApply(count ->
            out -> {
              out.array(2);
              out.number(1);
              out.number(count);
            });
  }

  private CompletableFuture<Integer> count(Session session, List<Bytes> arguments) {
    OptionalLong wanted = RedisNumbers.whole(arguments.get(1));
    if (wanted.isEmpty()) {
      throw LocalCommand.refused("value is not an integer or out of range");
    }
    OptionalLong timeout = RedisNumbers.whole(arguments.get(2));
    if (timeout.isEmpty()) {
      throw LocalCommand.refused("timeout is not an integer or out of range");
    }
    if (timeout.getAsLong() < 0) {
      throw LocalCommand.refused("timeout is negative");
    }
    int certain = node.heard().get().size() > 1 ? 1 : 0;
    return wanted.getAsLong() <= certain
        ? CompletableFuture.completedFuture(certain)
        : replicas
            .confirm(session, wanted.getAsLong(), synced, timeout.getAsLong())
            .thenApply(confirmed -> Math.max(certain, confirmed));
  }
}
