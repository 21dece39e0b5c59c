package io.raftwood.kv.object;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.kv.row.Catalogue;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.storage.Keyspace;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Names that are keys, objects or nothing, in turn, against a plain map. */
class ObjectModelTest {
  private static final long SEED = 35;
  private static final int STEPS = 3_000;

  /** What a name stands for: a key if it has no elements. */
  private record Held(Map<Bytes, Bytes> elements, long expiry, long revision) {
    boolean isKey() {
      return elements.isEmpty();
    }
  }

  private final SplittableRandom random = new SplittableRandom(SEED);
  private final ObjectRun run = new ObjectRun();
  private final Map<Bytes, Held> model = new HashMap<>();

  @Test
  void agreesWithAPlainMap() {
    for (int step = 0; step < STEPS; step++) {
      run.clock += random.nextInt(3);
      model.values().removeIf(held -> held.expiry() != 0 && held.expiry() <= run.clock);
      change(Bytes.utf8("n" + random.nextInt(4)));
      if (step % 20 == 0) {
        String when = "seed " + SEED + " step " + step;
        model.forEach((name, held) -> compare(when, name, held));
        compareTotals(when);
      }
    }
  }

  private void change(Bytes name) {
    switch (random.nextInt(12)) {
      case 0 -> {
        run.put(name);
        model.put(name, new Held(Map.of(), 0, run.revision));
      }
      case 1 -> run.apply(new KvCommand.PurgeExpired(1 + random.nextInt(100)));
      case 2 -> {
        with(name, StoredObject::clearName);
        model.remove(name);
      }
      case 3 -> rename(name, Bytes.utf8("n" + random.nextInt(4)));
      case 4, 5 -> expire(name, run.clock + random.nextInt(200));
      case 6 -> removeElements(name);
      default -> putElements(name);
    }
  }

  private void with(Bytes name, Consumer<StoredObject> change) {
    run.apply(context -> {
      change.accept(new StoredObject(context, name));
      return context;
    });
  }

  private boolean isObject(Bytes name) {
    return model.containsKey(name) && !model.get(name).isKey();
  }

  private void putElements(Bytes name) {
    Map<Bytes, Bytes> put = new TreeMap<>();
    for (int count = 1 + random.nextInt(20); count > 0; count--) {
      put.put(Bytes.utf8("e" + random.nextInt(300)), Bytes.utf8("v" + random.nextInt(9)));
    }
    Held old = isObject(name) ? model.get(name) : new Held(Map.of(), 0, 0);
    with(
        name,
        object -> {
          assertThat(object.found().isPresent()).isEqualTo(isObject(name));
          if (object.found().isEmpty()) {
            object.begin(ObjectType.HASH);
          }
          put.forEach((element, value) ->
              assertThat(object.put(element, value))
                  .isEqualTo(!old.elements().containsKey(element)));
          object.save();
        });
    Map<Bytes, Bytes> elements = new TreeMap<>(old.elements());
    elements.putAll(put);
    model.put(name, new Held(elements, old.expiry(), run.revision));
  }

  private void removeElements(Bytes name) {
    if (!isObject(name)) {
      return;
    }
    Map<Bytes, Bytes> left = new TreeMap<>(model.get(name).elements());
    int keep = random.nextInt(3);
    List<Bytes> removed = left.keySet().stream().skip(keep * 5L).toList();
    with(
        name,
        object -> {
          removed.forEach(element -> assertThat(object.remove(element)).isTrue());
          assertThat(object.remove(Bytes.utf8("none"))).isFalse();
          object.save();
        });
    left.keySet().removeAll(removed);
    if (left.isEmpty()) {
      model.remove(name);
    } else {
      model.put(name, new Held(left, model.get(name).expiry(), run.revision));
    }
  }

  private void expire(Bytes name, long expiry) {
    if (isObject(name)) {
      with(
          name,
          object -> {
            object.expireAt(expiry);
            object.save();
          });
      model.put(name, new Held(model.get(name).elements(), expiry, run.revision));
    }
  }

  private void rename(Bytes from, Bytes to) {
    if (isObject(from) && !from.equals(to)) {
      with(from, object -> object.rename(to));
      Held moved = model.remove(from);
      model.put(to, new Held(moved.elements(), moved.expiry(), run.revision));
    }
  }

  private void compare(String when, Bytes name, Held held) {
    boolean key = FoundKey.find(new QueryContext(run.tablet, run.clock, 4), name).isPresent();
    assertThat(key).as(when).isEqualTo(held.isKey());
    assertThat(run.find(name).isPresent()).as(when).isEqualTo(!held.isKey());
    run.find(name)
        .ifPresent(object -> {
          assertThat(elements(object)).as(when).isEqualTo(held.elements());
          assertThat(object.size()).as(when).isEqualTo(held.elements().size());
          assertThat(object.expiryMillis()).as(when).isEqualTo(held.expiry());
          assertThat(object.modRevision()).as(when).isEqualTo(held.revision());
        });
  }

  private static Map<Bytes, Bytes> elements(FoundObject object) {
    Map<Bytes, Bytes> elements = new TreeMap<>();
    try (Elements all = object.all()) {
      while (all.next()) {
        elements.put(all.name(), all.value());
      }
    }
    return elements;
  }

  /** Once everything is purged, there are the rows of the model and no others. */
  private void compareTotals(String when) {
    while (((KvResult.Purged) run.apply(new KvCommand.PurgeExpired(1000))).more()) {
      // It goes on where it stopped.
    }
    long objects = model.values().stream().filter(held -> !held.isKey()).count();
    long elements = model.values().stream().mapToLong(held -> held.elements().size()).sum();
    assertThat(Catalogue.objects(run.tablet).count()).as(when).isEqualTo(objects);
    assertThat(Catalogue.objects(run.tablet).elements()).as(when).isEqualTo(elements);
    assertThat(Catalogue.totals(run.tablet).keys().count())
        .as(when)
        .isEqualTo(model.size() - objects);
    Map<Integer, Integer> rows = new HashMap<>();
    run.rows().keySet().forEach(key -> rows.merge(key.at(0), 1, Integer::sum));
    assertThat(rows.getOrDefault(Keyspace.ELEMENT.tag(), 0)).as(when).isEqualTo((int) elements);
    int numbers = run.tablet.get(ObjectKeys.LAST_NUMBER).isPresent() ? 1 : 0;
    assertThat(rows.getOrDefault(Keyspace.OBJECT.tag(), 0))
        .as(when)
        .isEqualTo((int) objects + numbers);
    long expiring = model.values().stream().filter(held -> held.expiry() != 0).count();
    assertThat(rows.getOrDefault(Keyspace.EXPIRY.tag(), 0)).as(when).isEqualTo((int) expiring);
  }
}
