package io.raftwood.raft.transaction;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.DecimalText;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The predicate of a {@link Transaction} condition on a record. With no field set, the record must
 * exist.
 *
 * @param version the record's version; 0 = there is no such record
 * @param value exactly this one
 * @param min the value is a number, and not below it
 * @param max the value is a number, and not above it
 */
public record Expectation(
    OptionalLong version, Optional<Bytes> value, OptionalLong min, OptionalLong max) {
  /** There is such a record. */
  public static final Expectation EXISTS =
      new Expectation(
          OptionalLong.empty(), Optional.empty(), OptionalLong.empty(), OptionalLong.empty());

  /** Whether {@code found} is as wanted; empty = there is no such record. */
  public boolean isMetBy(Optional<RecordState> found) {
    if (found.isEmpty()) {
      return equals(absence());
    }
    RecordState record = found.get();
    if (record.equals(RecordState.OTHER_TYPE)) {
      return equals(EXISTS);
    }
    return (version.isEmpty() || version.getAsLong() == record.version())
        && (value.isEmpty() || value.get().equals(record.value()))
        && (min.isEmpty() && max.isEmpty() || isBetween(DecimalText.parse(record.value())));
  }

  private static Expectation absence() {
    return new Expectation(
        OptionalLong.of(0), Optional.empty(), OptionalLong.empty(), OptionalLong.empty());
  }

  private boolean isBetween(OptionalLong number) {
    return number.isPresent()
        && number.getAsLong() >= min.orElse(Long.MIN_VALUE)
        && number.getAsLong() <= max.orElse(Long.MAX_VALUE);
  }
}
