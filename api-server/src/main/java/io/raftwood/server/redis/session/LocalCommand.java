package io.raftwood.server.redis.session;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.user.Role;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.syntax.CommandSignature;
import io.raftwood.server.redis.resp.Reply;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A command about a connection or the node, not about data.
 *
 * @param form how it is called
 * @param open whether it may be called before the user is known
 * @param within what becomes of it between {@code MULTI} and {@code EXEC}
 * @param body what it does
 */
public record LocalCommand(CommandSignature form, boolean open, Within within, Body body) {
  /** What becomes of a command within a transaction. */
  public enum Within {
    /** It is carried out by {@code EXEC}. Its reply must be there on return. */
    PUT_OFF,
    /** It is carried out at once. */
    AT_ONCE,
    /** There is no transaction with it. */
    REFUSED
  }

  /** A command that a transaction puts off. */
  public LocalCommand(CommandSignature form, boolean open, Body body) {
    this(form, open, Within.PUT_OFF, body);
  }

  /** What a command does. */
  @FunctionalInterface
  public interface Body {
    /**
     * Carries it out; the future completes on return, on the connection's I/O thread, or on one for
     * long reads. What changes the connection then belongs into the reply.
     *
     * @param arguments the command's name first; their number is right
     * @throws RedisSyntaxException when they do not fit
     */
    CompletableFuture<Reply> run(Session session, List<Bytes> arguments);
  }

  /** What a command does that has its reply at once. */
  @FunctionalInterface
  public interface DirectBody {
    /** As {@link Body#run}. */
    Reply run(Session session, List<Bytes> arguments);
  }

  /** A command for users who are known. */
  public static LocalCommand of(String name, int arity, DirectBody body) {
    return new LocalCommand(form(name, arity), false, waiting(body));
  }

  /** A command that shows or touches other clients. */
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

  /** A command for everybody, also in the middle of a transaction. */
  public static LocalCommand open(String name, int arity, DirectBody body) {
    return new LocalCommand(form(name, arity), true, Within.AT_ONCE, waiting(body));
  }

  /** This command, treated so within a transaction. */
  public LocalCommand within(Within other) {
    return new LocalCommand(form, open, other, body);
  }

  public static CommandSignature form(String name, int arity) {
    return new CommandSignature(name, arity, false, 0, 0, 0);
  }

  private static Body waiting(DirectBody body) {
    return (session, arguments) -> CompletableFuture.completedFuture(body.run(session, arguments));
  }

  /** Whether a call may have so many words. */
  public boolean takes(List<Bytes> arguments) {
    return form.takes(arguments.size());
  }

  /** Carries it out if {@code arguments} are as many as it takes. */
  public CompletableFuture<Reply> run(Session session, List<Bytes> arguments) {
    if (!takes(arguments)) {
      throw new RedisSyntaxException(wrongNumber());
    }
    return body.run(session, arguments);
  }

  /** What is said to a call that has too few words, or too many. */
  RedisReply.Error wrongNumber() {
    return RedisReply.Error.of("wrong number of arguments for '" + form.name() + "' command");
  }

  /** A refusal of the code {@code ERR}. */
  public static RedisSyntaxException refused(String message) {
    return new RedisSyntaxException(RedisReply.Error.of(message));
  }

  /** A refusal of another code. */
  public static RedisSyntaxException refused(String code, String message) {
    return new RedisSyntaxException(new RedisReply.Error(code, message));
  }
}
