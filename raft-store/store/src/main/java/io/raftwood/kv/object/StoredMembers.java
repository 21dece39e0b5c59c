package io.raftwood.kv.object;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.kv.redis.ScoreValue;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.level.Feature;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.MeteredBatch;
import io.raftwood.storage.StorageBatch;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The part of a {@link StoredObject} that writes the members of a set or sorted set. */
public final class StoredMembers {
  private final StorageBatch batch;
  private final StoredObject object;
  private final BranchBuffer branches;

  /** Earlier levels charge for a member's row even if the command knows its score. */
  private final boolean rereads;

  /** Earlier levels charge for looking up each first member, and for scanning full parts. */
  private final boolean fillsAtOnce;

  StoredMembers(ApplyContext context, StoredObject object, BranchBuffer branches) {
    this.batch = context.batch();
    this.object = object;
    this.branches = branches;
    this.rereads = !Feature.FEWER_LOOKUPS.isEnabledAt(context.level());
    this.fillsAtOnce = Feature.RANK_SHORTCUTS.isEnabledAt(context.level());
  }

  private ObjectRow head() {
    return object.row().orElseThrow();
  }

  private Bytes key(Bytes member) {
    return ObjectKeys.element(head().number(), member);
  }

  private Optional<Bytes> read(Bytes key) {
    return batch.get(key).map(FieldRow::value);
  }

  private static Bytes row(Bytes score) {
    return score.isEmpty() ? Bytes.EMPTY : FieldRow.encode(0, 0, score);
  }

  /** Returns whether the member is new. */
  boolean put(Bytes member, Bytes score) {
    Bytes key = key(member);
    Optional<Bytes> old = read(key);
    write(key, member, old, score);
    return old.isEmpty();
  }

  /** Sets the score of a member whose {@code old} one has just been read; empty = it is new. */
  public void setScore(Bytes member, Optional<Double> old, double score) {
    Bytes key = key(member);
    write(key, member, rereads ? read(key) : old.map(ScoreValue::of), ScoreValue.of(score));
  }

  /** Adds the first members of a sorted set by their {@link ScoreOrder} places, one for each. */
  public void fill(List<Bytes> given) {
    if (!fillsAtOnce || given.isEmpty()) {
      given.forEach(place -> put(place.slice(Double.BYTES), place.slice(0, Double.BYTES)));
      return;
    }
    List<Bytes> places = given.stream().sorted().distinct().toList();
    // RocksDB takes rows several times as fast if they come in the order of their keys.
    long[] byKey = new long[places.size()];
    Arrays.setAll(byKey, i -> keyOrder(places.get(i)) << Integer.SIZE | i);
    Arrays.sort(byKey);
    for (long index : byKey) {
      Bytes place = places.get((int) index);
      object.elements().add(key(place.slice(Double.BYTES)), row(place.slice(0, Double.BYTES)));
    }
    new ScoreRows(head(), branches).fill(batch, places);
    object.change(head().plus(places.size()), 0);
  }

  /** The highest 31 bits of what orders the key of the member at {@code place}. */
  private static long keyOrder(Bytes place) {
    return ObjectKeys.place(place.slice(Double.BYTES)) / (ObjectKeys.PLACES >>> Integer.SIZE - 1);
  }

  private void write(Bytes key, Bytes member, Optional<Bytes> old, Bytes score) {
    ObjectRow row = head().plus(old.isEmpty() ? 1 : 0);
    if (row.type() == ObjectType.SET) {
      if (old.isEmpty() || rereads || MeteredBatch.chargesWrites(batch)) {
        object.elements().put(key, old.map(StoredMembers::row), Bytes.EMPTY);
      }
      object.change(row, 0);
      return;
    }
    object.elements().put(key, old.map(StoredMembers::row), row(score));
    row = ScoreBands.added(row, score.concat(member));
    object.change(order(row, member, old, Optional.of(score)), old.isPresent() ? 1 : 0);
  }

  /** Returns whether there was such a member. */
  boolean remove(Bytes member) {
    Bytes key = key(member);
    Optional<Bytes> old = read(key);
    if (old.isPresent()) {
      object.elements().remove(key, row(old.get()));
      ObjectRow row = head().plus(-1);
      boolean sorted = row.type() == ObjectType.SORTED_SET;
      object.change(sorted ? order(row, member, old, Optional.empty()) : row, 1);
    }
    return old.isPresent();
  }

  /** Removes the members that a scan has found at these {@linkplain ScoreOrder places}. */
  public void removeAt(List<Bytes> places) {
    if (rereads) {
      places.forEach(place -> remove(place.slice(Double.BYTES)));
      return;
    }
    ObjectRow row = head();
    new ScoreRows(row, branches).remove(batch, places);
    for (Bytes place : places) {
      object.elements().remove(key(place.slice(Double.BYTES)), row(place.slice(0, Double.BYTES)));
      row = ScoreBands.removed(row, place);
    }
    object.change(row.plus(-places.size()), places.size());
  }

  /** Keeps the members in the order of their scores; returns the head after that. */
  private ObjectRow order(ObjectRow row, Bytes member, Optional<Bytes> old, Optional<Bytes> next) {
    new ScoreRows(row, branches).move(batch, member, old, next);
    return old.map(score -> ScoreBands.removed(row, score.concat(member))).orElse(row);
  }
}
