package io.raftwood.tree;

import static io.raftwood.fixtures.TestOptions.INLINE;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.Seeds;
import io.raftwood.kv.DatabaseGroupClient;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.KvStore;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordItem;
import io.raftwood.kv.ReplicatedKvGroups;
import io.raftwood.kv.ReplicatedKvStore;
import io.raftwood.kv.machine.RecordArchive;
import io.raftwood.kv.redis.DatabaseItem;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.kv.row.Catalogue;
import io.raftwood.kv.row.Databases;
import io.raftwood.kv.row.StoredRecord;
import io.raftwood.kv.row.TreeTotals;
import io.raftwood.kv.scan.ClusterScan;
import io.raftwood.kv.scan.ScanCursor;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.machine.CommandTable;
import io.raftwood.redis.store.ReplicatedRedisStore;
import io.raftwood.slot.Slot;
import io.raftwood.slot.SlotRule;
import io.raftwood.storage.StorageView;
import io.raftwood.tree.model.Fanout;
import io.raftwood.tree.model.TreeCommand;
import io.raftwood.tree.model.TreeEntry;
import io.raftwood.tree.model.TreeId;
import io.raftwood.tree.model.TreeQuery;
import io.raftwood.tree.model.TreeResult;
import io.raftwood.tree.structure.DatabaseTreeItem;
import io.raftwood.tree.structure.TreeItem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Three databases with equal names in each, against a map: through flushes, expiries, changes of
 * pins, splits, and a restore into other groups.
 */
@Tag("compute")
class DatabasesModelTest {
  private static final List<Integer> DATABASES = List.of(0, 3, 15);
  private static final List<String> OWNERS = List.of("a", "{u}b", "{u}c", "longer");
  private static final Fanout SMALL = new Fanout(4, 4);

  private enum Type {
    STRING,
    OBJECT,
    HASH,
    SET,
    SORTED_SET,
    TREE
  }

  /** A tree is in the model under its own name too, with an empty {@code name}. */
  private record Name(int database, Type type, String owner, String name) {}

  private record Value(String text, long expiryMillis) {}

  private final Map<Name, Value> model = new HashMap<>();
  private final Set<String> roots = new HashSet<>();
  private SplittableRandom random;
  private List<Type> types;
  private InMemoryCluster cluster;
  private int pinned;

  static Stream<List<Type>> mixes() {
    List<Type> all = List.of(Type.values());
    return Stream.concat(Stream.of(all, all.reversed()), all.stream().map(List::of));
  }

  @ParameterizedTest
  @MethodSource("mixes")
  void nothingCrossesADatabaseOrIsLostAndSizesAreExact(List<Type> mix) {
    types = mix;
    random = new SplittableRandom(Seeds.chosen() + mix.toString().hashCode());
    SlotRule rule = SlotRule.WHOLE_NAME.withHashTags(random.nextBoolean()).withPin(15, 700);
    cluster = new InMemoryCluster(rule, 1_700_000_000_000L, List.of(0));
    for (int cut : List.of(512, 800, 100)) {
      runAndCheck(150, true);
      settleUnderWrites();
      cluster.prepareSplit(cut);
      settleUnderWrites();
      cluster.split(cut);
      check();
      settleUnderWrites();
      check();
    }
    cluster = cluster.restored(List.of(0, 300, 750));
    check();
    runAndCheck(300, true);
    assertThat(pinned).as("pins that were changed").isPositive();
  }

  private void settleUnderWrites() {
    while (!cluster.isSettled()) {
      runAndCheck(random.nextInt(4), false);
      cluster.tidy();
    }
  }

  private void runAndCheck(int steps, boolean withPins) {
    for (int step = 0; step < steps; step++) {
      int database = pick(DATABASES);
      int choice = random.nextInt(200);
      cluster.pass(100);
      if (choice == 0) {
        flushKeys(database);
      } else if (choice == 1 && database != 0) {
        empty(database);
      } else if (choice < 12 && database != 0 && withPins) {
        changePin(database);
      } else if (choice < 20) {
        cluster.tidy();
      } else {
        write(new Name(database, pick(types), pick(OWNERS), "n" + random.nextInt(25)));
      }
      if (random.nextInt(60) == 0) {
        check();
      }
    }
  }

