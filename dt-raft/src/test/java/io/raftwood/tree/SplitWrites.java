package io.raftwood.tree;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordKind;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.InternalCommand;
import io.raftwood.redis.ReceiptOwner;
import io.raftwood.redis.RedisReply;
import io.raftwood.slot.SlotRule;
import io.raftwood.tree.model.TreeCommand;
import io.raftwood.tree.model.TreeId;
import io.raftwood.tree.model.TreeResult;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Stream;

/** Random writes of every kind of data, on few names with and without hash tags. */
final class SplitWrites {
  static final List<String> TAGS = List.of("", "{a}", "{mm}", "{tt}", "{zz}");
  static final List<Integer> DATABASES = List.of(0, 7);

  private static final ReceiptOwner OWNER = new ReceiptOwner("n2", 7);
  private static final List<String> CALLS =
      List.of(
          "set K V",
          "set K V px 900",
          "append K V",
          "del K",
          "pexpire K 700",
          "move K 7",
          "hset K V 1 f 2",
          "sadd K V m",
          "zadd K 1 V 2 m",
          "rpush K a b V",
          "lpop K",
          "xadd K * f V",
          "xgroup create K g 0 mkstream");

  private final SplittableRandom random;
  private final SlotRule rule;
  private long serial;

  /** A write for the group with {@code slot}, or for every group. */
  record Write(OptionalInt slot, Function<InMemoryRedis, Object> run) {
    Write(int slot, Function<InMemoryRedis, Object> run) {
      this(OptionalInt.of(slot), run);
    }
  }

  SplitWrites(SplittableRandom random, SlotRule rule) {
    this.random = random;
    this.rule = rule;
  }

  static Bytes table(RecordKind kind, String tag) {
    return kind.inTable() ? Bytes.utf8(tag + kind) : Bytes.EMPTY;
  }

  static <T> RedisReply send(InMemoryRedis store, InternalCommand<T> kind, T fields, int database) {
    Set<CommandFlag> flags =
        kind.equals(InternalCommand.OWNERS)
            ? Set.of()
            : Set.of(CommandFlag.WRITE, CommandFlag.RETURNS_DATA, CommandFlag.LONG_REPLY);
    return store
        .execute(
            new GenericCommand(kind.with(fields, database), List.of(), flags), TestOptions.INLINE)
        .join()
        .value();
  }

  /** Puts back what the older receipts hold. */
  Write settle() {
    InternalCommand.Settle settle =
        new InternalCommand.Settle(OWNER, Math.max(0, serial - 20), List.of());
    return new Write(OptionalInt.empty(), store -> send(store, InternalCommand.SETTLE, settle, 0));
  }

  Write purge() {
    return new Write(
        OptionalInt.empty(),
        store -> ((KvResult.Purged) store.apply(new KvCommand.PurgeExpired(10_000))).more());
  }

  Write next() {
    return switch (random.nextInt(12)) {
      case 0 -> random.nextBoolean() ? purge() : settle();
      case 1 -> pop();
      case 2 -> tree();
      case 3, 4, 5, 6 -> call();
      default -> record();
    };
  }

  private Write record() {
    RecordKind kind = any(List.of(RecordKind.values()));
    RecordId id = new RecordId(kind, table(kind, any(TAGS)), Bytes.utf8(name()));
    int ttl = random.nextInt(3);
    Bytes value =
        kind == RecordKind.SET_MEMBER
            ? Bytes.EMPTY
            : Bytes.utf8("v".repeat(any(List.of(1, 9, 5000))));
    KvCommand put =
        kind == RecordKind.SORTED_SET_MEMBER
            ? new KvCommand.SetScore(id, KvCommand.ScoreChange.ADD, random.nextInt(9), ttl, 0)
            : new KvCommand.Put(id, value, ttl, 0);
    KvCommand command = random.nextInt(4) == 0 ? new KvCommand.Delete(id, 0) : put;
    return new Write(id.placement(rule), store -> store.apply(command));
  }

  private Write call() {
    String key = name();
    List<Bytes> arguments = arguments(any(CALLS).replace("K", key).replace("V", name()));
    int database = any(DATABASES);
    return new Write(rule.slotOf(Bytes.utf8(key)), store -> store.callIn(database, arguments));
  }

  private Write pop() {
    String key = name() + "q";
    String call = any(List.of("blpop K 0", "brpoplpush K K 0")).replace("K", key);
    InternalCommand.Take take = new InternalCommand.Take(OWNER, ++serial, true, arguments(call));
    int database = any(DATABASES);
    return new Write(
        rule.slotOf(Bytes.utf8(key)),
        store ->
            List.of(
                store.callIn(database, arguments("rpush " + key + " e")),
                send(store, InternalCommand.TAKE, take, database)));
  }

  private Write tree() {
    TreeId tree = TreeId.of(name());
    TreeCommand command =
        random.nextInt(6) == 0
            ? new TreeCommand.Drop(tree)
            : new TreeCommand.Insert(
                tree, Bytes.utf8(name()), Bytes.EMPTY, Optional.of(FruitTree.FOUR));
    return new Write(
        tree.slot(0),
        store -> {
          TreeResult result =
              TreeResultCodec.decode(
                  store.apply(Command.of(Family.TREE.id(), TreeCommandCodec.encode(command))));
          // A group and its model have logs of different lengths.
          return result instanceof TreeResult.Dropped ? new TreeResult.Dropped() : result;
        });
  }

  private String name() {
    return any(TAGS) + (char) ('a' + 2 * random.nextInt(13)) + "/";
  }

  private static List<Bytes> arguments(String call) {
    return Stream.of(call.split(" ")).map(Bytes::utf8).toList();
  }

  private <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
