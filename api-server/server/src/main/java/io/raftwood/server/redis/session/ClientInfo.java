package io.raftwood.server.redis.session;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.pubsub.Topic;
import io.raftwood.redis.syntax.Arguments;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/**
 * What {@code CLIENT LIST} shows of a connection. Its I/O thread writes, and any thread reads. What
 * changes with each request is not synchronized, so other threads may see it late.
 */
public final class ClientInfo {
  private static final Set<String> WITH_SUBCOMMANDS =
      Set.of(
          "acl client cluster command config latency memory object pubsub script sentinel slowlog xgroup xinfo"
              .split(" ", 0));
  private static final Pattern SUBCOMMAND = Pattern.compile("[a-z-]{1,32}");

  private final Session session;
  private final long openedNanos = System.nanoTime();
  volatile String name = "";
  volatile String library = "";
  volatile String libraryVersion = "";
  volatile String userName = "";
  private long lastNanos = openedNanos;
  private String command = "";
  private String subcommand = "";
  private LongSupplier inputBytes = () -> 0;
  private LongSupplier outputBytes = () -> 0;

  ClientInfo(Session session) {
    this.session = session;
  }

  /** Sets the sources for the sizes of the queued requests and of the unsent replies. */
  public void measureBy(LongSupplier input, LongSupplier output) {
    inputBytes = input;
    outputBytes = output;
  }

  /** Notes the request whose turn has come. */
  public void note(ParsedRequest call) {
    List<Bytes> arguments = call.request().arguments();
    lastNanos = call.begunNanos();
    command = call.name();
    subcommand =
        arguments.size() > 1 && WITH_SUBCOMMANDS.contains(command)
            ? Arguments.lower(arguments.get(1))
            : "";
  }

  public long ageSeconds() {
    return secondsSince(openedNanos);
  }

  private static long secondsSince(long nanos) {
    return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - nanos);
  }

  /** The connection's line. Libraries require the fields of Redis' buffers, which are 0 here. */
  public String line() {
    Subscriptions subscriptions = session.subscriptions();
    MultiState transaction = session.transaction();
    long input = inputBytes.getAsLong();
    long output = outputBytes.getAsLong();
    return String.join(
        " ",
        "id=" + session.id(),
        "addr=" + Session.text(session.client()),
        "laddr=" + Session.text(session.node().address()),
        "fd=-1",
        "name=" + name,
        "age=" + ageSeconds(),
        "idle=" + secondsSince(lastNanos),
        "flags=" + flags(),
        "db=" + session.database(),
        "sub=" + subscriptions.count(Topic.Kind.CHANNEL),
        "psub=" + subscriptions.count(Topic.Kind.PATTERN),
        "ssub=" + subscriptions.count(Topic.Kind.SHARD),
        "multi=" + (transaction.isOpen() ? transaction.size() : -1),
        "watch=" + transaction.watched().size(),
        "qbuf=" + input,
        "qbuf-free=0 argv-mem=0",
        "multi-mem=" + transaction.bytes(),
        "obl=0 oll=0",
        "omem=" + output,
        "tot-mem=" + (input + output + transaction.bytes()),
        "events=" + (output > 0 ? "rw" : "r"),
        "cmd=" + lastCommand(),
        "user=" + session.userName(),
        "redir=" + session.tracking().redirect(),
        "resp=" + session.protocol(),
        "lib-name=" + library,
        "lib-ver=" + libraryVersion);
  }

  private String lastCommand() {
    String given = subcommand;
    return (command.isEmpty() ? "NULL" : command)
        + (SUBCOMMAND.matcher(given).matches() ? "|" + given : "");
  }

  private String flags() {
    String flags =
        (session.subscriptions().monitors() ? "O" : "")
            + (session.listens() ? "P" : "")
            + (session.transaction().isOpen() ? "x" : "")
            + (session.isBlocked() ? "b" : "")
            + session.tracking().flags();
    return flags.isEmpty() ? "N" : flags;
  }
}
