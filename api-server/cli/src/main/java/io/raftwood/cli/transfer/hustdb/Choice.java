package io.raftwood.cli.transfer.hustdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.transfer.hustdb.Entry.Copy;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordItem;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;

/**
 * The copies of a record that a client of hustdb can get, in the order in which the front end asks
 * for them. The higher version is not the newer one: versions begin again after a delete.
 *
 * @param copies none if only other nodes than its masters have the record
 * @param spellings the set of those that lead to its copies
 * @param ambiguous whether another spelling leads to another value
 */
record Choice(List<Copy> copies, int spellings, boolean ambiguous) {
  /** Chooses among {@code all} copies of the record {@code id}. */
  static Choice of(RecordId id, List<Copy> all, Routing routing, IntPredicate isUp) {
    List<Choice> whole = new ArrayList<>(1);
    List<Choice> partial = new ArrayList<>(0);
    routing
        .mastersOf(id)
        .forEach((masters, spellings) -> {
          List<Copy> held = new ArrayList<>(2);
          boolean onBoth = true;
          for (int node : new int[] {masters.first(), masters.second()}) {
            if (isUp.test(node)) {
              onBoth &= addCopyOf(node, all, held);
            }
          }
          if (!held.isEmpty()) {
            (onBoth ? whole : partial).add(new Choice(repaired(held), spellings, false));
          }
        });
    // Pairs overlap, so a spelling that no client uses often leads to one of the two copies.
    return (whole.isEmpty() ? partial : whole)
        .stream().reduce(Choice::or).orElse(new Choice(List.of(), 0, false));
  }

  /** Adds the latest copy that {@code node} has exported, if there is one. */
  private static boolean addCopyOf(int node, List<Copy> all, List<Copy> held) {
    for (Copy copy : all.reversed()) {
      if (copy.node() == node) {
        return held.add(copy);
      }
    }
    return false;
  }

  /** hustdb's repairs store the compressed bytes of a value as if they were the value. */
  private static List<Copy> repaired(List<Copy> held) {
    Copy first = held.getFirst();
    Copy last = held.getLast();
    if (first.deflated() == last.deflated() || !first.value().equals(last.value())) {
      return held;
    }
    return held.stream()
        .map(copy -> new Copy(copy.id(), copy.node(), copy.version(), true, copy.value()))
        .toList();
  }

  private Choice or(Choice other) {
    boolean differs = !copies.getFirst().value().equals(other.copies.getFirst().value());
    return new Choice(copies, spellings | other.spellings, ambiguous || differs);
  }

  /** The record of {@code copy} with {@code expiryMillis}; empty if Raftwood cannot hold it. */
  static Optional<RecordItem> item(Copy copy, long expiryMillis) {
    return (copy.deflated() ? inflated(copy.value()) : Optional.of(copy.value()))
        .filter(value -> value.length() <= KvLimits.VALUE_BYTES_MAX)
        .filter(_ -> copy.id().name().length() <= KvLimits.nameBytesMax(copy.id().kind()))
        .map(value ->
            new RecordItem(copy.id(), Math.max(1, copy.version()), 0, expiryMillis, value));
  }

  private static Optional<Bytes> inflated(Bytes deflated) {
    try (Inflater raw = new Inflater(/* nowrap= */ true);
        InputStream in =
            new InflaterInputStream(new ByteArrayInputStream(deflated.unsafeArray()), raw)) {
      return Optional.of(Bytes.wrap(in.readNBytes(KvLimits.VALUE_BYTES_MAX + 1)));
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
