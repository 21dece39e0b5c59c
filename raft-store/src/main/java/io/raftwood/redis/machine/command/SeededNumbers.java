package io.raftwood.redis.machine.command;

/**
 * Numbers that only follow from a seed (SplitMix64): the same on every replica, whatever its build.
 */
public final class SeededNumbers {
  private long state;

  public SeededNumbers(long seed) {
    this.state = seed;
  }

  /** Any number. */
  public long next() {
    state += 0x9e3779b97f4a7c15L;
    long mixed = (state ^ state >>> 30) * 0xbf58476d1ce4e5b9L;
    mixed = (mixed ^ mixed >>> 27) * 0x94d049bb133111ebL;
    return mixed ^ mixed >>> 31;
  }

  /** Any number from 0 to below {@code bound}. */
  public int below(int bound) {
    return (int) Long.remainderUnsigned(next(), bound);
  }
}
