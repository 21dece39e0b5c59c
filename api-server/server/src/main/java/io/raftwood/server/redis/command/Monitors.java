package io.raftwood.server.redis.command;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.RedisReply;
import io.raftwood.server.redis.resp.RespReply;
import io.raftwood.server.redis.session.LocalCommand;
import io.raftwood.server.redis.session.MonitorQueue;
import io.raftwood.server.redis.session.ParsedRequest;
import io.raftwood.server.redis.session.Session;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** {@code MONITOR}: shows admins the requests that this node receives. Thread-safe. */
public final class Monitors {
  private static final int MONITORS_MAX = 16;

  /** Longer requests are cut, since their clients wait while the line is made. */
  private static final int LINE_LENGTH_MAX = 16 << 10;

  /** For commands that may carry a password: how many arguments are shown, with the name. */
  private static final Map<String, Integer> SHOWN =
      Map.of("auth", 1, "hello", 2, "acl", 2, "config", 3, "sentinel", 2);

  private static final String ESCAPED = "\\\"\n\r\t\7\b";
  private static final String ESCAPES = "\\\"nrtab";

  private final List<Monitor> all = new CopyOnWriteArrayList<>();

  private record Monitor(long id, MonitorQueue queue, Runnable close) {}

  /** The command; {@code close} ends a connection from any thread. */
  public LocalCommand command(Consumer<Session> close) {
    return LocalCommand.admin("monitor", 1, (session, arguments) -> start(session, close))
        .within(LocalCommand.Within.REFUSED);
  }

  private synchronized RespReply start(Session session, Consumer<Session> close) {
    if (!session.subscriptions().monitors()) {
      if (all.size() >= MONITORS_MAX) {
        throw LocalCommand.refused("a node has at most " + MONITORS_MAX + " monitors");
      }
      MonitorQueue queue =
          session.subscriptions().monitor(() -> all.removeIf(each -> each.id() == session.id()));
      all.add(new Monitor(session.id(), queue, () -> close.accept(session)));
    }
    return out -> out.reply(RedisReply.OK);
  }

  /** Shows a request whose turn has come; on the I/O thread of its {@code session}. */
  public void show(Session session, ParsedRequest call) {
    if (all.isEmpty() || !isShown(session, call)) {
      return;
    }
    String line = line(session, call);
    for (Monitor monitor : all) {
      if (!monitor.queue().offer(line) && all.remove(monitor)) {
        monitor.close().run();
      }
    }
  }

  /** An unknown command may be a mistyped {@code AUTH}. */
  private static boolean isShown(Session session, ParsedRequest call) {
    return !call.name().isEmpty()
        && !session.node().sentinel()
        && (session.user().isAdmitted() || LoginCommands.NAMES.contains(call.name()));
  }

  private static String line(Session session, ParsedRequest call) {
    Instant now = Instant.now();
    StringBuilder line =
        new StringBuilder(
            String.format(
                Locale.ROOT,
                "%d.%06d [%d %s]",
                now.getEpochSecond(),
                TimeUnit.NANOSECONDS.toMicros(now.getNano()),
                session.database(),
                Session.text(session.client())));
    List<Bytes> arguments = call.request().arguments();
    int shown = SHOWN.getOrDefault(call.name(), arguments.size());
    int at = 0;
    for (; at < arguments.size() && line.length() < LINE_LENGTH_MAX; at++) {
      quote(at < shown ? arguments.get(at) : Bytes.utf8("(redacted)"), line);
    }
    if (at < arguments.size()) {
      line.append(" \"")
          .append(SlowCommands.more(arguments.size() - at, "arguments").toUtf8())
          .append('"');
    }
    return line.toString();
  }

  private static void quote(Bytes argument, StringBuilder line) {
    line.append(" \"");
    int at = 0;
    for (; at < argument.length() && line.length() < LINE_LENGTH_MAX; at++) {
      char next = (char) (argument.at(at) & 0xff);
      int escape = ESCAPED.indexOf(next);
      if (escape >= 0) {
        line.append('\\').append(ESCAPES.charAt(escape));
      } else if (next < ' ' || next > '~') {
        line.append("\\x").append(HexFormat.of().toHexDigits((byte) next));
      } else {
        line.append(next);
      }
    }
    if (at < argument.length()) {
      line.append(SlowCommands.more(argument.length() - at, "bytes").toUtf8());
    }
    line.append('"');
  }
}
