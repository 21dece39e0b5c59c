package io.raftwood.redis.machine.key;

import static io.raftwood.redis.CommandFlag.DUMP_PAYLOAD;
import static io.raftwood.redis.CommandFlag.FILLS_QUEUE;
import static io.raftwood.redis.CommandFlag.NO_SCRIPT;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.change.EventName;
import io.raftwood.kv.object.BloomArchive;
import io.raftwood.kv.object.Documents;
import io.raftwood.kv.object.Elements;
import io.raftwood.kv.object.FoundObject;
import io.raftwood.kv.object.StoredKey;
import io.raftwood.kv.object.StoredList;
import io.raftwood.kv.object.StoredObject;
import io.raftwood.kv.object.StoredStream;
import io.raftwood.kv.object.StreamArchive;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.kv.redis.ListEnd;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.kv.redis.StreamPart;
import io.raftwood.level.Feature;
import io.raftwood.memory.MemoryMeter;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.machine.command.AbortedException;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.machine.command.CommandSpec;
import io.raftwood.redis.machine.command.FoundNames;
import io.raftwood.redis.machine.command.StoredNames;
import io.raftwood.redis.machine.command.WorkLimit;
import io.raftwood.redis.rdb.DumpPayload;
import io.raftwood.redis.rdb.RdbElement;
import io.raftwood.redis.rdb.RdbKey;
import io.raftwood.redis.rdb.RestoredValue;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.syntax.Replay;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * {@code DUMP} and {@code RESTORE}. The node that receives a {@code RESTORE} replaces its payload
 * by a {@link RestoredValue}. A script has no such node, and so cannot call it.
 */
public final class DumpCommands {
  public static final List<CommandSpec> ALL =
      List.of(
          CommandSpec.read("dump", 2, DumpCommands::dump).since(Feature.DUMPS.level()),
          restoring("restore"),
          // What MIGRATE sends from a node of a Redis Cluster.
          restoring("restore-asking"));

  /** A payload passes through two growing buffers. */
  private static final long DUMP_COPIES = 4;

  /** Encoding an element, or a string of a stream's entry. Each byte costs one more step. */
  private static final long STEPS_PER_STRING = 16;

  private static final RedisReply.Error BUSY =
      new RedisReply.Error("BUSYKEY", "Target key name already exists.");
  private static final RedisReply.Error TOO_LARGE =
      RedisReply.Error.of("the value is too large for DUMP: use 'raftwood export --format rdb'");

  private DumpCommands() {}

  private static CommandSpec restoring(String name) {
    return CommandSpec.write(name, -4, DumpCommands::restore)
        .with(NO_SCRIPT, DUMP_PAYLOAD, FILLS_QUEUE)
        .replayed(Replay.TIMED)
        .since(Feature.DUMPS.level());
  }

  private static RedisReply dump(CommandContext context, Arguments arguments) {
    FoundNames.Name found = context.found().find(arguments.key());
    if (!found.exists()) {
      return RedisReply.NIL;
    }
    if (found.key().isPresent()) {
      MemoryMeter.useValue(found.key().get().length());
      context.account().steps(found.key().get().length());
      return new RedisReply.Bulk(DumpPayload.ofString(found.key().get().value()));
    }
    FoundObject object = found.object().orElseThrow();
    WorkLimit limit = WorkLimit.whole(context.found().context()).refusing(TOO_LARGE);
    limit.expect(object.storedSize());
    Consumer<RdbElement> charge =
        element -> {
          context.account().steps(STEPS_PER_STRING + element.length());
          MemoryMeter.use(DUMP_COPIES * element.length());
          context.account().memory().holdForCall(DUMP_COPIES * element.length());
          limit.take(element.name().concat(element.value()));
        };
    return new RedisReply.Bulk(
        DumpPayload.ofObject(
            object.type(),
            switch (object.type()) {
              case HASH, SET, SORTED_SET, LIST, JSON -> out -> forEach(object, charge.andThen(out));
              case BLOOM -> out -> forEachBlock(object, charge.andThen(out));
              case STREAM -> out -> forEachPart(context, object, charge.andThen(out));
            }));
  }

  private static void forEachPart(
      CommandContext context, FoundObject stream, Consumer<RdbElement> action) {
    StreamArchive.forEach(
        stream,
        part -> {
          if (part instanceof StreamPart.Entry entry) {
            context.account().steps(STEPS_PER_STRING * entry.fields().size());
          }
          action.accept(new RdbElement(part.place().encode(), part.value()));
        });
  }

