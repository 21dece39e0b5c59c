package io.raftwood.server.redis.command;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.RedisNumbers;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.server.client.SlowLog;
import io.raftwood.server.redis.resp.ReplyWriter;
import io.raftwood.server.redis.resp.RespReply;
import io.raftwood.server.redis.session.LocalCommand;
import io.raftwood.server.redis.session.ParsedRequest;
import io.raftwood.server.redis.session.Session;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The newest slow commands of this node, for {@code SLOWLOG} and {@code LATENCY}. Thread-safe; only
 * slow commands take its lock.
 */
public final class SlowCommands {
  private static final int ARGUMENTS_MAX = 32;
  private static final int ARGUMENT_BYTES_MAX = 128;
  private static final int DEFAULT_COUNT = 10;

  /** The one event of Redis' latency monitor that has a counterpart here. */
  private static final String EVENT = "command";

  private final Deque<Entry> newestFirst = new ArrayDeque<>();
  private long nextId;
  private Optional<Latest> latest = Optional.empty();

  private record Entry(
      long id, long epochSecond, long micros, List<Bytes> arguments, String client, String name) {
    void writeTo(ReplyWriter out) {
      out.array(6);
      out.number(id);
      out.number(epochSecond);
      out.number(micros);
      out.array(arguments.size());
      arguments.forEach(out::bulk);
      out.bulk(client);
      out.bulk(name);
    }
  }

  private record Latest(long epochSecond, long millis, long longestMillis) {
    void writeTo(ReplyWriter out) {
      out.array(4);
      out.bulk(EVENT);
      out.number(epochSecond);
      out.number(millis);
      out.number(longestMillis);
    }
  }

  /** Records {@code call}, whose reply took {@code nanos}. */
  public synchronized void add(Session session, ParsedRequest call, long nanos) {
    if (call.name().isEmpty()) {
      return;
    }
    if (newestFirst.size() == SlowLog.CAPACITY) {
      newestFirst.removeLast();
    }
    long now = Instant.now().getEpochSecond();
    long micros = TimeUnit.NANOSECONDS.toMicros(nanos);
    String client = Session.text(session.client());
    newestFirst.addFirst(new Entry(nextId++, now, micros, shown(call), client, session.name()));
    long millis = TimeUnit.NANOSECONDS.toMillis(nanos);
    long longest = Math.max(millis, latest.map(Latest::longestMillis).orElse(0L));
    latest = Optional.of(new Latest(now, millis, longest));
  }

  /** Only commands on data keep their arguments: those of others may be passwords. */
  private static List<Bytes> shown(ParsedRequest call) {
    List<Bytes> all = call.request().arguments();
    if (call.data().isEmpty()) {
      return List.of(all.get(0));
    }
    int kept = all.size() > ARGUMENTS_MAX ? ARGUMENTS_MAX - 1 : all.size();
    List<Bytes> shown = new ArrayList<>();
    for (Bytes argument : all.subList(0, kept)) {
      int more = argument.length() - ARGUMENT_BYTES_MAX;
      shown.add(
          more > 0 ? argument.slice(0, ARGUMENT_BYTES_MAX).concat(more(more, "bytes")) : argument);
    }
    if (kept < all.size()) {
      shown.add(more(all.size() - kept, "arguments"));
    }
    return shown;
  }

  static Bytes more(int count, String what) {
    return Bytes.utf8("... (" + count + " more " + what + ")");
  }

  /** {@code SLOWLOG} and {@code LATENCY}. */
  public List<LocalCommand> commands() {
    return List.of(
        Subcommands.of(
            "slowlog",
            false,
            LocalCommand.admin("slowlog|get", -2, this::get),
            LocalCommand.admin("slowlog|len", 2, this::length),
            LocalCommand.admin("slowlog|reset", 2, this::reset)),
        Subcommands.of(
            "latency",
            false,
            LocalCommand.of("latency|latest", 2, this::latest),
            LocalCommand.admin("latency|reset", -2, this::resetLatest)));
  }

  private synchronized RespReply get(Session session, List<Bytes> arguments) {
    if (arguments.size() > 3) {
      throw LocalCommand.refused(
          "unknown subcommand or wrong number of arguments for '%s'. Try SLOWLOG HELP."
              .formatted(arguments.get(1).toUtf8()));
    }
    long count =
        arguments.size() == 2 ? DEFAULT_COUNT : RedisNumbers.whole(arguments.get(2)).orElse(-2);
    if (count < -1) {
      throw LocalCommand.refused("count should be greater than or equal to -1");
    }
    List<Entry> entries = newestFirst.stream().limit(count < 0 ? Long.MAX_VALUE : count).toList();
    return out -> {
      out.array(entries.size());
      entries.forEach(entry -> entry.writeTo(out));
    };
  }

  private synchronized RespReply length(Session session, List<Bytes> arguments) {
    int length = newestFirst.size();
    return out -> out.number(length);
  }

  private synchronized RespReply reset(Session session, List<Bytes> arguments) {
    if (!session.isScratch()) {
      newestFirst.clear();
    }
    return out -> out.reply(RedisReply.OK);
  }

  private synchronized RespReply latest(Session session, List<Bytes> arguments) {
    List<Latest> events = latest.stream().toList();
    return out -> {
      out.array(events.size());
      events.forEach(event -> event.writeTo(out));
    };
  }

  private synchronized RespReply resetLatest(Session session, List<Bytes> arguments) {
    boolean named =
        arguments.size() == 2 || arguments.stream().map(Arguments::lower).anyMatch(EVENT::equals);
    int events = named && latest.isPresent() ? 1 : 0;
    if (named && !session.isScratch()) {
      latest = Optional.empty();
    }
    return out -> out.number(events);
  }
}
