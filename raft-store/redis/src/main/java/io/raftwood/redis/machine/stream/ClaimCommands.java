package io.raftwood.redis.machine.stream;

import static io.raftwood.redis.CommandFlag.ALLOWED_WHEN_FULL;
import static io.raftwood.redis.CommandFlag.CURSOR_FIRST;
import static io.raftwood.redis.CommandFlag.LONG_REPLY;
import static io.raftwood.redis.CommandFlag.RETURNS_DATA;
import static io.raftwood.redis.CommandFlag.TAKES_JOBS;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.object.StoredGroup;
import io.raftwood.kv.object.StoredStream;
import io.raftwood.kv.redis.StreamId;
import io.raftwood.kv.redis.StreamPart;
import io.raftwood.kv.redis.StreamPart.Entry;
import io.raftwood.kv.redis.StreamPart.Pending;
import io.raftwood.redis.RedisLimits;
import io.raftwood.redis.RedisNumbers;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.machine.command.CommandSpec;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.syntax.StreamArguments;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** {@code XCLAIM} and {@code XAUTOCLAIM}. For one command. */
public final class ClaimCommands {
  public static final List<CommandSpec> ALL =
      List.of(
          CommandSpec.write("xclaim", -6, ClaimCommands::claim)
              .with(RETURNS_DATA, LONG_REPLY, ALLOWED_WHEN_FULL, TAKES_JOBS),
          CommandSpec.write("xautoclaim", -6, ClaimCommands::claimIdle)
              .with(RETURNS_DATA, LONG_REPLY, ALLOWED_WHEN_FULL, TAKES_JOBS, CURSOR_FIRST));

  private static final long DEFAULT_COUNT = 100;
  private static final long COUNT_MAX = Long.MAX_VALUE / 16;

  /** {@code XAUTOCLAIM} looks at this many pending entries for each that it may claim. */
  private static final int LOOKS_PER_CLAIM = 10;

  private final CommandContext context;
  private final StoredStream stream;
  private final StoredGroup group;
  private final Bytes consumer;
  private final Options options;
  private final StreamReplies replies;
  private final List<RedisReply> claimed = new ArrayList<>();

  /** The IDs that were pending although their entries are gone. */
  private final List<RedisReply> gone = new ArrayList<>();

  private int looks;
  private StreamId cursor = StreamId.MIN;

  /** The options of both commands. */
  private static final class Options {
    private final long nowMillis;
    private long minIdleMillis;
    private long deliveredMillis;
    private long deliveries = -1;
    private long count = DEFAULT_COUNT;
    private boolean force;
    private boolean justId;
    private StreamId lastId = StreamId.MIN;

    Options(long nowMillis) {
      this.nowMillis = nowMillis;
      this.deliveredMillis = nowMillis;
    }

    void readOfClaim(Arguments arguments) {
      Bytes option = arguments.any();
      String name = Arguments.lower(option);
      boolean isFlag = name.equals("force") || name.equals("justid");
      switch (isFlag || arguments.hasNext() ? name : "") {
        case "force" -> force = true;
        case "justid" -> justId = true;
        case "idle" -> deliveredAt(nowMillis - number(arguments, "IDLE"));
        case "time" -> deliveredAt(number(arguments, "TIME"));
        case "retrycount" -> deliveries = number(arguments, "RETRYCOUNT");
        case "lastid" -> lastId = StreamArguments.id(arguments.any());
        default ->
            throw RedisSyntaxException.of(
                "Unrecognized XCLAIM option '" + Arguments.shown(option) + "'");
      }
    }

    /** A client's clock may be ahead, so an impossible time is no error. */
    private void deliveredAt(long millis) {
      deliveredMillis = millis < 0 || millis > nowMillis ? nowMillis : millis;
    }

    private static long number(Arguments arguments, String option) {
      return StreamArguments.number(
          arguments.any(), "Invalid " + option + " option argument for XCLAIM");
    }

    void readOfAutoclaim(Arguments arguments) {
      switch (arguments.option()) {
        case "count" -> count = RedisNumbers.whole(arguments.any()).orElse(0);
        case "justid" -> justId = true;
        default -> throw arguments.syntaxError();
      }
      if (count < 1 || count > COUNT_MAX) {
        throw RedisSyntaxException.of("COUNT must be > 0");
      }
    }
  }

