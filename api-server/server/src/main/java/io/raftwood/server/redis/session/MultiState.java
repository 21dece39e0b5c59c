package io.raftwood.server.redis.session;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.RedisLimits;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.RedisTransaction.Watched;
import io.raftwood.redis.machine.CommandTable;
import io.raftwood.redis.store.MissingKeys;
import io.raftwood.server.client.access.ConnectionUser;
import io.raftwood.server.redis.session.LocalCommand.Within;
import io.raftwood.watch.EventFeed.Moment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * A connection's transaction: the requests queued since {@code MULTI}, and the watched keys.
 * Confined to the connection's I/O thread.
 */
public final class MultiState {
  /** The heap overhead of a request or key. */
  private static final int OVERHEAD_BYTES = 200;

  /** Transactions up to this size are not counted against the budget. */
  private static final int FREE_BYTES = 16 << 10;

  private final ConnectionMemory memory;
  private final Map<Watched, Long> watched = new HashMap<>();
  private final List<MissingKeys.Watch> missing = new ArrayList<>();
  private List<ParsedRequest> calls = new ArrayList<>();
  private boolean open;
  private boolean refused;
  private boolean closed;

  /** How many {@code WATCH} calls have begun and not succeeded. */
  private int failedWatches;

  private Optional<Integer> selected = Optional.empty();

  /** The size of the requests and keys in the log. */
  private long length;

  /** Their size in memory, and how much of that {@link #memory} has granted. */
  private long bytes;

  private long granted;

  MultiState(ConnectionMemory memory) {
    this.memory = memory;
  }

  /**
   * A closed transaction, as {@code EXEC} receives it.
   *
   * @param missing the watched keys that did not exist
   * @param refused whether one of the calls was refused, so that none is executed
   * @param unguarded whether a {@code WATCH} has failed
   */
  public record Ended(
      List<ParsedRequest> calls,
      Map<Watched, Long> watched,
      List<MissingKeys.Watch> missing,
      boolean refused,
      boolean unguarded) {}

  /** Whether {@code MULTI} was called, and nothing yet that ends it. */
  public boolean isOpen() {
    return open;
  }

  /** Whether no {@code MULTI} or {@code WATCH} bears on the next transaction. */
  public boolean isBlank() {
    return !open && watched.isEmpty() && failedWatches == 0;
  }

  /** The database of the last queued {@code SELECT}. */
  public Optional<Integer> selected() {
    return selected;
  }

  /** The number of queued requests. */
  int size() {
    return calls.size();
  }

  /** The memory of the requests and the watched keys. */
  long bytes() {
    return bytes;
  }

  public void open() {
    open = true;
    selected = Optional.empty();
  }

  /** Aborts an open transaction and releases its memory: {@code EXEC} will execute nothing. */
  public void refuse() {
    refused = open;
    if (refused) {
      calls = new ArrayList<>();
      unwatch();
      release();
    }
  }

  /** Queues {@code call}, or returns the error and {@linkplain #refuse aborts} the transaction. */
  public Optional<RedisReply.Error> add(ParsedRequest call, ConnectionUser user) {
    Optional<RedisReply.Error> error = refusal(call, user);
    if (error.isEmpty() && refused) {
      memory.release(call.request().granted());
      return error;
    }
    if (error.isEmpty()) {
      long logged = RedisLimits.callBytes(call.request().arguments()) + call.channelBytes();
      error = take(logged, call.request().bytes(), call.request().granted());
    }
    if (error.isPresent()) {
      refuse();
    } else {
      calls.add(call);
    }
    return error;
  }

  private Optional<RedisReply.Error> refusal(ParsedRequest call, ConnectionUser user) {
    List<Bytes> arguments = call.request().arguments();
    if (call.refusal().isPresent()) {
      // As in Redis, the arguments of a known command are validated only at execution.
      return call.name().isEmpty() || !CommandTable.accepts(arguments)
          ? call.refusal()
          : Optional.empty();
    }
    if (call.selects().isPresent()) {
      // Refused only at EXEC, it would leave the requests behind it in the wrong database.
      selected = call.selects();
      return Refusals.ofDatabase(user, selected.orElseThrow());
    }
    if (call.own().isPresent()) {
      LocalCommand own = call.own().get();
      return own.takes(arguments)
          ? notWithin(call, own.within() == Within.REFUSED)
          : Optional.of(own.wrongNumber());
    }
    return Refusals.ofData(user, call, selected.orElse(call.database()));
  }

