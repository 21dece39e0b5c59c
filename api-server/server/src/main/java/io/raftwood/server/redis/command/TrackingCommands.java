package io.raftwood.server.redis.command;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.user.Role;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.tracking.Invalidator;
import io.raftwood.server.redis.resp.RespReply;
import io.raftwood.server.redis.session.ClientTracking;
import io.raftwood.server.redis.session.LocalCommand;
import io.raftwood.server.redis.session.ParsedRequest;
import io.raftwood.server.redis.session.Refusals;
import io.raftwood.server.redis.session.Session;
import io.raftwood.server.redis.session.TrackingOptions;
import io.raftwood.server.redis.session.TrackingOptions.Mode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;

/**
 * {@code CLIENT TRACKING}, {@code CACHING}, {@code GETREDIR} and {@code TRACKINGINFO}.
 *
 * @param sessions finds a connection of this node by its ID
 * @param timeout how long {@code ON} waits for the events of all groups
 */
public record TrackingCommands(
    Invalidator node, LongFunction<Optional<Session>> sessions, Duration timeout) {
  private static final RespReply OK = out -> out.reply(RedisReply.OK);

  /** The subcommands of {@code CLIENT}. */
  public List<LocalCommand> all() {
    return List.of(
        new LocalCommand(LocalCommand.form("client|tracking", -3), false, this::tracking),
        LocalCommand.of("client|caching", 3, TrackingCommands::caching),
        LocalCommand.of(
            "client|getredir",
            2,
            (session, arguments) -> out -> out.number(session.tracking().redirect())),
        LocalCommand.of(
            "client|trackinginfo", 2, (session, arguments) -> info(session.tracking())));
  }

  /**
   * Prepares a {@code CLIENT} command of a transaction. It runs only after the data commands, which
   * is too late to have their keys tracked.
   */
  static ParsedRequest inTransaction(Session session, ParsedRequest call) {
    List<String> words =
        call.request().arguments().stream().skip(1).limit(2).map(Arguments::lower).toList();
    if (words.equals(List.of("caching", "yes")) && hasMode(session, Mode.OPTIN)) {
      session.tracking().mark();
    } else if (words.equals(List.of("tracking", "on"))) {
      throw LocalCommand.refused(
          "EXECABORT", "CLIENT TRACKING ON is not allowed inside a transaction");
    } else if (words.equals(List.of("trackinginfo"))) {
      // The trial run that measures the replies has a session without prefixes.
      return call.with(LocalCommand.of("client", 2, (any, arguments) -> info(session.tracking())));
    }
    return call;
  }

  private CompletableFuture<RespReply> tracking(Session session, List<Bytes> arguments) {
    switch (Arguments.lower(arguments.get(2))) {
      case "on" -> {
        return turnOn(session, TrackingOptions.parse(arguments.subList(3, arguments.size())));
      }
      case "off" -> {
        session.tracking().turnOff();
        return CompletableFuture.completedFuture(OK);
      }
      default -> throw LocalCommand.refused("syntax error");
    }
  }

  private CompletableFuture<RespReply> turnOn(Session session, TrackingOptions options) {
    if (!session.user().may(Role.READ)) {
      throw Refusals.forbidden(session.user(), "client|tracking");
    }
    session.tracking().turnOn(node, options, receiver(session, options.redirect()));
    return node.start(timeout)
        .thenApplyAsync(
            begun -> {
              if (!begun) {
                session.tracking().turnOff();
                throw new GroupUnavailableException(
                    "this node does not get the changes of every group");
              }
              return OK;
            },
            session.executor());
  }

  private Session receiver(Session session, long id) {
    return id == 0
        ? session
        : sessions
            .apply(id)
            .filter(other -> !other.node().sentinel() && other.hasUserOf(session))
            .orElseThrow(() ->
                LocalCommand.refused(
                    "REDIRECT: this user has no connection with the ID " + id + " at this node"));
  }

  private static RespReply caching(Session session, List<Bytes> arguments) {
    Mode needed =
        switch (Arguments.lower(arguments.get(2))) {
          case "yes" -> Mode.OPTIN;
          case "no" -> Mode.OPTOUT;
          default -> throw LocalCommand.refused("syntax error");
        };
    if (!hasMode(session, needed)) {
      throw LocalCommand.refused("this needs CLIENT TRACKING ON with " + needed);
    }
    session.tracking().mark();
    return OK;
  }

  private static boolean hasMode(Session session, Mode mode) {
    return session.tracking().options().filter(options -> options.mode() == mode).isPresent();
  }

  private static RespReply info(ClientTracking tracking) {
    List<String> flags = tracking.options().map(on -> flags(tracking, on)).orElse(List.of("off"));
    List<Bytes> prefixes = tracking.options().map(TrackingOptions::prefixes).orElse(List.of());
    return out -> {
      out.map(3);
      out.bulk("flags");
      out.set(flags.size());
      flags.forEach(out::bulk);
      out.bulk("redirect");
      out.number(tracking.redirect());
      out.bulk("prefixes");
      out.array(prefixes.size());
      prefixes.forEach(out::bulk);
    };
  }

  private static List<String> flags(ClientTracking tracking, TrackingOptions options) {
    List<String> flags = new ArrayList<>(List.of("on"));
    if (options.mode() != Mode.DEFAULT) {
      flags.add(options.mode().name().toLowerCase(Locale.ROOT));
    }
    if (tracking.isMarked()) {
      flags.add(options.mode() == Mode.OPTIN ? "caching-yes" : "caching-no");
    }
    if (options.noLoop()) {
      flags.add("noloop");
    }
    if (tracking.isBroken()) {
      flags.add("broken_redirect");
    }
    return flags;
  }
}
