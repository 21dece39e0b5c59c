package io.raftwood.redis.machine.command;

/**
 * A seeded pseudorandom generator (SplitMix64) that gives identical numbers on every replica and in
 * every build.
 */
public final class SeededNumbers {
  private long state;

  public SeededNumbers(long seed) {
    this.state = seed;
  }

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
