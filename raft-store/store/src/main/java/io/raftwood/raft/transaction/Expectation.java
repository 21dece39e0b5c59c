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
 * @param revision that of the record's last write; 0 = there is no such record
 */
public record Expectation(
    OptionalLong version,
    Optional<Bytes> value,
    OptionalLong min,
    OptionalLong max,
    OptionalLong revision) {
  /** There is such a record. */
  public static final Expectation EXISTS =
      new Expectation(
          OptionalLong.empty(), Optional.empty(), OptionalLong.empty(), OptionalLong.empty());

  /** An expectation of any revision. */
  public Expectation(
      OptionalLong version, Optional<Bytes> value, OptionalLong min, OptionalLong max) {
    this(version, value, min, max, OptionalLong.empty());
  }

  /** The record was last written at {@code revision}. */
  public static Expectation ofRevision(long revision) {
    OptionalLong any = OptionalLong.empty();
    return new Expectation(any, Optional.empty(), any, any, OptionalLong.of(revision));
  }

  /** Whether {@code found} is as wanted; empty = there is no such record. */
  public boolean isMetBy(Optional<RecordState> found) {
    if (found.isEmpty()) {
      return isOfAbsence();
    }
    RecordState record = found.get();
    if (record.equals(RecordState.OTHER_TYPE)) {
      return equals(EXISTS);
    }
    return version.orElse(record.version()) == record.version()
        && revision.orElse(record.revision()) == record.revision()
        && (value.isEmpty() || value.get().equals(record.value()))
        && (min.isEmpty() && max.isEmpty() || isBetween(DecimalText.parse(record.value())));
  }

  private boolean isOfAbsence() {
    return !equals(EXISTS)
        && version.orElse(0) == 0
        && revision.orElse(0) == 0
        && value.isEmpty()
        && min.isEmpty()
        && max.isEmpty();
  }

  private boolean isBetween(OptionalLong number) {
    return number.isPresent()
        && number.getAsLong() >= min.orElse(Long.MIN_VALUE)
        && number.getAsLong() <= max.orElse(Long.MAX_VALUE);
  }
}
