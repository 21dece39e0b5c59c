package io.raftwood.server.redis.session;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.user.Role;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.syntax.CommandSignature;
import io.raftwood.server.redis.resp.RespReply;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A command about a connection or the node, not about data.
 *
 * @param form its name, arity and key positions
 * @param open whether it may be called before authentication
 * @param within how it is treated between {@code MULTI} and {@code EXEC}
 */
public record LocalCommand(CommandSignature form, boolean open, Within within, Body body) {
  /** How a command is treated inside a transaction. */
  public enum Within {
    /** Queued, and executed by {@code EXEC}. The command must complete synchronously. */
    QUEUED,
    /** Executed at once. */
    AT_ONCE,
    /** Rejected, which aborts the transaction. */
    REFUSED
  }

  /** A command that is queued inside a transaction. */
  public LocalCommand(CommandSignature form, boolean open, Body body) {
    this(form, open, Within.QUEUED, body);
  }

  /** A command's implementation. */
  @FunctionalInterface
  public interface Body {
    /**
     * Executes the command; the future completes on return, on the connection's I/O thread, or on
     * one for long reads. Later changes to the session belong in the reply.
     *
     * @param arguments the command's name first; their number is right
     * @throws RedisSyntaxException when they are invalid
     */
    CompletableFuture<RespReply> run(Session session, List<Bytes> arguments);
  }

  /** The implementation of a command that completes synchronously. */
  @FunctionalInterface
  public interface DirectBody {
    /** Like {@link Body#run}, but returns the reply itself. */
    RespReply run(Session session, List<Bytes> arguments);
  }

  /** A command that requires authentication. */
  public static LocalCommand of(String name, int arity, DirectBody body) {
    return new LocalCommand(form(name, arity), false, waiting(body));
  }

  /** A command that requires the role {@code admin}, since it shows or affects other clients. */
  public static LocalCommand admin(String name, int arity, DirectBody body) {
    return of(
        name,
        arity,
        (session, arguments) -> {
          if (!session.user().may(Role.ADMIN)) {
            throw Refusals.forbidden(session.user(), name);
          }
          return body.run(session, arguments);
        });
  }

  /** A command that needs no authentication, and runs at once even inside a transaction. */
  public static LocalCommand open(String name, int arity, DirectBody body) {
    return new LocalCommand(form(name, arity), true, Within.AT_ONCE, waiting(body));
  }

  public LocalCommand within(Within other) {
    return new LocalCommand(form, open, other, body);
  }

  public static CommandSignature form(String name, int arity) {
    return new CommandSignature(name, arity, false, 0, 0, 0);
  }

  private static Body waiting(DirectBody body) {
    return (session, arguments) -> CompletableFuture.completedFuture(body.run(session, arguments));
  }

  /** Whether the number of {@code arguments} is valid. */
  public boolean takes(List<Bytes> arguments) {
    return form.takes(arguments.size());
  }

  /** Checks the number of {@code arguments}, and executes the command. */
  public CompletableFuture<RespReply> run(Session session, List<Bytes> arguments) {
    if (!takes(arguments)) {
      throw new RedisSyntaxException(wrongNumber());
    }
    return body.run(session, arguments);
  }

  RedisReply.Error wrongNumber() {
    return RedisReply.Error.of("wrong number of arguments for '" + form.name() + "' command");
  }

  /** An error with the code {@code ERR}. */
  public static RedisSyntaxException refused(String message) {
    return new RedisSyntaxException(RedisReply.Error.of(message));
  }

  public static RedisSyntaxException refused(String code, String message) {
    return new RedisSyntaxException(new RedisReply.Error(code, message));
  }
}
