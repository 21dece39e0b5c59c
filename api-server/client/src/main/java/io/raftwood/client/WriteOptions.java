package io.raftwood.client;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/** The condition and the expiry of a write. Immutable. */
public final class WriteOptions {
  static final WriteOptions NONE = new WriteOptions(OptionalLong.empty(), Optional.empty());

  /** That of the record, where 0 means that there is none. */
  private final OptionalLong revision;

  private final Optional<Duration> ttl;

  private WriteOptions(OptionalLong revision, Optional<Duration> ttl) {
    this.revision = revision;
    this.ttl = ttl;
  }

  /** Writes only if the record is at this {@linkplain Entry#revision revision}. */
  public static WriteOptions ifRevision(long revision) {
    return new WriteOptions(OptionalLong.of(Condition.requireRevision(revision)), Optional.empty());
  }

  /** Writes only if the record does not exist. */
  public static WriteOptions ifAbsent() {
    return new WriteOptions(OptionalLong.of(0), Optional.empty());
  }

  /** Writes in any case, and lets the record expire after {@code ttl}, rounded up to seconds. */
  public static WriteOptions ttl(Duration ttl) {
    return NONE.expiresIn(ttl);
  }

  /** Also lets the record expire after {@code time}, rounded up to seconds. */
  public WriteOptions expiresIn(Duration time) {
    return new WriteOptions(revision, Optional.of(time));
  }

  Optional<Condition> condition(Call exists) {
    Condition record = new Condition(exists, true);
    return revision.stream()
        .mapToObj(at -> at == 0 ? record.negate() : record.hasRevision(at))
        .findFirst();
  }

  Op applyTo(Op write) {
    return ttl.map(write::expiresIn).orElse(write);
  }
}