  private <T> T pick(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  private void flushKeys(int database) {
    assertThat(redis(database, "flushdb")).isEqualTo(RedisReply.OK);
    model
        .keySet()
        .removeIf(
            name -> name.database == database && name.type.ordinal() <= Type.OBJECT.ordinal());
  }

  private void empty(int database) {
    flushKeys(database);
  }

  private void changePin(int database) {
    SlotRule rule = cluster.rule();
    SlotRule next =
        random.nextInt(3) == 0
            ? rule.withoutPin(database)
            : rule.withPin(database, random.nextInt(Slot.COUNT));
    pinned += cluster.change(next).isEmpty() ? 1 : 0;
  }

  private void write(Name name) {
    boolean removes = random.nextInt(4) == 0;
    String text = "v".repeat(1 + random.nextInt(20));
    switch (name.type) {
      case OBJECT -> {
        if (removes) {
          redis(name.database, "hdel", name.owner, name.name);
          model.remove(name);
        } else {
          redis(name.database, "hset", name.owner, name.name, text);
          model.put(name, new Value(text, 0));
        }
      }
      case TREE -> writeTree(name, removes, text);
      default -> writeRecord(name, removes, text);
    }
  }

  private void writeRecord(Name name, boolean removes, String text) {
    RecordId id = id(name);
    long seconds = random.nextInt(3) == 0 ? 1 + random.nextInt(10) : 0;
    Value value =
        new Value(
            switch (name.type) {
              case SET -> "";
              case SORTED_SET -> StoredRecord.scoreValue(text.length()).toUtf8();
              default -> text;
            },
            seconds == 0 ? 0 : cluster.clockMillis() + seconds * 1000);
    KvStore store = new ReplicatedKvStore(DatabaseGroupClient.of(name.database, cluster));
    if (removes || name.type == Type.SORTED_SET) {
      store.execute(new KvCommand.Delete(id, 0), INLINE).join();
      model.remove(name);
    }
    if (!removes) {
      KvCommand command =
          name.type == Type.SORTED_SET
              ? new KvCommand.SetScore(id, KvCommand.ScoreChange.SET, text.length(), seconds, 0)
              : new KvCommand.Put(id, Bytes.utf8(value.text), seconds, 0);
      assertThat(store.execute(command, INLINE).join().value()).isInstanceOf(KvResult.Stored.class);
      model.put(name, value);
    }
  }

  private static RecordId id(Name name) {
    Bytes table = table(name.type, name.owner);
    Bytes member = Bytes.utf8(name.name);
    return switch (name.type) {
      case HASH -> RecordId.field(table, member);
      case SET -> RecordId.member(table, member);
      case SORTED_SET -> RecordId.scored(table, member);
      default -> RecordId.key(Bytes.utf8(name.owner + "/" + name.name));
    };
  }

  private static Bytes table(Type type, String owner) {
    return Bytes.utf8(owner + type.ordinal());
  }

  private void writeTree(Name name, boolean removes, String text) {
    TreeId tree = TreeId.of(name.owner);
    Name itself = new Name(name.database, Type.TREE, name.owner, "");
    Bytes key = Bytes.utf8(name.name);
    Optional<Bytes> old = Optional.ofNullable(model.get(name)).map(found -> Bytes.utf8(found.text));
    if (random.nextInt(40) == 0) {
      tree(name, new TreeCommand.Drop(tree));
      model
          .keySet()
          .removeIf(one -> itself.equals(new Name(one.database, one.type, one.owner, "")));
      return;
    }
    var created = (TreeResult.Created) tree(name, new TreeCommand.Create(tree, SMALL));
    assertThat(created.existed()).isEqualTo(model.put(itself, new Value("", 0)) != null);
    assertThat(created.existed() || roots.add(name.database + " " + created.root()))
        .as("a new ID")
        .isTrue();
    if (removes) {
      tree(name, new TreeCommand.Delete(tree, key, old));
      model.remove(name);
      return;
    }
    Bytes value = Bytes.utf8(text);
    tree(
        name,
        old.isEmpty() && random.nextBoolean()
            ? new TreeCommand.Load(tree, List.of(new TreeEntry(key, value)), Optional.empty())
            : new TreeCommand.SetCas(tree, key, old, value, Optional.empty()));
    model.put(name, new Value(text, 0));
    annotate(name, tree, key, value);
  }

  /** Leaves come and go, and their properties with them, so only the recount knows these. */
  private void annotate(Name name, TreeId tree, Bytes key, Bytes value) {
    TreeStore trees = new ReplicatedTreeStore(name.database, cluster);
    var found = (TreeResult.Found) trees.query(new TreeQuery.Get(tree, key), INLINE).join().value();
    assertThat(found.value()).isEqualTo(value);
    Bytes note = Bytes.utf8("note");
    var old =
        (TreeResult.Property)
            trees.query(new TreeQuery.GetMetaProp(found.leaf(), note), INLINE).join().value();
    assertThat(tree(name, new TreeCommand.CasMetaProp(found.leaf(), note, old.value(), value)))
        .isEqualTo(new TreeResult.PropertySet());
  }

  private TreeResult tree(Name name, TreeCommand command) {
    return new ReplicatedTreeStore(name.database, cluster).execute(command, INLINE).join().value();
  }

  private RedisReply redis(int database, String... arguments) {
    List<Bytes> call = Stream.of(arguments).map(Bytes::utf8).toList();
    return new ReplicatedRedisStore(cluster, new ReplicatedKvGroups(cluster), _ -> true)
        .execute(CommandTable.parse(arguments[0], call, database).orElseThrow(), INLINE)
        .join()
        .value();
  }

  private void check() {
    model.values().removeIf(value -> !isLive(value.expiryMillis));
    // The properties of dead nodes count until they are purged, and no backup has them.
    while (cluster.views().stream().anyMatch(view -> new TreePurger().next(view, 0).isPresent())) {
      cluster.tidy();
    }
    Map<Name, Value> stored = new HashMap<>();
    long[] bytes = new long[KvLimits.DATABASES];
    cluster
        .backup(new RecordArchive())
        .forEach(item -> take(DatabaseItem.decode(item), stored, bytes));
    Map<Long, String> trees = new HashMap<>();
    cluster
        .backup(new TreeArchive())
        .forEach(item -> take(DatabaseTreeItem.decode(item), trees, stored, bytes));
    stored.values().removeIf(value -> !isLive(value.expiryMillis));
    assertThat(stored).isEqualTo(model);
    for (int database : DATABASES) {
      checkListings(database);
      if (database != 0) {
        checkSize(database, bytes[database]);
      }
    }
  }

  private boolean isLive(long expiryMillis) {
    return expiryMillis == 0 || expiryMillis > cluster.clockMillis();
  }

  private static void take(DatabaseItem whole, Map<Name, Value> stored, long[] bytes) {
    int database = whole.database();
    if (ElementItem.isOne(whole.item())) {
      ElementItem field = ElementItem.decode(whole.item());
      Name name =
          new Name(database, Type.OBJECT, field.object().toUtf8(), field.element().toUtf8());
      assertThat(stored.put(name, new Value(field.value().toUtf8(), 0))).isNull();
      return;
    }
    RecordItem item = RecordItem.decode(whole.item());
    String table = item.id().table().toUtf8();
    String[] key = item.id().name().toUtf8().split("/", -1);
    int last = table.length() - 1;
    Name name =
        table.isEmpty()
            ? new Name(database, Type.STRING, key[0], key[1])
            : new Name(
                database,
                Type.values()[table.charAt(last) - '0'],
                table.substring(0, last),
                key[0]);
    assertThat(stored.put(name, new Value(item.value().toUtf8(), item.expiryMillis()))).isNull();
    bytes[database] += (long) item.id().name().length() + item.value().length();
  }

  /** A tree's items follow its header, so {@code trees} has the name of each number by then. */
  private static void take(
      DatabaseTreeItem whole, Map<Long, String> trees, Map<Name, Value> stored, long[] bytes) {
    int database = whole.database();
    switch (whole.item()) {
      case TreeItem.Tree tree when !tree.whole() -> {
        trees.put(tree.root().tree(), tree.id().text());
        Name name = new Name(database, Type.TREE, tree.id().text(), "");
        assertThat(stored.put(name, new Value("", 0))).isNull();
        bytes[database] += tree.id().name().length();
      }
      case TreeItem.Entry entry -> {
        Name name = new Name(database, Type.TREE, trees.get(entry.tree()), entry.key().toUtf8());
        stored.put(name, new Value(entry.value().toUtf8(), 0));
        bytes[database] += (long) entry.key().length() + entry.value().length();
      }
      case TreeItem.Property property ->
          bytes[database] += (long) property.name().length() + property.value().length();
      default -> {}
    }
  }

  private void checkSize(int database, long recounted) {
    long bytes = 0;
    TreeTotals trees = TreeTotals.NONE;
    for (StorageView group : cluster.views()) {
      StorageView rows = Databases.in(database, group);
      bytes += Catalogue.totals(rows).keys().size() + Catalogue.tableRecords(rows).size();
      trees = trees.plus(Catalogue.trees(rows));
    }
    assertThat(bytes + trees.bytes()).as("bytes of database " + database).isEqualTo(recounted);
    List<Name> ofTrees = names(database, Type.TREE).toList();
    assertThat(trees.count()).isEqualTo(ofTrees.stream().filter(one -> one.name.isEmpty()).count());
    assertThat(trees.count() + trees.entries()).isEqualTo(ofTrees.size());
  }

  private Stream<Name> names(int database, Type type) {
    return model.keySet().stream().filter(one -> one.database == database && one.type == type);
  }

  /** Requests must find what is stored: it has to be in the group to which they are routed. */
  private void checkListings(int database) {
    KvGroups groups = new ReplicatedKvGroups(cluster).in(database);
    KvStore store = new ReplicatedKvStore(DatabaseGroupClient.of(database, cluster));
    for (Type type : List.of(Type.STRING, Type.HASH, Type.SET, Type.SORTED_SET)) {
      List<RecordId> ids = names(database, type).map(DatabasesModelTest::id).toList();
      List<Bytes> tables =
          type == Type.STRING
              ? List.of(Bytes.EMPTY)
              : OWNERS.stream().map(owner -> table(type, owner)).toList();
      assertThat(tables.stream().flatMap(table -> scan(groups, table)))
          .containsExactlyInAnyOrderElementsOf(ids);
      for (RecordId id : ids) {
        assertThat(store.query(new KvQuery.Exist(id), INLINE).join().value())
            .isInstanceOfAny(KvResult.Exists.class, KvResult.Expiring.class);
      }
    }
    TreeStore trees = new ReplicatedTreeStore(database, cluster);
    List<TreeId> ids =
        names(database, Type.TREE)
            .filter(one -> one.name.isEmpty())
            .map(one -> TreeId.of(one.owner))
            .toList();
    TreeQuery.ListTrees all = new TreeQuery.ListTrees(Bytes.EMPTY, 100);
    assertThat(
            groups.groups().stream()
                .flatMap(group ->
                    trees.list(group.slots().from(), all, INLINE).join().value().trees().stream()))
        .containsExactlyInAnyOrderElementsOf(ids);
    for (TreeId id : ids) {
      assertThat(trees.query(new TreeQuery.GetRoot(id), INLINE).join().value())
          .isInstanceOf(TreeResult.Root.class);
    }
  }

  private static Stream<RecordId> scan(KvGroups groups, Bytes table) {
    List<RecordId> ids = new ArrayList<>();
    Optional<ScanCursor> next = Optional.empty();
    do {
      var request = new ClusterScan.Request(table, Bytes.EMPTY, next, 5, false);
      ClusterScan.Page page = ClusterScan.page(groups, request, INLINE).join().value();
      page.records().forEach(record -> ids.add(record.id()));
      next = page.next();
    } while (next.isPresent());
    return ids.stream();
  }
}
