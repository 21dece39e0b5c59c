package io.raftwood.raft;

import io.raftwood.bytes.Bytes;
import io.raftwood.level.FeatureLevel;
import io.raftwood.level.LevelLimits;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * What a transaction holds in memory, by fixed prices, so that every replica refuses at the same
 * point. Each method throws a {@link WorkAccount.ExceededException} beyond the limit. For one
 * thread.
 */
public final class TransactionMemory {
  /** With the most that a byte of a script takes once it is compiled, this is 16 MiB. */
  private static final int SHARED_BYTES_MAX = 256 << 10;

  private static final int FORMER_CALL_BYTES_MAX = 35 << 20;

  private static final long FORMER_WORK_MAX =
      LevelLimits.of(FeatureLevel.RELEASE_1_0).transactionWork();

  private final long limit;
  private final BooleanSupplier beyondFormerLimits;
  private final Map<Bytes, Object> shared = new HashMap<>();
  private long sharedBytes;
  private long changed;
  private long script;
  private long call;
  private long formerWork;

  /**
   * The limit spares a transaction that stays within the limits of feature level 6, whose memory
   * the size of a request bounds: until it is {@code beyondFormerLimits}, has a longer reply than
   * that level allows, or has read more.
   */
  public TransactionMemory(long limit, BooleanSupplier beyondFormerLimits) {
    this.limit = limit;
    this.beyondFormerLimits = beyondFormerLimits;
  }

  static TransactionMemory unlimited() {
    return new TransactionMemory(Long.MAX_VALUE, () -> false);
  }

  /** Sets the size of its rows, and of the changes that it has reported. */
  public void changed(long bytes) {
    changed = bytes;
    check();
  }

  /** Adds to what the running script holds. */
  public void holdForScript(long bytes) {
    script += bytes;
    check();
  }

  /** Adds to what the running command holds, such as its reply. */
  public void holdForCall(long bytes) {
    call += bytes;
    check();
  }

  /** Adds what feature level 6 charges for a read. */
  void read(long work) {
    formerWork += work;
  }

  /** The transaction's previous step has ended. */
  public void beginStep() {
    script = 0;
    call = 0;
  }

  /** The script's previous command has ended. */
  public void beginCall() {
    call = 0;
  }

  /** What an earlier step has {@linkplain #share shared} under {@code name}. */
  public <T> Optional<T> shared(Bytes name, Class<T> type) {
    return Optional.ofNullable(shared.get(name)).map(type::cast);
  }

  /** Keeps {@code made}, which is made from so many bytes, for later steps if there is room. */
  public boolean share(Bytes name, Object made, int sourceBytes) {
    boolean fits = sharedBytes + sourceBytes <= SHARED_BYTES_MAX;
    if (fits) {
      sharedBytes += sourceBytes;
      shared.put(name, made);
    }
    return fits;
  }

  private void check() {
    if (changed + script + call > limit
        && (call > FORMER_CALL_BYTES_MAX
            || formerWork > FORMER_WORK_MAX
            || beyondFormerLimits.getAsBoolean())) {
      throw new WorkAccount.ExceededException(true);
    }
  }
}
