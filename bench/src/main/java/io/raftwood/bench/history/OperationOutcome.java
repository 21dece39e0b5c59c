package io.raftwood.bench.history;

import java.util.Optional;

/** The outcome of an operation, as far as its client knows. */
public sealed interface OperationOutcome {
  /**
   * The operation succeeded.
   *
   * @param version of the record: after a put, before a delete, as read by a get
   * @param value what a get read; empty for writes
   */
  record Done(long version, Optional<String> value) implements OperationOutcome {}

  /** There was no such record; nothing changed. */
  record Absent() implements OperationOutcome {}

  /**
   * The expected version was not met; nothing changed.
   *
   * @param current the record's version, 0 if there is none
   */
  record VersionMismatch(long current) implements OperationOutcome {}

  /** The stored entry is not the expected one; nothing changed. */
  record Kept() implements OperationOutcome {}

  /** The operation may have taken effect, or may do so later, or never. */
  record Unknown() implements OperationOutcome {}

  /** The operation had no effect and never will. */
  record Failed() implements OperationOutcome {}

  /** A write that happened and left the record at {@code version} (or deleted that version). */
  static OperationOutcome written(long version) {
    return new Done(version, Optional.empty());
  }

  /** A get that read {@code value}. */
  static OperationOutcome read(long version, String value) {
    return new Done(version, Optional.of(value));
  }

  /** Whether the outcome is neither unknown nor failed. */
  default boolean definite() {
    return !(this instanceof Unknown) && !(this instanceof Failed);
  }
}
