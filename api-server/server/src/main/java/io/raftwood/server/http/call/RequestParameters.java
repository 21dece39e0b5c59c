package io.raftwood.server.http.call;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.RequestOptions;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.client.settings.HustdbDialect;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Executor;

/**
 * Reads parameters from a raw query. Default mode refuses what is ambiguous or unreadable; strict
 * mode reads it as the original does: the last of several wins, broken percent-encoding is mended,
 * numbers are read up to the first strange character. docs/api/outcomes.md, "How input is parsed",
 * has all of it. An empty value counts as absent in both. Methods throw {@link
 * RequestRefusedException}.
 */
public final class RequestParameters {
  private final HustdbDialect dialect;

  /** Reads in {@code dialect}. */
  public RequestParameters(HustdbDialect dialect) {
    this.dialect = dialect;
  }

  /** The raw value of {@code name}, never empty. */
  public Optional<String> raw(RawQuery query, String name) {
    if (!dialect.strict() && query.repeats(name)) {
      throw new RequestRefusedException(Outcome.DUPLICATE_PARAMETER, name);
    }
    Optional<String> value = dialect.strict() ? query.last(name) : query.first(name);
    return value.filter(text -> !text.isEmpty());
  }

  /** The percent-decoded value of {@code name}, at most {@code bytesMax} long. */
  public Optional<Bytes> decoded(RawQuery query, String name, int bytesMax) {
    Optional<Bytes> value = raw(query, name).map(text -> decode(text, name));
    if (value.isPresent() && value.get().length() > bytesMax) {
      throw new RequestRefusedException(Outcome.TOO_LONG, name);
    }
    return value;
  }

  /** The percent-decoded value of {@code name}, 1..{@code bytesMax} long. */
  public Bytes required(RawQuery query, String name, int bytesMax) {
    return decoded(query, name, bytesMax)
        .filter(value -> !value.isEmpty())
        .orElseThrow(() -> missing(query, name));
  }

  /** {@code val}: raw, or decoded if the dialect says so. */
  public Optional<Bytes> value(RawQuery query) {
    return raw(query, "val")
        .map(text -> dialect.decodeVal() ? decode(text, "val") : PercentCode.raw(text));
  }

  /** An unsigned 32-bit number; 0 when absent. */
  public long unsigned32(RawQuery query, String name) {
    Optional<String> text = raw(query, name);
    if (text.isEmpty()) {
      return 0;
    }
    return dialect.strict()
        ? NumberText.lenientUnsigned32(text.get())
        : NumberText.unsigned32(text.get()).orElseThrow(() -> malformed(name));
  }

  /** A signed 64-bit number; empty when absent. */
  public OptionalLong signed64(RawQuery query, String name) {
    Optional<String> text = raw(query, name);
    if (text.isEmpty()) {
      return OptionalLong.empty();
    }
    return OptionalLong.of(
        dialect.strict()
            ? NumberText.lenientSigned64(text.get())
            : NumberText.signed64(text.get()).orElseThrow(() -> malformed(name)));
  }

  /** A signed 64-bit number that must be given. */
  public long requiredSigned64(RawQuery query, String name) {
    return signed64(query, name).orElseThrow(() -> missing(query, name));
  }

  /** A number within 0..{@code most} that must be given. */
  public long requiredUpTo(long most, RawQuery query, String name) {
    long value = requiredSigned64(query, name);
    if (value < 0 || value > most) {
      throw malformed(name);
    }
    return value;
  }

  /**
   * {@code true} or {@code 1}, {@code false} or {@code 0}; strict mode takes everything else for
   * false.
   */
  public boolean flag(RawQuery query, String name, boolean ifAbsent) {
    Optional<String> text = raw(query, name);
    if (text.isEmpty()) {
      return ifAbsent;
    }
    boolean yes = text.get().equals("true") || text.get().equals("1");
    boolean no = text.get().equals("false") || text.get().equals("0");
    if (!yes && !no && !dialect.strict()) {
      throw malformed(name);
    }
    return yes;
  }

