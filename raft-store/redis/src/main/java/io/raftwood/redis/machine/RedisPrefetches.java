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
import io.raftwood.redis.ObjectWrite;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.SortedSetWrite;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.machine.command.CommandSpec;
import io.raftwood.redis.machine.command.FoundNames;
import io.raftwood.redis.machine.key.KeyReader;
import io.raftwood.redis.machine.key.KeyWriter;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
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
    return withKeys(
        Prefetch.of(scratch -> read.dispatch(new KeyReader(scratch.asQuery()))), read.keys());
  }

  /** A script is not run, nor is a command without keys: they may change the node's caches. */
  static Prefetch of(CommandSpec spec, Invocation invocation) {
    List<Bytes> arguments = invocation.arguments();
    List<Bytes> keys = spec.keyFinder().apply(arguments);
    boolean runs =
        !keys.isEmpty() && !spec.has(CommandFlag.SCRIPT) && !spec.has(CommandFlag.DUMP_PAYLOAD);
    Prefetch whole =
        Prefetch.of(
            scratch ->
                new CommandContext(
                        new CommandTable.AtLevel(scratch.level()),
                        invocation,
                        scratch,
                        () -> scratch)
                    .run(spec, (name, span) -> {}));
    Prefetch named =
        keys.size() == 1
            ? elements(keys.get(0), arguments.subList(2, arguments.size()))
            : Prefetch.each(keys, RedisPrefetches::lookUp);
    return scratch ->
        Stream.concat(
            in(invocation.database(), named).run(scratch),
            runs ? Stream.of(whole) : Stream.empty());
  }

  static Prefetch in(int database, Prefetch prefetch) {
    return prefetch.in(scratch -> Databases.in(database, scratch));
  }

  private static <T> BiConsumer<ApplyContext, T> writing(Function<List<T>, RedisWrite> command) {
    return (scratch, part) -> command.apply(List.of(part)).dispatch(new KeyWriter(scratch));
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