  private ClaimCommands(
      CommandContext context, Bytes key, Bytes groupName, Bytes consumer, Options options) {
    Optional<StoredStream> found = Streams.stored(context, key);
    this.group =
        found
            .flatMap(one -> one.storedGroup(groupName))
            .orElseThrow(() -> Streams.noKeyOrGroup(key, groupName, ""));
    this.stream = found.orElseThrow();
    this.context = context;
    this.consumer = StreamArguments.name(consumer);
    this.options = options;
    this.replies = StreamReplies.ofWrite(context);
  }

  private static RedisReply claim(CommandContext context, Arguments arguments) {
    Options options = new Options(Streams.nowMillis(context));
    ClaimCommands claim =
        new ClaimCommands(context, arguments.key(), arguments.any(), arguments.any(), options);
    options.minIdleMillis =
        StreamArguments.number(arguments.any(), "Invalid min-idle-time argument for XCLAIM");
    Arguments.requireElements(arguments.left());
    List<StreamId> ids = new ArrayList<>();
    while (arguments.hasNext() && StreamId.parse(arguments.peek(), 0).isPresent()) {
      ids.add(StreamArguments.id(arguments.any()));
    }
    while (arguments.hasNext()) {
      options.readOfClaim(arguments);
    }
    if (claim.group.lastDelivered().isBefore(options.lastId)) {
      claim.group.advance(options.lastId, claim.group.entriesRead());
    }
    ids.forEach(id -> claim.take(id, claim.group.findPending(id)));
    return new RedisReply.Array(claim.claimed);
  }

  private static RedisReply claimIdle(CommandContext context, Arguments arguments) {
    Bytes key = arguments.key();
    Bytes group = arguments.any();
    Bytes consumer = arguments.any();
    Options options = new Options(Streams.nowMillis(context));
    options.minIdleMillis =
        StreamArguments.number(arguments.any(), "Invalid min-idle-time argument for XAUTOCLAIM");
    StreamId from = StreamArguments.start(arguments.any());
    while (arguments.hasNext()) {
      options.readOfAutoclaim(arguments);
    }
    ClaimCommands claim = new ClaimCommands(context, key, group, consumer, options);
    claim.group.pending(from, claim::look);
    return StreamReplies.array(
        StreamReplies.text(claim.cursor),
        new RedisReply.Array(claim.claimed),
        new RedisReply.Array(claim.gone));
  }

  /** Whether {@code XAUTOCLAIM} goes on after this entry. */
  private boolean look(Pending entry) {
    long looksMax = Math.min(options.count * LOOKS_PER_CLAIM, RedisLimits.KEYS_MAX);
    if (looks++ == looksMax || claimed.size() + gone.size() == options.count || replies.isFull()) {
      cursor = entry.id();
      return false;
    }
    take(entry.id(), Optional.of(entry));
    return true;
  }

  private void take(StreamId id, Optional<Pending> old) {
    if (old.isEmpty() && !options.force) {
      return;
    }
    // The stream's counters cannot tell that the entry is there: XSETID and imports set them.
    Optional<Supplier<Entry>> entry = stream.lazyEntry(id);
    if (entry.isEmpty()) {
      old.ifPresent(this::forget);
    } else if (old.isEmpty() || old.get().idleMillis(options.nowMillis) >= options.minIdleMillis) {
      assign(id, entry.get(), old.map(Pending::deliveries).orElse(1L));
    }
  }

  private void forget(Pending entry) {
    Streams.chargePending(context, 1, entry.consumer());
    group.acknowledge(entry.id());
    gone.add(replies.id(entry.id()));
  }

  private void assign(StreamId id, Supplier<Entry> entry, long deliveriesBefore) {
    if (claimed.isEmpty()) {
      Streams.see(context, stream, group, consumer);
    }
    long counted = options.justId ? deliveriesBefore : StreamPart.increment(deliveriesBefore);
    long deliveries = options.deliveries >= 0 ? options.deliveries : counted;
    Streams.chargePending(context, 1, consumer);
    group.assign(new Pending(group.name(), id, consumer, options.deliveredMillis, deliveries));
    claimed.add(options.justId ? replies.id(id) : replies.entry(entry.get()));
  }
}