  private static void forEachBlock(FoundObject filter, Consumer<RdbElement> action) {
    forEach(
        filter,
        block ->
            action.accept(
                new RdbElement(block.name(), BloomArchive.value(filter.detail(), block.value()))));
  }

  private static void forEach(FoundObject object, Consumer<RdbElement> action) {
    try (Elements all = object.all()) {
      while (all.next()) {
        action.accept(new RdbElement(all.name(), all.value(), all.expiryMillis()));
      }
    }
  }

  private static RedisReply restore(CommandContext context, Arguments arguments) {
    Bytes name = arguments.key();
    Bytes ttl = arguments.any();
    RestoredValue value = new RestoredValue(arguments.any());
    Set<String> options = options(arguments);
    if (!options.contains("replace") && context.found().findWithoutValue(name).exists()) {
      return BUSY;
    }
    StoredNames stored = context.stored();
    long now = stored.context().clockMillis();
    long expiry = expiry(Arguments.number(ttl), options.contains("absttl") ? 0 : now);
    try {
      RdbKey key = new RdbKey(context.database(), name, value.type(), expiry);
      if (key.type().filter(type -> type.level() > context.level()).isPresent()) {
        throw new MalformedBytesException("a type of a later level");
      }
      if (!key.isLiveAt(now)) {
        stored.clear(name);
      } else if (key.type().isEmpty()) {
        StoredKey.withoutValue(stored.context(), name)
            .write(value.string(), expiry, EventName.RESTORE);
      } else {
        restoreObject(stored, key, value);
      }
      return RedisReply.OK;
    } catch (MalformedBytesException e) {
      throw new AbortedException(RestoredValue.BAD_FORMAT);
    }
  }

  /** The hints for eviction are checked, and have no effect. */
  private static Set<String> options(Arguments arguments) {
    Set<String> options = new HashSet<>();
    while (arguments.hasNext()) {
      String option = arguments.option();
      options.add(option);
      if (option.equals("idletime") && arguments.hasNext() && !options.contains("freq")) {
        require(arguments.number() >= 0, "Invalid IDLETIME value, must be >= 0");
      } else if (option.equals("freq") && arguments.hasNext() && !options.contains("idletime")) {
        require(
            arguments.number() >>> Byte.SIZE == 0, "Invalid FREQ value, must be >= 0 and <= 255");
      } else if (!option.equals("replace") && !option.equals("absttl")) {
        throw arguments.syntaxError();
      }
    }
    return options;
  }

  private static long expiry(long ttl, long start) {
    require(ttl >= 0, "Invalid TTL value, must be >= 0");
    require(ttl <= Long.MAX_VALUE - start, "invalid expire time in 'restore' command");
    return ttl == 0 ? 0 : start + ttl;
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw RedisSyntaxException.of(otherwise);
    }
  }

  private static void restoreObject(StoredNames stored, RdbKey key, RestoredValue value) {
    WorkLimit limit = stored.workLimit().refusing(RestoredValue.TOO_LARGE);
    value.forEach(element -> limit.take(element.name().concat(element.value())));
    ApplyContext context = stored.context();
    StoredObject object = new StoredObject(context, key.name());
    object.replace(key.type().orElseThrow());
    object.expireAt(key.expiryMillis());
    value.forEach(element -> {
      ElementItem item = element.toItem(key);
      if (!item.isInBounds()
          || element.isLiveAt(context.clockMillis()) && !add(context, object, item)) {
        throw new MalformedBytesException("an invalid or repeated element");
      }
    });
    FoundObject restored = object.found().orElseThrow();
    if (restored.type() == ObjectType.BLOOM && !BloomArchive.isComplete(restored)) {
      throw new MalformedBytesException("a filter lacks blocks");
    }
    object.save(EventName.RESTORE);
  }

  /** Returns false if the object has that element already. */
  private static boolean add(ApplyContext context, StoredObject object, ElementItem item) {
    return switch (item.type()) {
      case HASH, SET, SORTED_SET ->
          object.put(item.element(), item.value(), item.fieldExpiryMillis());
      case LIST -> {
        new StoredList(object).push(ListEnd.RIGHT, List.of(item.value()));
        yield true;
      }
      case STREAM -> StreamArchive.add(new StoredStream(context, object), item);
      case JSON -> Documents.add(object, item);
      case BLOOM -> BloomArchive.add(object, item);
    };
  }
}
