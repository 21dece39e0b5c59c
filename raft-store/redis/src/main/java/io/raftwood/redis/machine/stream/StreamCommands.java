package io.raftwood.redis.machine.stream;

import static io.raftwood.redis.CommandFlag.ALLOWED_WHEN_FULL;
import static io.raftwood.redis.CommandFlag.ENQUEUES;
import static io.raftwood.redis.CommandFlag.FILLS_QUEUE;
import static io.raftwood.redis.CommandFlag.STORES_ARGUMENTS;
import static io.raftwood.redis.machine.stream.StreamReplies.number;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.EventName;
import io.raftwood.kv.object.FoundStream;
import io.raftwood.kv.object.StoredStream;
import io.raftwood.kv.redis.StreamId;
import io.raftwood.kv.redis.StreamPart;
import io.raftwood.kv.redis.StreamPart.Counters;
import io.raftwood.kv.redis.StreamPart.Entry;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.machine.command.CommandSpec;
import io.raftwood.redis.machine.command.RefusedException;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.syntax.Replay;
import io.raftwood.redis.syntax.StreamArguments;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The commands on the entries of a stream. */
public final class StreamCommands {
  public static final List<CommandSpec> ALL =
      List.of(
          CommandSpec.write("xadd", -5, StreamCommands::add)
              .with(STORES_ARGUMENTS, ENQUEUES, FILLS_QUEUE),
          CommandSpec.write("xdel", -3, StreamCommands::delete)
              .replayed(Replay.ELEMENTS_OF_KEY)
              .with(ALLOWED_WHEN_FULL),
          CommandSpec.write("xtrim", -4, StreamCommands::trim).with(ALLOWED_WHEN_FULL),
          CommandSpec.write("xsetid", -3, StreamCommands::setId),
          CommandSpec.read("xlen", 2, StreamCommands::length),
          CommandSpec.read("xrange", -4, (context, arguments) -> range(context, arguments, false)),
          CommandSpec.read(
              "xrevrange", -4, (context, arguments) -> range(context, arguments, true)));

  private static final RedisReply.Error TOO_LARGE =
      RedisReply.Error.of(
          "an entry has at most %d fields, and %d bytes with 8 more for each name and value"
              .formatted(StreamPart.FIELDS_MAX, StreamPart.ENTRY_BYTES_MAX));

  private static final RedisReply.Error BEING_PURGED =
      new RedisReply.Error("TRYAGAIN", "trimmed entries are still being removed, nothing was done");

  private StreamCommands() {}

  /** The ID that {@code XADD} asks for; an empty part is chosen by the stream. */
  private record WantedId(OptionalLong millis, OptionalLong sequence) {
    static WantedId of(Bytes argument) {
      if (StreamArguments.is(argument, '*')) {
        return new WantedId(OptionalLong.empty(), OptionalLong.empty());
      }
      int dash = argument.length() - 2;
      boolean open = dash > 0 && argument.at(dash) == '-' && argument.at(dash + 1) == '*';
      StreamId id =
          StreamArguments.id(open ? argument.slice(0, dash + 1).concat(Bytes.of('0')) : argument);
      return new WantedId(
          OptionalLong.of(id.millis()),
          open ? OptionalLong.empty() : OptionalLong.of(id.sequence()));
    }

    boolean isZero() {
      return millis.orElse(1) == 0 && sequence.orElse(1) == 0;
    }

    StreamId after(StreamId last, long nowMillis) {
      StreamId next =
          last.next()
              .orElseThrow(() ->
                  RedisSyntaxException.of(
                      "The stream has exhausted the last possible ID, unable to add more"
                          + " items"));
      if (millis.isEmpty()) {
        return next.max(new StreamId(nowMillis, 0));
      }
      long chosen = millis.getAsLong() == last.millis() ? last.sequence() + 1 : 0;
      StreamId id = new StreamId(millis.getAsLong(), sequence.orElse(chosen));
      if (id.isBefore(next)) {
        throw RedisSyntaxException.of(
            "The ID specified in XADD is equal or smaller than the target stream top item");
      }
      return id;
    }
  }

  private static RedisReply add(CommandContext context, Arguments arguments) {
    Bytes key = arguments.key();
    StreamTrim trim = new StreamTrim();
    boolean makes = true;
    Optional<WantedId> wanted = Optional.empty();
    while (wanted.isEmpty() && arguments.hasNext()) {
      Bytes argument = arguments.any();
      String option = Arguments.lower(argument);
      if (option.equals("nomkstream")) {
        makes = false;
      } else if (!trim.read(option, arguments)) {
        wanted = Optional.of(WantedId.of(argument));
      }
    }
    trim.check(false);
    List<Bytes> fields = fields(arguments);
    if (wanted.orElseThrow().isZero()) {
      return RedisReply.Error.of("The ID specified in XADD must be greater than 0-0");
    }
    Optional<StoredStream> found = Streams.stored(context, key);
    if (found.isEmpty() && !makes) {
      return RedisReply.NIL;
    }
    StreamId last = found.map(stream -> stream.counters().lastId()).orElse(StreamId.MIN);
    StreamId id = wanted.get().after(last, Streams.nowMillis(context));
    StoredStream stream = found.orElseGet(() -> Streams.made(context, key));
    stream.append(new Entry(id, fields));
    long trimmed = trim.apply(stream, context.level());
    stream.head().save(EventName.XADD);
    if (trimmed > 0) {
      stream.head().report(EventName.XTRIM);
    }
    return StreamReplies.text(id);
  }