  /**
   * {@code tb}: 1..{@link KvLimits#TABLE_BYTES_MAX} letters, digits and {@code _:.}, undecoded.
   * Unless strict, also the braces of a hash tag; these and the colon may then be percent-encoded,
   * as most clients do.
   */
  public Bytes table(RawQuery query) {
    String text =
        raw(query, "tb")
            .orElseThrow(() -> new RequestRefusedException(Outcome.MISSING_PARAMETER, "tb"));
    if (text.contains("%") && !dialect.strict()) {
      text = text.replaceAll("%7[Bb]", "{").replaceAll("%7[Dd]", "}").replaceAll("%3[Aa]", ":");
    }
    if (!KvLimits.isTable(text) || dialect.strict() && (text.contains("{") || text.contains("}"))) {
      throw malformed("tb");
    }
    return PercentCode.raw(text);
  }

  /** {@code consistency}; empty when absent. */
  public Optional<ReadConsistency> consistency(RawQuery query) {
    return raw(query, "consistency").map(RequestParameters::consistencyOf);
  }

  /** The options of one of hustdb's own reads that continues on the call's executor. */
  public RequestOptions readOptions(ApiExchange call) {
    return readOptions(call, call.executor());
  }

  /**
   * The options of one of hustdb's own reads: as {@code consistency} says, else by lease, and stale
   * if no leader responds, as its clients expect. They send no batches, which never fall back.
   */
  public RequestOptions readOptions(ApiExchange call, Executor executor) {
    Optional<ReadConsistency> asked = consistency(call.query());
    return readOptions(call, asked, asked.isEmpty() && call.bundle().isEmpty(), executor);
  }

  /** The options of any other read: with the consistency {@code asked}, else by lease. */
  public static RequestOptions readOptions(
      ApiExchange call, Optional<ReadConsistency> asked, Executor executor) {
    return readOptions(call, asked, false, executor);
  }

  private static RequestOptions readOptions(
      ApiExchange call, Optional<ReadConsistency> asked, boolean staleFallback, Executor executor) {
    return new RequestOptions(
        asked.orElse(ReadConsistency.LEASE),
        staleFallback,
        call.deadline(),
        Optional.empty(),
        executor,
        call.bundle());
  }

  /** The options of a write, with its {@code Idempotency-Key} if there is one. */
  public RequestOptions writeOptions(ApiExchange call) {
    Optional<Bytes> idempotencyKey = IdempotencyKey.of(call);
    if (idempotencyKey.isEmpty()) {
      refuseMisspelled(call, Guard.IDEMPOTENCY_KEY);
    }
    return new RequestOptions(
        ReadConsistency.LINEARIZABLE,
        false,
        call.deadline(),
        idempotencyKey,
        call.executor(),
        call.bundle());
  }

  /** Rejects a misspelling of {@code guard} in a write that lacks it. */
  public void refuseMisspelled(ApiExchange call, Guard guard) {
    guard.refuseMisspelled(checkedNames(call));
  }

  /**
   * The names of the parameters that may be refused. Strict mode ignores unknown ones as the
   * original does, except in batches, which the original does not have.
   */
  public List<String> checkedNames(ApiExchange call) {
    return dialect.strict() && call.bundle().isEmpty() ? List.of() : call.query().names();
  }

  /**
   * The original's front end rejects an absent parameter, but passes an empty one on to its storage
   * node, which rejects it differently.
   */
  private RequestRefusedException missing(RawQuery query, String name) {
    boolean passes = dialect.strict() && query.first(name).isPresent();
    return new RequestRefusedException(
        passes ? Outcome.MISSING_MEMBER : Outcome.MISSING_PARAMETER, name);
  }

  private static RequestRefusedException malformed(String name) {
    return new RequestRefusedException(Outcome.MALFORMED_PARAMETER, name);
  }

  /** The consistency called {@code text}. */
  public static ReadConsistency consistencyOf(String text) {
    switch (text) {
      case "linearizable":
        return ReadConsistency.LINEARIZABLE;
      case "lease":
        return ReadConsistency.LEASE;
      case "local":
        return ReadConsistency.LOCAL;
      default:
        throw malformed("consistency");
    }
  }

  private Bytes decode(String text, String name) {
    if (dialect.strict()) {
      return PercentCode.decodeLeniently(text);
    }
    return PercentCode.decode(text)
        .orElseThrow(() -> new RequestRefusedException(Outcome.MALFORMED_ENCODING, name));
  }
}
