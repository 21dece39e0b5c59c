package io.raftwood.redis;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import io.raftwood.slot.DatabaseKey;
import io.raftwood.slot.RoutingKey;
import io.raftwood.slot.SlotRange;
import io.raftwood.slot.SlotRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * What a command needs in one group, as far as its arguments tell.
 *
 * @param keys each in the database in which the command uses it
 * @param wholeDatabases those of which it needs every key. Database 0 is whole only in a group with
 *     all slots
 * @param database the one that places the command if it needs neither
 */
public record Footprint(List<DatabaseKey> keys, List<Integer> wholeDatabases, int database)
    implements RoutingKey {
  private static final int COPY_OPTIONS = 3;

  /** The footprint of anything but a {@link RedisListing}. */
  public static Footprint of(RedisCommand command) {
    if (command instanceof RedisTransaction transaction) {
      return ofTransaction(transaction);
    }
    int database = command.database();
    if (command instanceof GenericCommand generic) {
      return new Footprint(
          keysOf(generic.flags(), generic.invocation().arguments(), database, generic.keys()),
          wholeDatabasesOf(generic),
          database);
    }
    return new Footprint(in(database, RedisTransaction.keys(command)), List.of(), database);
  }

  private static Footprint ofTransaction(RedisTransaction transaction) {
    List<DatabaseKey> keys = new ArrayList<>();
    Set<Integer> whole = new TreeSet<>();
    transaction
        .watched()
        .keySet()
        .forEach(one -> keys.add(new DatabaseKey(one.database(), one.key())));
    int database = 0;
    for (RedisCommand call : transaction.calls()) {
      Footprint part = of(call);
      keys.addAll(part.keys);
      whole.addAll(part.wholeDatabases);
      database = part.database;
    }
    return new Footprint(keys, List.copyOf(whole), database);
  }

  private static List<Integer> wholeDatabasesOf(GenericCommand call) {
    if (!call.has(CommandFlag.ALL_KEYS) && !call.has(CommandFlag.ALL_GROUPS)) {
      return List.of();
    }
    boolean everywhere =
        call.has(CommandFlag.ALL_GROUPS) || is("flushall", call.invocation().arguments().get(0));
    return List.of(everywhere ? 0 : call.invocation().database());
  }

  /**
   * The {@code keys} among a call's checked {@code arguments}, and the target of a {@code MOVE}.
   */
  public static List<DatabaseKey> keysOf(
      Set<CommandFlag> flags, List<Bytes> arguments, int selected, List<Bytes> keys) {
    int target = targetOf(flags, arguments, selected);
    return target == selected
        ? in(selected, keys)
        : List.of(new DatabaseKey(selected, keys.get(0)), new DatabaseKey(target, keys.getLast()));
  }

  /** The database that a {@code MOVE} or {@code COPY} names; otherwise {@code selected}. */
  public static int targetOf(Set<CommandFlag> flags, List<Bytes> arguments, int selected) {
    int target = selected;
    for (int at : databasePositions(flags, arguments)) {
      target = databaseOr(selected, arguments.get(at));
    }
    return target;
  }

  /** The positions of the {@code arguments} that name a database. */
  public static List<Integer> databasePositions(Set<CommandFlag> flags, List<Bytes> arguments) {
    if (flags.contains(CommandFlag.DATABASE_OPTION)) {
      return IntStream.range(COPY_OPTIONS + 1, arguments.size())
          .filter(at -> is("db", arguments.get(at - 1)))
          .boxed()
          .toList();
    }
    return flags.contains(CommandFlag.DATABASE_ARGUMENT) ? List.of(2) : List.of();
  }

  /** The command itself refuses an argument that is no database. */
  private static int databaseOr(int selected, Bytes argument) {
    return IntStream.range(0, KvLimits.DATABASES)
        .filter(database -> is(Integer.toString(database), argument))
        .findFirst()
        .orElse(selected);
  }

  private static boolean is(String word, Bytes argument) {
    return argument.length() == word.length() && argument.toUtf8().equalsIgnoreCase(word);
  }

  private static List<DatabaseKey> in(int database, List<Bytes> names) {
    List<DatabaseKey> keys = new ArrayList<>(names.size());
    names.forEach(name -> keys.add(new DatabaseKey(database, name)));
    return keys;
  }

  /** A slot of the only group that can have all of it. */
  @Override
  public int placement(SlotRule rule) {
    return keys.isEmpty()
        ? rule.pinOf(wholeDatabases.isEmpty() ? database : wholeDatabases.get(0)).orElse(0)
        : keys.get(0).placement(rule);
  }

  /** Whether the group with {@code slots} has all of it. */
  public boolean liesIn(SlotRange slots, SlotRule rule) {
    return slots.equals(SlotRange.ALL)
        || (slots.contains(placement(rule))
            && wholeDatabases.stream()
                .allMatch(whole -> rule.pinOf(whole).stream().anyMatch(slots::contains))
            && keys.stream().allMatch(key -> slots.contains(key.placement(rule))));
  }
}
