package io.raftwood.raft.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.slot.Ownership;
import io.raftwood.storage.KeyRange;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * A pass over the rows of a range, by which a group counts or trims for a split.
 *
 * @param rows overlaps no other sweep's range of the same phase
 */
public record RowSweep(KeyRange rows, Visitor visitor) {
  /** Deterministic, as {@link Machine#apply}, and of constant work. */
  @FunctionalInterface
  public interface Visitor {
    /** Handles one row; returns further rows that have to be deleted, however many they are. */
    Optional<KeyRange> visit(ApplyContext context, Bytes key, Bytes value);
  }

  /** Deletes those of {@code rows} whose keys are {@code unwanted}. */
  public static RowSweep deleting(KeyRange rows, BiPredicate<Ownership, Bytes> unwanted) {
    return new RowSweep(
        rows,
        (context, key, value) -> {
          if (unwanted.test(context.ownership(), key)) {
            context.batch().delete(key);
          }
          return Optional.empty();
        });
  }
}