  /** Commands that must be awaited cannot go into one group's log. */
  private static Optional<RedisReply.Error> notWithin(ParsedRequest call, boolean refused) {
    return refused
        ? Optional.of(
            RedisReply.Error.of(
                call.name().toUpperCase(Locale.ROOT) + " is not allowed inside a transaction"))
        : Optional.empty();
  }

  /**
   * Reserves memory for a request or a watched key.
   *
   * @param has the memory that it already holds, which passes to the transaction
   */
  private Optional<RedisReply.Error> take(long logged, long more, long has) {
    if (calls.size() + watched.size() >= RedisTransaction.PARTS_MAX) {
      return tooMuch(RedisTransaction.PARTS_MAX, "calls and watched keys");
    }
    long longer = length + logged;
    if (longer > RedisLimits.CALL_BYTES_MAX) {
      return tooMuch(RedisLimits.CALL_BYTES_MAX, "bytes");
    }
    long whole = bytes + more + OVERHEAD_BYTES;
    long missing = whole > FREE_BYTES ? Math.max(0, whole - granted - has) : 0;
    Optional<RedisReply.Error> error = missing > 0 ? memory.take(missing, whole) : Optional.empty();
    if (error.isEmpty()) {
      length = longer;
      bytes = whole;
      granted += missing + has;
    }
    return error;
  }

  private static Optional<RedisReply.Error> tooMuch(int most, String what) {
    return Optional.of(
        RedisReply.Error.of("a transaction has at most %d %s".formatted(most, what)));
  }

  /** Begins a {@code WATCH}. Unless {@link #endWatch} follows, {@code EXEC} executes nothing. */
  public void beginWatch() {
    failedWatches++;
  }

  /** The {@code WATCH} has all its keys. */
  public void endWatch() {
    failedWatches--;
  }

  /** Watches {@code key} at its current {@code revision}, unless it is already watched. */
  public Optional<RedisReply.Error> watch(Watched key, long revision) {
    if (watched.containsKey(key)) {
      return Optional.empty();
    }
    Optional<RedisReply.Error> error =
        take(RedisLimits.callBytes(List.of(key.key())), key.key().length(), 0);
    if (error.isEmpty()) {
      watched.put(key, revision);
    }
    return error;
  }

  /** Watches {@code key}, which was found missing after {@code since}. */
  public Optional<RedisReply.Error> watchMissing(Watched key, Moment since, MissingKeys keys) {
    boolean known = watched.containsKey(key);
    Optional<RedisReply.Error> error = watch(key, 0);
    if (!known && error.isEmpty() && !closed) {
      missing.add(keys.watch(key, since));
    }
    return error;
  }

  /** The watched keys with their revisions. */
  public Map<Watched, Long> watched() {
    return watched;
  }

  private void unwatch() {
    watched.clear();
    missing.forEach(MissingKeys.Watch::close);
    missing.clear();
  }

  /** The connection has closed, perhaps with a {@code WATCH} in flight. */
  public void close() {
    closed = true;
    missing.forEach(MissingKeys.Watch::close);
  }

  /** Closes the transaction. Its requests keep their memory until {@link #settle}. */
  public Ended end() {
    // A client that watches keys is prepared for nil, and tries again. Others need an error.
    boolean unguarded = failedWatches > 0;
    Ended ended =
        new Ended(
            calls,
            Map.copyOf(watched),
            List.copyOf(missing),
            refused || unguarded && watched.isEmpty(),
            unguarded);
    failedWatches = 0;
    calls = new ArrayList<>();
    unwatch();
    open = false;
    refused = false;
    return ended;
  }

  /** Releases memory that is no longer needed; called after each reply. */
  public void settle() {
    if (!open && watched.isEmpty() && bytes > 0) {
      release();
    }
  }

  private void release() {
    memory.release(granted);
    granted = 0;
    bytes = 0;
    length = 0;
  }

  /** Whether the client holds shared memory until it continues its transaction. */
  public boolean isAwaited() {
    return granted > 0 && (open || !watched.isEmpty());
  }
}
