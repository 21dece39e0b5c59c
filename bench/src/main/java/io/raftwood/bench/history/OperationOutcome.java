package io.raftwood.bench.history;

import java.util.Optional;

/** What a client was told, or what it does not know. */
public sealed interface OperationOutcome {
  /**
   * It happened.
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

  /** Something else than what was expected is there; nothing changed. */
  record Kept() implements OperationOutcome {}

  /** It may have happened, may happen later, or never. */
  record Unknown() implements OperationOutcome {}

  /** It certainly did not happen and never will. */
  record Failed() implements OperationOutcome {}

  /** A write that happened and left the record at {@code version} (or deleted that version). */
  static OperationOutcome written(long version) {
    return new Done(version, Optional.empty());
  }

  /** A get that read {@code value}. */
  static OperationOutcome read(long version, String value) {
    return new Done(version, Optional.of(value));
  }

  /** Whether the answer says what happened: neither unknown nor failed. */
  default boolean definite() {
    return !(this instanceof Unknown) && !(this instanceof Failed);
  }
}