  private static List<Bytes> fields(Arguments arguments) {
    if (!arguments.hasNext() || arguments.left() % 2 != 0) {
      throw arguments.wrongNumber();
    }
    List<Bytes> fields = arguments.rest();
    if (!Entry.fits(fields)) {
      throw new RefusedException(TOO_LARGE);
    }
    return fields;
  }

  private static RedisReply trim(CommandContext context, Arguments arguments) {
    Bytes key = arguments.key();
    StreamTrim trim = new StreamTrim();
    while (arguments.hasNext()) {
      if (!trim.read(arguments.option(), arguments)) {
        throw arguments.syntaxError();
      }
    }
    trim.check(true);
    Optional<StoredStream> stream = Streams.stored(context, key);
    long trimmed = stream.map(found -> trim.apply(found, context.level())).orElse(0L);
    if (trimmed > 0) {
      stream.get().head().save(EventName.XTRIM);
    }
    return number(trimmed);
  }

  private static RedisReply delete(CommandContext context, Arguments arguments) {
    Optional<StoredStream> stream = Streams.stored(context, arguments.key());
    if (stream.isEmpty()) {
      return number(0);
    }
    int deleted = 0;
    for (StreamId id : StreamArguments.ids(arguments)) {
      deleted += stream.get().delete(id) ? 1 : 0;
    }
    if (deleted > 0) {
      stream.get().head().save(EventName.XDEL);
    }
    return number(deleted);
  }

  private static RedisReply setId(CommandContext context, Arguments arguments) {
    Bytes key = arguments.key();
    StreamId id = StreamArguments.id(arguments.any());
    OptionalLong added = OptionalLong.empty();
    StreamId deleted = StreamId.MIN;
    while (arguments.hasNext()) {
      switch (arguments.option()) {
        case "entriesadded" ->
            added =
                OptionalLong.of(
                    StreamArguments.atLeast(0, arguments.any(), "entries_added must be positive"));
        case "maxdeletedid" -> {
          deleted = StreamArguments.id(arguments.any());
          refuseIf(id.isBefore(deleted), "ID", "the provided max_deleted_entry_id");
        }
        default -> throw arguments.syntaxError();
      }
    }
    StoredStream stream =
        Streams.stored(context, key)
            .orElseThrow(() -> new RefusedException(RedisErrors.NO_SUCH_KEY));
    Counters old = stream.counters();
    refuseIf(stream.hasEntryAfter(id), "ID", "the target stream top item");
    long entriesAdded = added.orElse(old.entriesAdded());
    refuseIf(entriesAdded < stream.length(), "entries_added", "the target stream length");
    if (stream.length() == 0 && id.isBefore(old.lastId()) && stream.isBeingPurged()) {
      return BEING_PURGED;
    }
    stream.count(
        new Counters(
            id, deleted.equals(StreamId.MIN) ? old.maxDeletedId() : deleted, entriesAdded));
    stream.head().save(EventName.XSETID);
    return RedisReply.OK;
  }

  private static void refuseIf(boolean smaller, String what, String than) {
    if (smaller) {
      throw RedisSyntaxException.of(
          "The %s specified in XSETID is smaller than %s".formatted(what, than));
    }
  }

  private static RedisReply length(CommandContext context, Arguments arguments) {
    return number(Streams.found(context, arguments.key()).map(FoundStream::length).orElse(0L));
  }

  private static RedisReply range(CommandContext context, Arguments arguments, boolean backward) {
    Bytes key = arguments.key();
    Bytes first = arguments.any();
    Bytes second = arguments.any();
    StreamId from = StreamArguments.start(backward ? second : first);
    StreamId to = StreamArguments.end(backward ? first : second);
    long count = Long.MAX_VALUE;
    while (arguments.hasNext()) {
      if (!arguments.option().equals("count")) {
        throw arguments.syntaxError();
      }
      count = arguments.number();
    }
    Optional<FoundStream> stream = Streams.found(context, key);
    if (stream.isEmpty() || count <= 0) {
      return stream.isEmpty() ? StreamReplies.EMPTY : RedisReply.NO_ARRAY;
    }
    return entries(StreamReplies.ofRead(context), stream.get(), from, to, backward, count);
  }

  /** At most {@code count} entries, from 1. */
  static RedisReply.Array entries(
      StreamReplies replies,
      FoundStream stream,
      StreamId from,
      StreamId to,
      boolean backward,
      long count) {
    List<RedisReply> entries = new ArrayList<>();
    long most = Math.min(count, stream.length());
    stream.entries(
        from, to, backward, entry -> entries.add(replies.entry(entry)) && entries.size() < most);
    return new RedisReply.Array(entries);
  }
}
