package io.raftwood.server.redis.command;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.user.Login;
import io.raftwood.redis.RedisNumbers;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.RedisVersion;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.server.client.Failure;
import io.raftwood.server.client.access.ConnectionUser;
import io.raftwood.server.redis.resp.ReplyWriter;
import io.raftwood.server.redis.resp.RespReply;
import io.raftwood.server.redis.session.Failures;
import io.raftwood.server.redis.session.LocalCommand;
import io.raftwood.server.redis.session.LocalCommand.Within;
import io.raftwood.server.redis.session.ParsedRequest;
import io.raftwood.server.redis.session.PortMode;
import io.raftwood.server.redis.session.Refusals;
import io.raftwood.server.redis.session.Session;
import io.raftwood.server.redis.session.UnknownCommand;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** {@code HELLO AUTH ACL}: protocol negotiation and authentication. */
public final class LoginCommands {
  /** The commands that can log a client in. */
  public static final Set<String> NAMES = Set.of("hello", "auth");

  static final RedisReply.Error WRONG =
      new RedisReply.Error("WRONGPASS", "invalid username-password pair or user is disabled.");
  private static final RedisReply.Error NO_PASSWORD =
      RedisReply.Error.of(
          "AUTH <password> called without any password configured for the default user. Are you"
              + " sure your configuration is correct?");
  private static final RedisReply.Error HELLO_FIRST =
      new RedisReply.Error(
          "NOAUTH",
          "HELLO must be called with the client already authenticated, otherwise the HELLO <proto>"
              + " AUTH <user> <pass> option can be used to authenticate the client and select the"
              + " RESP protocol version at the same time");

  private LoginCommands() {}

  /**
   * What {@code HELLO} is called with.
   *
   * @param login name and password
   */
  private record HelloArguments(int version, Optional<Credentials> login, Optional<String> name) {}

  private record Credentials(String user, Bytes password) {
    /** A name that is truncated or altered here matches no user either way. */
    static Credentials of(Bytes user, Bytes password) {
      return new Credentials(UnknownCommand.shown(user), password);
    }
  }

  public static List<LocalCommand> all() {
    return List.of(
        new LocalCommand(LocalCommand.form("hello", -1), true, LoginCommands::hello)
            .within(Within.REFUSED),
        new LocalCommand(LocalCommand.form("auth", -2), true, LoginCommands::auth)
            .within(Within.REFUSED),
        Subcommands.of("acl", false, LocalCommand.of("acl|whoami", 2, LoginCommands::whoAmI)));
  }

  private static RespReply whoAmI(Session session, List<Bytes> arguments) {
    session.noteUser();
    return out -> out.bulk(session.userName());
  }

  /** The user that a well-formed {@code AUTH} or {@code HELLO} logs in as. */
  static String claimedUser(Session session, ParsedRequest call) {
    List<Bytes> arguments = call.request().arguments();
    return call.name().equals("auth")
        ? credentials(arguments).user()
        : greeting(session, arguments).login().map(Credentials::user).orElse("");
  }

  private static Credentials credentials(List<Bytes> auth) {
    Bytes user = auth.size() == 3 ? auth.get(1) : Bytes.utf8(Session.DEFAULT_USER);
    return Credentials.of(user, auth.getLast());
  }

  private static CompletableFuture<RespReply> auth(Session session, List<Bytes> arguments) {
    if (arguments.size() > 3) {
      throw LocalCommand.refused("syntax error");
    }
    if (arguments.size() == 2 && !session.user().isAsked()) {
      throw new RedisSyntaxException(NO_PASSWORD);
    }
    return logIn(session, credentials(arguments), done -> out -> out.status("OK"));
  }

  private static CompletableFuture<RespReply> hello(Session session, List<Bytes> arguments) {
    HelloArguments greeting = greeting(session, arguments);
    return greeting.login().isPresent()
        ? logIn(session, greeting.login().get(), done -> greet(session, greeting))
        : CompletableFuture.completedFuture(greet(session, greeting));
  }

  private static HelloArguments greeting(Session session, List<Bytes> arguments) {
    int version = arguments.size() > 1 ? version(arguments.get(1)) : session.protocol();
    Optional<Credentials> login = Optional.empty();
    Optional<String> name = Optional.empty();
    int next = 2;
    while (next < arguments.size()) {
      String option = Arguments.lower(arguments.get(next));
      int left = arguments.size() - next - 1;
      if (option.equals("auth") && left >= 2) {
        login = Optional.of(Credentials.of(arguments.get(next + 1), arguments.get(next + 2)));
        next += 3;
      } else if (option.equals("setname") && left >= 1) {
        name = Optional.of(ClientCommands.checkedName(arguments.get(next + 1)));
        next += 2;
      } else {
        throw LocalCommand.refused(
            "Syntax error in HELLO option '" + UnknownCommand.shown(arguments.get(next)) + "'");
      }
    }
    return new HelloArguments(version, login, name);
  }

  private static int version(Bytes argument) {
    OptionalLong number = RedisNumbers.whole(argument);
    if (number.isEmpty()) {
      throw LocalCommand.refused("Protocol version is not an integer or out of range");
    }
    long version = number.getAsLong();
    if (version < ReplyWriter.FIRST_VERSION || version > ReplyWriter.NEWEST_VERSION) {
      throw LocalCommand.refused("NOPROTO", "unsupported protocol version");
    }
    return (int) version;
  }

  private static RespReply greet(Session session, HelloArguments greeting) {
    boolean sentinel = session.node().sentinel();
    if (!session.user().isAdmitted() && !sentinel) {
      RedisReply.Error refusal = session.user().isUndecided() ? Refusals.NOT_READY : HELLO_FIRST;
      return out -> out.reply(refusal);
    }
    greeting.name().ifPresent(session::rename);
    session.speak(greeting.version());
    PortMode mode = session.node().mode();
    Optional<String> zone = mode.zone();
    String role = session.node().replication().master().isPresent() ? "replica" : "master";
    return out -> {
      out.use(greeting.version());
      out.map((sentinel ? 6 : 7) + (zone.isPresent() ? 1 : 0));
      out.bulk("server");
      out.bulk("redis");
      out.bulk("version");
      out.bulk(RedisVersion.SERVED.text());
      out.bulk("proto");
      out.number(greeting.version());
      out.bulk("id");
      out.number(session.id());
      out.bulk("mode");
      out.bulk(mode.name());
      if (!sentinel) {
        out.bulk("role");
        out.bulk(role);
      }
      out.bulk("modules");
      out.array(0);
      if (zone.isPresent()) {
        out.bulk("availability_zone");
        out.bulk(zone.get());
      }
    };
  }

  /** The user store completes on a thread of its own if a password has to be hashed. */
  private static CompletableFuture<RespReply> logIn(
      Session session, Credentials login, Function<ConnectionUser, RespReply> then) {
    ConnectionUser user = session.user();
    if (!user.isAsked()) {
      if (!login.user().equals(Session.DEFAULT_USER)) {
        throw new RedisSyntaxException(WRONG);
      }
      return CompletableFuture.completedFuture(then.apply(user));
    }
    CompletableFuture<Optional<Login>> found = user.find(login.user(), login.password());
    Executor executor = found.isDone() ? Runnable::run : session.executor();
    return found.handleAsync(
        (known, failure) -> {
          if (failure != null) {
            throw new RedisSyntaxException(Failures.error(Failure.of(failure)));
          }
          if (known.isEmpty()) {
            throw new RedisSyntaxException(WRONG);
          }
          user.become(known.get());
          session.noteUser();
          return then.apply(user);
        },
        executor);
  }
}
