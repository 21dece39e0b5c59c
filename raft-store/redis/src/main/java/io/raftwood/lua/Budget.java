package io.raftwood.lua;

import java.util.function.LongConsumer;

/**
 * Counts the steps and the allocated bytes of one run. Work is counted before it is done. Memory is
 * given back only by a {@link Census}, so the counts do not depend on the JVM's collector.
 */
public final class Budget {
  public static final long MAX_STEPS = 10_000_000;
  public static final long MAX_BYTES = 64 << 20;

  static final int STRING_BYTES = 32;
  private static final int RESERVE_STEP_BYTES = 16 << 10;
  private static final int SCANNED_BYTES_PER_STEP = 64;
  private static final int MOVED_VALUES_PER_STEP = 16;
  private static final int CONVERTED_PER_STEP = 4;
  private static final int FRACTION_STEPS = 16;

  /** The allocations between two censuses, while little or nearly all of the memory is live. */
  private static final long CENSUS_BYTES = 4 << 20;

  private static final long CENSUS_BYTES_MIN = 256 << 10;

  private final long maxSteps;
  private final long maxBytes;
  private LongConsumer reserve = more -> {};
  private long steps;
  private long bytes;
  private long reserved;
  private long censusAt = Long.MAX_VALUE;
  private long permanentBytes;
  private long unchargedCharacters;

  public Budget(long maxSteps, long maxBytes) {
    this.maxSteps = maxSteps;
    this.maxBytes = maxBytes;
  }

  public static Budget standard() {
    return new Budget(MAX_STEPS, MAX_BYTES);
  }

  /** A budget for building the tables that runs share. */
  public static Budget unlimited() {
    return new Budget(Long.MAX_VALUE, Long.MAX_VALUE);
  }

  /** Reports allocations in advance to {@code memory}, which may block or throw. */
  public Budget reserving(LongConsumer memory) {
    reserve = memory;
    return this;
  }

  /** Lets garbage stop counting as memory. It then costs steps. */
  public Budget collecting() {
    censusAt = CENSUS_BYTES;
    return this;
  }

  boolean isCensusDue() {
    return bytes > censusAt;
  }

  /**
   * Gives back what is beyond {@code liveBytes}, an upper bound on what the run can still reach.
   */
  void collect(long liveBytes) {
    long live = Math.min(bytes, liveBytes + permanentBytes);
    scan(bytes - live);
    bytes = live;
    long half = Math.max(CENSUS_BYTES_MIN, (maxBytes - live) / 2);
    censusAt = live + Math.min(Math.max(live, CENSUS_BYTES), half);
  }

  /** Counts memory that a census does not see, and that is therefore never given back. */
  void allocatePermanent(long count) {
    allocate(count);
    permanentBytes += count;
  }

  /** The steps so far; never more than the limit. */
  public long steps() {
    return steps;
  }

  /** The bytes so far, less the garbage that was given back; never more than the limit. */
  public long bytes() {
    return bytes;
  }

  public void step(long count) {
    if (count > maxSteps - steps) {
      steps = maxSteps;
      throw new LimitExceededException(LimitExceededException.Limit.STEPS, maxSteps);
    }
    steps += count;
  }

  public void allocate(long count) {
    if (count > maxBytes - bytes) {
      bytes = maxBytes;
      throw new LimitExceededException(LimitExceededException.Limit.BYTES, maxBytes);
    }
    bytes += count;
    if (bytes > reserved) {
      reserve.accept(bytes + RESERVE_STEP_BYTES - reserved);
      reserved = bytes + RESERVE_STEP_BYTES;
    }
  }

  /** Charges for comparing or searching {@code length} bytes. */
  public void scan(long length) {
    step(length / SCANNED_BYTES_PER_STEP);
  }

  /**
   * Charges for going through {@code length} characters one by one. Without garbage collection the
   * limit of memory bounds that, and it is free.
   */
  public void convert(long length) {
    if (censusAt != Long.MAX_VALUE) {
      unchargedCharacters += length;
      step(unchargedCharacters / CONVERTED_PER_STEP);
      unchargedCharacters %= CONVERTED_PER_STEP;
    }
  }

  /** Charges for copying or skipping {@code values} values. */
  public void move(long values) {
    step(values / MOVED_VALUES_PER_STEP);
  }

  /** Counts a string that is about to be created. */
  public void allocateString(long length) {
    allocate(STRING_BYTES + length);
  }

  /** Counts a new string that is no longer than what was counted before it. */
  public String string(String created) {
    allocateString(created.length());
    return created;
  }

  /** {@link Numbers#format(double, int)}, counted. */
  public String format(double number, int digits) {
    if (!Numbers.isShortInteger(number, digits)) {
      expand(number);
    }
    return string(Numbers.format(number, digits));
  }

  /** Counts the exact decimal expansion of a number, which grows with its exponent. */
  public void expand(double number) {
    step(FRACTION_STEPS + (number == 0 ? 0 : Math.abs(Math.getExponent(number)) / 2));
  }

  /** {@link Numbers#parse}, counted. */
  public Double parse(String text) {
    step(1L + text.length());
    return Numbers.parse(text);
  }
}
