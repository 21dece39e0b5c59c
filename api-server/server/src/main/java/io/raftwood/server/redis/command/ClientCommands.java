package io.raftwood.server.redis.command;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.user.Role;
import io.raftwood.memory.ByteBudget;
import io.raftwood.redis.RedisNumbers;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.server.redis.resp.RespReply;
import io.raftwood.server.redis.session.LocalCommand;
import io.raftwood.server.redis.session.OutputBufferAccount;
import io.raftwood.server.redis.session.Refusals;
import io.raftwood.server.redis.session.ReplyMode;
import io.raftwood.server.redis.session.Session;
import io.raftwood.server.redis.session.UnknownCommand;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** {@code CLIENT}: names, lists, kills and unblocks connections. */
public final class ClientCommands {
  private static final RespReply OK = out -> out.reply(RedisReply.OK);

  /** Small, because each of thousands of connections keeps three such names. */
  private static final int NAME_BYTES_MAX = 1024;

  private final Supplier<Collection<Session>> sessions;
  private final ByteBudget replies;

  private ClientCommands(Supplier<Collection<Session>> sessions, ByteBudget replies) {
    this.sessions = sessions;
    this.replies = replies;
  }

  /** The command; {@code sessions} are all connections of this node, {@code close} ends one. */
  public static LocalCommand command(
      Supplier<Collection<Session>> sessions,
      Consumer<Session> close,
      TrackingCommands tracking,
      ByteBudget replies) {
    ClientCommands commands = new ClientCommands(sessions, replies);
    Stream<LocalCommand> more =
        Stream.of(
            LocalCommand.of("client|info", 2, ClientCommands::info),
            LocalCommand.of("client|list", -2, commands::list),
            LocalCommand.admin("client|kill", -3, new ClientKill(sessions, close)),
            LocalCommand.of("client|reply", 3, ClientCommands::reply),
            LocalCommand.of("client|unblock", -3, new ClientUnblock(sessions)),
            // No-ops: clients are never evicted, and keys have no LRU order.
            LocalCommand.of("client|no-evict", 3, ClientCommands::ignoreSwitch),
            LocalCommand.of("client|no-touch", 3, ClientCommands::ignoreSwitch));
    return Subcommands.of(
        "client",
        false,
        Stream.of(own(), more, tracking.all().stream())
            .flatMap(each -> each)
            .toArray(LocalCommand[]::new));
  }

  /** The command on the Sentinel port, where it needs no user and concerns only the caller. */
  public static LocalCommand ofSentinel() {
    return Subcommands.of("client", true, own().toArray(LocalCommand[]::new));
  }

  private static Stream<LocalCommand> own() {
    return Stream.of(
        LocalCommand.of("client|id", 2, (session, arguments) -> out -> out.number(session.id())),
        LocalCommand.of("client|getname", 2, ClientCommands::name),
        LocalCommand.of("client|setname", 3, ClientCommands::setName),
        LocalCommand.of("client|setinfo", 4, ClientCommands::setInfo));
  }

  private static RespReply name(Session session, List<Bytes> arguments) {
    return session.name().isEmpty() ? out -> out.nil() : out -> out.bulk(session.name());
  }

  private static RespReply setName(Session session, List<Bytes> arguments) {
    session.rename(checkedName(arguments.get(2)));
    return OK;
  }

  private static RespReply setInfo(Session session, List<Bytes> arguments) {
    String attribute = Arguments.lower(arguments.get(2));
    String value = checked(arguments.get(3), attribute);
    switch (attribute) {
      case "lib-name" -> session.library(value, session.libraryVersion());
      case "lib-ver" -> session.library(session.library(), value);
      default ->
          throw LocalCommand.refused(
              "Unrecognized option '" + UnknownCommand.shown(arguments.get(2)) + "'");
    }
    return OK;
  }

  /** Rejects spaces and special characters: {@code CLIENT LIST} separates fields by spaces. */
  static String checkedName(Bytes name) {
    return checked(name, "Client names");
  }

  private static String checked(Bytes text, String what) {
    if (text.length() > NAME_BYTES_MAX) {
      throw LocalCommand.refused(what + " cannot be longer than " + NAME_BYTES_MAX + " bytes.");
    }
    for (int i = 0; i < text.length(); i++) {
      if (text.at(i) <= ' ' || text.at(i) > '~') {
        throw LocalCommand.refused(
            what + " cannot contain spaces, newlines or special characters.");
      }
    }
    return text.toUtf8();
  }

  private static RespReply info(Session session, List<Bytes> arguments) {
    return out -> out.text(session.info().line() + "\n");
  }

  /** Without the role admin, only the user's own connections: an RQ worker looks for itself. */
  private RespReply list(Session session, List<Bytes> arguments) {
    boolean all = session.user().may(Role.ADMIN);
    if (!all && (session.user().isUndecided() || session.user().isReadOnly())) {
      throw Refusals.forbidden(session.user(), "client|list");
    }
    List<String> lines =
        sessions.get().stream()
            .filter(each -> all || each.hasUserOf(session))
            .filter(listed(arguments.subList(2, arguments.size())))
            .sorted(Comparator.comparingLong(Session::id))
            .map(each -> each.info().line() + "\n")
            .toList();
    // An admin needs the list most when memory is short.
    if (!all) {
      OutputBufferAccount.requireCapacity(lines.stream().mapToLong(String::length).sum(), replies);
    }
    return out -> out.text(String.join("", lines));
  }

  /** {@code [TYPE type | ID id ...]}. */
  private static Predicate<Session> listed(List<Bytes> options) {
    if (options.isEmpty()) {
      return each -> true;
    }
    String option = Arguments.lower(options.get(0));
    if (option.equals("type") && options.size() == 2) {
      return ClientKill.ofType(options.get(1));
    }
    if (!option.equals("id") || options.size() == 1) {
      throw LocalCommand.refused("syntax error");
    }
    long[] ids =
        options.stream()
            .skip(1)
            .mapToLong(id ->
                RedisNumbers.whole(id).orElseThrow(() -> LocalCommand.refused("Invalid client ID")))
            .sorted()
            .toArray();
    return each -> Arrays.binarySearch(ids, each.id()) >= 0;
  }

  /** The new mode already decides whether this reply is sent. */
  private static RespReply reply(Session session, List<Bytes> arguments) {
    session.replyIn(
        switch (Arguments.lower(arguments.get(2))) {
          case "on" -> ReplyMode.ON;
          case "off" -> ReplyMode.OFF;
          case "skip" -> session.replyMode() == ReplyMode.OFF ? ReplyMode.OFF : ReplyMode.SKIP;
          default -> throw LocalCommand.refused("syntax error");
        });
    return OK;
  }

  private static RespReply ignoreSwitch(Session session, List<Bytes> arguments) {
    if (!List.of("on", "off").contains(Arguments.lower(arguments.get(2)))) {
      throw LocalCommand.refused("syntax error");
    }
    return OK;
  }
}
