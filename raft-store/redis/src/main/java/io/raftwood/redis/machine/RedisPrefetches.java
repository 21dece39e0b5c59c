package io.raftwood.redis.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.object.Elements;
import io.raftwood.kv.object.FoundObject;
import io.raftwood.kv.object.StoredObject;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.kv.row.Databases;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.Prefetch;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.Invocation;
import io.raftwood.redis.ObjectRead;
import io.raftwood.redis.ObjectWrite;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.SortedSetRead;
import io.raftwood.redis.SortedSetWrite;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.machine.command.CommandSpec;
import io.raftwood.redis.machine.command.FoundNames;
import io.raftwood.redis.machine.key.KeyReader;
import io.raftwood.redis.machine.key.KeyWriter;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.slot.SlotRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Divides Redis commands into prefetches of one key or element each. */
final class RedisPrefetches {
  /** An object of up to this size lies in a block or two, so it is read whole. */
  private static final int SMALL_OBJECT = 128;

  private RedisPrefetches() {}

  static Prefetch of(RedisWrite write) {
    if (write instanceof RedisWrite.SetMany set) {
      return Prefetch.each(
          set.pairs(), writing(one -> new RedisWrite.SetMany(one, set.ifNoneExists())));
    }
    if (write instanceof RedisWrite.Delete delete) {
      return Prefetch.each(delete.keys(), writing(RedisWrite.Delete::new));
    }
    if (write instanceof ObjectWrite.SetFields set) {
      return Prefetch.firstThenEach(
          set.fields(), writing(one -> new ObjectWrite.SetFields(set.key(), one, set.reply())));
    }
    if (write instanceof ObjectWrite.AddMembers add) {
      return Prefetch.firstThenEach(
          add.members(), writing(one -> new ObjectWrite.AddMembers(add.key(), one)));
    }
    if (write instanceof ObjectWrite.RemoveElements remove) {
      return Prefetch.firstThenEach(
          remove.elements(),
          writing(one -> new ObjectWrite.RemoveElements(remove.type(), remove.key(), one)));
    }
    if (write instanceof SortedSetWrite.Add add) {
      return Prefetch.firstThenEach(
          add.members(),
          writing(
              one -> new SortedSetWrite.Add(add.key(), add.when(), add.than(), add.reply(), one)));
    }
    return withKeys(Prefetch.of(scratch -> write.dispatch(new KeyWriter(scratch))), write.keys());
  }

  static Prefetch of(RedisRead read) {
    if (read instanceof RedisRead.GetMany get) {
      return Prefetch.each(
          get.keys(), (scratch, key) -> new FoundNames(scratch.asQuery()).find(key));
    }
    if (read instanceof ObjectRead.GetFields get) {
      return reading(get.key(), get.fields());
    }
    if (read instanceof ObjectRead.HasElements has) {
      return reading(has.key(), has.elements());
    }
    if (read instanceof SortedSetRead.Scores scores) {
      return reading(scores.key(), scores.members());
    }
    return withKeys(
        Prefetch.of(scratch -> read.dispatch(new KeyReader(scratch.asQuery()))), read.keys());
  }

  /** A script is not run, nor is a command without keys: they may change the node's caches. */
  static Prefetch of(CommandSpec spec, Invocation invocation) {
    List<Bytes> arguments = invocation.arguments();
    List<Bytes> keys = spec.keyFinder().apply(arguments);
    boolean runs =
        !keys.isEmpty() && !spec.has(CommandFlag.SCRIPT) && !spec.has(CommandFlag.DUMP_PAYLOAD);
    Prefetch whole = Prefetch.of(scratch -> run(spec, invocation, scratch));
    return scratch ->
        Stream.concat(
            named(invocation.database(), spec, arguments).run(scratch),
            runs ? Stream.of(whole) : Stream.empty());
  }

  /** Of the keys and elements in {@code arguments}. It costs nothing until it runs. */
  static Prefetch named(int database, CommandSpec spec, List<Bytes> arguments) {
    return in(database, scratch -> divide(spec, arguments).run(scratch));
  }

