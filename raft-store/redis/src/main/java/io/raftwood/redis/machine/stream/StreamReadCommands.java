package io.raftwood.redis.machine.stream;

import static io.raftwood.redis.CommandFlag.ALLOWED_WHEN_FULL;
import static io.raftwood.redis.CommandFlag.BLOCKING;
import static io.raftwood.redis.CommandFlag.LONG_REPLY;
import static io.raftwood.redis.CommandFlag.RETURNS_DATA;
import static io.raftwood.redis.CommandFlag.TAKES_JOBS;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.object.ConsumerGroup;
import io.raftwood.kv.object.FoundStream;
import io.raftwood.kv.object.StoredGroup;
import io.raftwood.kv.object.StoredStream;
import io.raftwood.kv.redis.StreamId;
import io.raftwood.kv.redis.StreamPart;
import io.raftwood.kv.redis.StreamPart.Entry;
import io.raftwood.kv.redis.StreamPart.Pending;
import io.raftwood.level.Feature;
import io.raftwood.raft.TestFault;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.machine.command.CommandSpec;
import io.raftwood.redis.syntax.CommandSignature;
import io.raftwood.redis.syntax.StreamArguments;
import io.raftwood.redis.syntax.StreamRead;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * {@code XREAD} and {@code XREADGROUP}. Clients call them repeatedly, so a large reply is cut short
 * instead of being refused. For one command.
 */
public final class StreamReadCommands {
  public static final CommandSpec XREAD = reading("xread", -4, false).with(BLOCKING);

  public static final List<CommandSpec> ALL =
      List.of(
          XREAD,
          reading("xreadgroup", -7, true)
              .with(BLOCKING, RETURNS_DATA, LONG_REPLY, ALLOWED_WHEN_FULL, TAKES_JOBS));

  private final CommandContext context;
  private final StreamRead read;
  private final StreamReplies replies;

  /** The entries of the stream that is being read. */
  private final List<RedisReply> entries = new ArrayList<>();

  private StreamReadCommands(CommandContext context, StreamRead read) {
    this.context = context;
    this.read = read;
    this.replies =
        read.reader().isPresent() ? StreamReplies.ofWrite(context) : StreamReplies.ofRead(context);
  }

  private static CommandSpec reading(String name, int arity, boolean writes) {
    return CommandSpec.of(
            new CommandSignature(name, arity, writes, 0, 0, 0, CommandSignature.AFTER_STREAMS),
            (context, arguments) ->
                new StreamReadCommands(context, StreamRead.parse(arguments)).run())
        .withKeys(arguments -> StreamRead.parse(arguments).keys());
  }

  private RedisReply run() {
    List<StreamId> after = new ArrayList<>();
    for (int i = 0; i < read.keys().size(); i++) {
      after.add(resolve(read.keys().get(i), read.ids().get(i)));
    }
    List<RedisReply> streams = new ArrayList<>();
    for (int i = 0; i < after.size() && !replies.isFull(); i++) {
      Bytes key = read.keys().get(i);
      entries.clear();
      boolean included =
          read.reader().isPresent() ? readInGroup(key, after.get(i)) : readAlone(key, after.get(i));
      if (included) {
        streams.add(replies.name(key));
        streams.add(new RedisReply.Array(entries));
      }
    }
    return streams.isEmpty()
        ? RedisReply.NO_ARRAY
        : new RedisReply.Shaped(RedisReply.Shape.KEYED, streams);
  }

