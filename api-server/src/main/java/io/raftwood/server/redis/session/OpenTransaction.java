package io.raftwood.server.redis.session;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.RedisLimits;
import io.raftwood.redis.RedisListing;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.RedisTransaction.Watched;
import io.raftwood.redis.machine.CommandTable;
import io.raftwood.server.client.access.ConnectionUser;
import io.raftwood.server.redis.session.LocalCommand.Within;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * What a connection has put off since {@code MULTI}, and the keys that it watches for it. Confined
 * to the connection's I/O thread.
 */
public final class OpenTransaction {
  /** What a call or a key takes beside its bytes. */
  private static final int OVERHEAD_BYTES = 200;

  /** Up to here the memory is not worth counting. */
  private static final int FREE_BYTES = 16 << 10;

  private final ConnectionMemory memory;
  private final Map<Watched, Long> watched = new HashMap<>();
  private List<ParsedRequest> calls = new ArrayList<>();
  private boolean open;
  private boolean refused;
  private boolean changed;

  /** What the calls and keys have in the log. */
  private long length;

  /** What they take in memory, and how much of that {@link #memory} gave. */
  private long bytes;

  private long granted;

  /** Asks {@code memory} for what many calls need. */
  OpenTransaction(ConnectionMemory memory) {
    this.memory = memory;
  }

  /**
   * What {@code EXEC} has to do.
   *
   * @param refused whether one of the calls was refused, so that none is carried out
   * @param changed whether a watched key is known to have changed
   */
  public record Ended(
      List<ParsedRequest> calls, Map<Watched, Long> watched, boolean refused, boolean changed) {}

  /** Whether {@code MULTI} was called, and nothing yet that ends it. */
  public boolean isOpen() {
    return open;
  }

  /** From now on calls are put off. */
  public void open() {
    open = true;
  }

  /** {@code EXEC} will carry out nothing, so others may have the memory. */
  public void refuse() {
    refused = open;
    if (refused) {
      calls = new ArrayList<>();
      watched.clear();
      release();
    }
  }

  /** Puts {@code call} off. The error says why it cannot be; then {@link #refuse} holds. */
  public Optional<RedisReply.Error> add(ParsedRequest call, ConnectionUser user) {
    Optional<RedisReply.Error> error = refusal(call, user);
    if (error.isEmpty() && refused) {
      memory.release(call.request().granted());
      return error;
    }
    if (error.isEmpty()) {
      error = take(call.request().arguments(), call.request().bytes(), call.request().granted());
    }
    if (error.isPresent()) {
      refuse();
    } else {
      calls.add(call);
    }
    return error;
  }

  private static Optional<RedisReply.Error> refusal(ParsedRequest call, ConnectionUser user) {
    List<Bytes> arguments = call.request().arguments();
    if (call.refusal().isPresent()) {
      // As in Redis: what a known command's words mean is looked at when it is carried out.
      return arguments.isEmpty() || !CommandTable.accepts(arguments)
          ? call.refusal()
          : Optional.empty();
    }
    if (call.own().isPresent()) {
      LocalCommand own = call.own().get();
      return own.takes(arguments)
          ? notWithin(call, own.within() == Within.REFUSED)
          : Optional.of(own.wrongNumber());
    }
    return Refusals.isAllowed(user, call)
        ? notWithin(call, call.data().get() instanceof RedisListing)
        : Optional.of(Refusals.forbidden(user, call.name()).reply());
  }

  /** What asks all groups has no place in the log of one, nor has what must be waited for. */
  private static Optional<RedisReply.Error> notWithin(ParsedRequest call, boolean refused) {
    return refused
        ? Optional.of(
            RedisReply.Error.of(
                call.name().toUpperCase(Locale.ROOT) + " is not allowed inside a transaction"))
        : Optional.empty();
  }

  /**
   * Finds room for something.
   *
   * @param has what it has of the memory already, and leaves to the transaction
   */
  private Optional<RedisReply.Error> take(List<Bytes> arguments, long more, long has) {
    if (calls.size() + watched.size() >= RedisTransaction.PARTS_MAX) {
      return tooMuch(RedisTransaction.PARTS_MAX, "calls and watched keys");
    }
    long longer = length + RedisLimits.callBytes(arguments);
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

  /**
   * Watches {@code key}, unless that is done already.
   *
   * @param revision that it has now
   */
  public Optional<RedisReply.Error> watch(Watched key, long revision) {
    if (watched.containsKey(key)) {
      return Optional.empty();
    }
    Optional<RedisReply.Error> error = take(List.of(key.key()), key.key().length(), 0);
    if (error.isEmpty()) {
      watched.put(key, revision);
    }
    return error;
  }

  /** The watched keys with their revisions. */
  public Map<Watched, Long> watched() {
    return watched;
  }

  /** Whether a key is watched that did not exist. */
  public boolean watchesAbsence() {
    return !changed && watched.containsValue(0L);
  }

  /** Takes note that a watched key has changed. */
  public void noteChange() {
    changed = true;
  }

  /** Whether a watched key is known to have changed. */
  public boolean hasChanged() {
    return changed;
  }

  /** Closes it. What was put off keeps its memory until {@link #settle}. */
  public Ended end() {
    Ended ended = new Ended(calls, Map.copyOf(watched), refused, changed);
    calls = new ArrayList<>();
    watched.clear();
    open = false;
    refused = false;
    changed = false;
    return ended;
  }

  /** Gives back memory that nothing needs any more; after each answer. */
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

  /** Whether the client has begun something that takes the memory of others until it goes on. */
  public boolean isAwaited() {
    return granted > 0 && (open || !watched.isEmpty());
  }
}