  private static Prefetch divide(CommandSpec spec, List<Bytes> arguments) {
    if (spec.parser().isPresent()) {
      RedisCommand command = spec.parse(arguments);
      if (command instanceof RedisWrite write) {
        return of(write);
      }
      if (command instanceof RedisRead read) {
        return of(read);
      }
    }
    int first = firstItem(spec, arguments);
    if (first > 0 && first < arguments.size()) {
      // A filter's options may be repeated without bound, and matter only if it has no rows yet.
      List<Bytes> start =
          spec.form().name().equals("bf.insert")
              ? List.of(arguments.get(0), arguments.get(1), arguments.get(first - 1))
              : arguments.subList(0, first);
      return Prefetch.firstThenEach(
          arguments.subList(first, arguments.size()),
          (scratch, item) -> {
            List<Bytes> single = new ArrayList<>(start);
            single.add(item);
            run(spec, new Invocation(single, 0, SlotRange.ALL, 0, Invocation.Mode.NORMAL), scratch);
          });
    }
    List<Bytes> keys = spec.keyFinder().apply(arguments);
    return keys.size() == 1
        ? elements(keys.get(0), arguments.subList(2, arguments.size()))
        : Prefetch.each(keys, RedisPrefetches::lookUp);
  }

  /** Where the items begin, if only the command itself finds the rows of each; else 0. */
  private static int firstItem(CommandSpec spec, List<Bytes> arguments) {
    return switch (spec.form().name()) {
      case "bf.madd", "bf.mexists", "xdel" -> 2;
      case "xack" -> 3;
      case "xclaim" -> 5;
      case "bf.insert" ->
          IntStream.range(3, arguments.size())
              .filter(i -> Arguments.lower(arguments.get(i - 1)).equals("items"))
              .findFirst()
              .orElse(0);
      default -> 0;
    };
  }

  private static void run(CommandSpec spec, Invocation invocation, ApplyContext scratch) {
    new CommandContext(
            new CommandTable.AtLevel(scratch.level()), invocation, scratch, () -> scratch)
        .run(spec, (name, span) -> {});
  }

  static Prefetch in(int database, Prefetch prefetch) {
    return prefetch.in(scratch -> Databases.in(database, scratch));
  }

  private static <T> BiConsumer<ApplyContext, T> writing(Function<List<T>, RedisWrite> command) {
    return (scratch, part) -> command.apply(List.of(part)).dispatch(new KeyWriter(scratch));
  }

  private static Prefetch reading(Bytes key, List<Bytes> elements) {
    return Prefetch.firstThenEach(
        elements,
        (scratch, name) ->
            FoundObject.find(scratch.asQuery(), key).ifPresent(found -> found.has(name)));
  }

  /** The command itself begins with the first key. */
  private static Prefetch withKeys(Prefetch whole, List<Bytes> keys) {
    return keys.size() < 2
        ? whole
        : scratch ->
            Stream.of(Prefetch.each(keys.subList(1, keys.size()), RedisPrefetches::lookUp), whole);
  }

  /** Takes any of {@code arguments} for a field or member: the filters rule out most others. */
  private static Prefetch elements(Bytes key, List<Bytes> arguments) {
    Prefetch each =
        Prefetch.each(arguments, (scratch, name) -> new StoredObject(scratch, key).remove(name));
    return scratch -> lookUp(scratch, key) ? each.run(scratch) : Stream.empty();
  }

  /** Reads a key of any type; returns whether it has fields or members that are left unread. */
  private static boolean lookUp(ApplyContext scratch, Bytes key) {
    Optional<FoundObject> object =
        new FoundNames(scratch.asQuery())
            .findWithoutValue(key)
            .object()
            .filter(found -> !found.type().isSequence());
    if (object.isEmpty() || object.get().size() > SMALL_OBJECT) {
      return object.filter(found -> found.type() != ObjectType.BLOOM).isPresent();
    }
    try (Elements elements = object.get().all()) {
      while (elements.next()) {
        // Passing them is enough.
      }
    }
    return false;
  }
}