  /** The ID after which {@code key} is read; {@link StreamId#MAX} for what is new to a group. */
  private StreamId resolve(Bytes key, Bytes id) {
    Optional<FoundStream> stream = Streams.found(context, key);
    read.reader().ifPresent(reader -> requireGroup(stream, key, reader.group()));
    boolean lastEntry =
        StreamArguments.is(id, '+') && Feature.NEWER_COMMANDS.isEnabledAt(context.level());
    if ((lastEntry || StreamArguments.is(id, '$')) && read.reader().isPresent()) {
      throw RedisSyntaxException.of(
          ("The %1$s ID is meaningless in the context of XREADGROUP: you want to read the history of"
                  + " this consumer by specifying a proper ID, or use the > ID to get new messages. The"
                  + " %1$s ID would just return an empty result set.")
              .formatted(id.toUtf8()));
    }
    if (StreamArguments.is(id, '>') && read.reader().isEmpty()) {
      throw RedisSyntaxException.of(
          "The > ID can be specified only when calling XREADGROUP using the GROUP <group>"
              + " <consumer> option.");
    }
    if (lastEntry) {
      return stream.map(StreamReadCommands::beforeLastEntry).orElse(StreamId.MIN);
    }
    if (StreamArguments.is(id, '$')) {
      return stream.map(found -> found.counters().lastId()).orElse(StreamId.MIN);
    }
    return StreamArguments.is(id, '>') ? StreamId.MAX : StreamArguments.id(id);
  }

  private static StreamId beforeLastEntry(FoundStream stream) {
    List<StreamId> last = new ArrayList<>();
    stream.ids(StreamId.MIN, StreamId.MAX, true, id -> !last.add(id));
    return last.stream().findFirst().flatMap(StreamId::previous).orElse(StreamId.MIN);
  }

  private static void requireGroup(Optional<FoundStream> stream, Bytes key, Bytes name) {
    if (stream.flatMap(found -> found.group(name)).isEmpty()) {
      throw Streams.noKeyOrGroup(key, name, " in XREADGROUP with GROUP option");
    }
  }

  private boolean readAlone(Bytes key, StreamId after) {
    Streams.found(context, key).ifPresent(stream -> readAfter(stream, after, new ArrayList<>()));
    return !entries.isEmpty();
  }

  private void readAfter(FoundStream stream, StreamId after, List<StreamId> ids) {
    stream.entriesAfter(
        after, read.count(), entry -> ids.add(entry.id()) && add(replies.entry(entry)));
  }

  /** Whether another entry may follow this one. */
  private boolean add(RedisReply entry) {
    entries.add(entry);
    return entries.size() < read.count() && !replies.isFull();
  }

  private boolean readInGroup(Bytes key, StreamId after) {
    StreamRead.Reader reader = read.reader().orElseThrow();
    StoredStream stream = Streams.stored(context, key).orElseThrow();
    StoredGroup group = stream.storedGroup(reader.group()).orElseThrow();
    boolean history = !after.equals(StreamId.MAX);
    List<StreamId> fresh = new ArrayList<>();
    if (!history) {
      readAfter(stream, group.lastDelivered(), fresh);
      if (fresh.isEmpty()) {
        return false;
      }
    }
    Streams.see(context, stream, group, reader.consumer());
    if (history) {
      ConsumerGroup.Member consumer = group.consumer(reader.consumer()).orElseThrow();
      group.pending(consumer, after.next().orElseThrow(), old -> deliverAgain(stream, group, old));
    } else {
      deliver(stream, group, fresh);
    }
    Streams.chargePending(context, entries.size(), reader.consumer());
    return true;
  }

  private void deliver(StoredStream stream, StoredGroup group, List<StreamId> ids) {
    Bytes consumer = read.reader().orElseThrow().consumer();
    long now = Streams.nowMillis(context);
    long entriesRead = group.entriesRead();
    for (StreamId id : ids) {
      entriesRead = stream.readWith(entriesRead, id);
      if (!read.noAck() && !context.hasDefect(TestFault.DROP_PENDING)) {
        group.assign(new Pending(group.name(), id, consumer, now, 1));
      }
    }
    group.advance(ids.getLast(), entriesRead);
  }

  private boolean deliverAgain(StoredStream stream, StoredGroup group, Pending old) {
    Optional<Entry> entry = stream.entry(old.id());
    if (entry.isEmpty()) {
      return add(StreamReplies.array(replies.id(old.id()), RedisReply.NO_ARRAY));
    }
    long deliveries = StreamPart.increment(old.deliveries());
    group.assign(
        new Pending(old.group(), old.id(), old.consumer(), Streams.nowMillis(context), deliveries));
    return add(replies.entry(entry.get()));
  }
}
