package io.raftwood.server.redis.command;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.user.Role;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.server.redis.resp.RespReply;
import io.raftwood.server.redis.session.LocalCommand;
import io.raftwood.server.redis.session.Refusals;
import io.raftwood.server.redis.session.Session;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * {@code CLIENT UNBLOCK id [TIMEOUT | ERROR]}. Unblocking another user's client needs the role
 * {@code admin}.
 *
 * @param sessions all connections of this node
 */
record ClientUnblock(Supplier<Collection<Session>> sessions) implements LocalCommand.DirectBody {
  private static final RedisReply UNBLOCKED =
      new RedisReply.Error("UNBLOCKED", "client unblocked via CLIENT UNBLOCK");

  @Override
  public RespReply run(Session session, List<Bytes> arguments) {
    if (arguments.size() > 4) {
      throw LocalCommand.refused("syntax error");
    }
    RedisReply reply = arguments.size() == 4 ? reply(arguments.get(3)) : RedisReply.NO_ARRAY;
    long id = Arguments.number(arguments.get(2));
    Optional<Session> other = sessions.get().stream().filter(one -> one.id() == id).findAny();
    if (other.isPresent() && !mayUnblock(session, other.get())) {
      throw Refusals.forbidden(session.user(), "client|unblock");
    }
    boolean done =
        !session.isScratch()
            && other.flatMap(Session::blockedCall).filter(call -> call.unblock(reply)).isPresent();
    return out -> out.number(done ? 1 : 0);
  }

  private static boolean mayUnblock(Session session, Session other) {
    return session.user().may(Role.ADMIN)
        || !session.user().isReadOnly() && other.hasUserOf(session);
  }

  private static RedisReply reply(Bytes reason) {
    return switch (Arguments.lower(reason)) {
      case "timeout" -> RedisReply.NO_ARRAY;
      case "error" -> UNBLOCKED;
      default -> throw LocalCommand.refused("CLIENT UNBLOCK reason should be TIMEOUT or ERROR");
    };
  }
}
