package io.raftwood.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.backup.Archive.Landing;
import io.raftwood.bytes.Bytes;
import io.raftwood.change.ChangeSink;
import io.raftwood.fixtures.Seeds;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordItem;
import io.raftwood.kv.redis.DatabaseItem;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.kv.redis.ListIndex;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.kv.redis.ScoreValue;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.storage.StorageBatch;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The elements of one object that follow each other in a command share its upkeep. */
class AdjacentElementsTest {
  private static final List<ObjectType> TYPES =
      List.of(ObjectType.HASH, ObjectType.SET, ObjectType.SORTED_SET, ObjectType.LIST);
  private static final List<RestoreRule> RULES =
      List.of(RestoreRule.RESTORE, RestoreRule.IMPORT, RestoreRule.OVERWRITE);

  private final Random random = new Random(Seeds.chosen());
  private long now = 1_000_000;

  @ParameterizedTest
  @ValueSource(ints = {6, 9, FeatureLevel.NEWEST})
  void theOutcomeIsThatOfSingleItems(int level) {
    RestoredGroup together = new RestoredGroup();
    RestoredGroup single = new RestoredGroup();
    for (int revision = 1; revision <= 80; revision++) {
      now += random.nextInt(20);
      RestoreRule rule = RULES.get(random.nextInt(RULES.size()));
      List<List<Bytes>> units = RestoredGroup.ARCHIVE.units(rule, items());
      assertThat(outcome(together, revision, level, rule, List.of(units)))
          .isEqualTo(outcome(single, revision, level, rule, units.stream().map(List::of).toList()));
      assertThat(together.rows()).isEqualTo(single.rows());
    }
  }

  /** The landings, the events and the debt of purges after {@code calls} of the archive. */
  private List<String> outcome(
      RestoredGroup group,
      long revision,
      int level,
      RestoreRule rule,
      List<List<List<Bytes>>> calls) {
    List<String> outcome = new ArrayList<>();
    ChangeSink changes =
        observed(
            ChangeSink.class,
            ChangeSink.NONE,
            (method, arguments) -> outcome.add(method + Arrays.toString(arguments)));
    StorageBatch batch = group.tablet.newBatch();
    ApplyContext context = new ApplyContext(batch, revision, now, level, changes);
    List<Landing> landings = new ArrayList<>();
    calls.forEach(units -> landings.addAll(RestoredGroup.ARCHIVE.putUnits(context, rule, units)));
    group.tablet.commit(batch);
    outcome.add(landings + " " + context.budget().purgeable());
    return outcome;
  }

  private List<Bytes> items() {
    List<Bytes> items = new ArrayList<>();
    for (int run = 0; run < 4; run++) {
      int key = random.nextInt(TYPES.size());
      Bytes name = Bytes.utf8("k" + key);
      int database = random.nextInt(2);
      long expiry = random.nextInt(3) == 0 ? now + random.nextInt(200) : 0;
      int names = random.nextBoolean() ? 8 : 1000;
      for (int left = random.nextInt(60); left > 0; left--) {
        ObjectType type = TYPES.get(random.nextInt(40) == 0 ? random.nextInt(TYPES.size()) : key);
        Bytes item =
            random.nextInt(300) == 0
                ? new RecordItem(RecordId.key(name), 1, 1, now + 30, name).encode()
                : element(type, name, expiry, random.nextInt(names));
        items.add(
            new DatabaseItem(random.nextInt(40) == 0 ? 1 - database : database, item).encode());
      }
    }
    return items;
  }

  private Bytes element(ObjectType type, Bytes name, long expiry, int number) {
    Bytes value =
        switch (type) {
          case SET -> Bytes.EMPTY;
          case SORTED_SET -> ScoreValue.of(random.nextInt(100));
          default -> Bytes.utf8("v".repeat(random.nextInt(66)));
        };
    return new ElementItem(
            type,
            name,
            1,
            random.nextInt(100),
            expiry,
            type == ObjectType.LIST ? ListIndex.of(number % 8) : Bytes.utf8("e" + number),
            value,
            type == ObjectType.HASH && number % 2 == 0 ? now + random.nextInt(40) : 0)
        .encode();
  }

  @ParameterizedTest
  @EnumSource(names = {"RESTORE", "KEEP", "CONTINUE"})
  void aMemberWritesOnlyItsOwnRows(RestoreRule rule) {
    List<Bytes> members =
        IntStream.range(0, 100)
            .mapToObj(i -> element(ObjectType.SORTED_SET, Bytes.of('z'), 0, i))
            .toList();
    List<String> calls = new ArrayList<>();
    StorageBatch batch =
        observed(
            StorageBatch.class,
            new RestoredGroup().tablet.newBatch(),
            (method, _) -> calls.add(method));
    RestoredGroup.ARCHIVE.putUnits(
        new ApplyContext(batch, 1, now, FeatureLevel.NEWEST),
        rule,
        RestoredGroup.ARCHIVE.units(rule, members));
    // The object's number, head and ranks, and the totals.
    assertThat(calls).filteredOn("put"::equals).hasSize(2 * members.size() + 4);
  }

  private static <T> T observed(Class<T> type, T target, BiConsumer<String, Object[]> observer) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (method.getName().equals("inDatabase")) {
            return InvocationHandler.invokeDefault(proxy, method, arguments);
          }
          observer.accept(method.getName(), arguments);
          return method.invoke(target, arguments);
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }
}
