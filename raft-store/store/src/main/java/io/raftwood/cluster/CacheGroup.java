package io.raftwood.cluster;

import java.util.List;

/**
 * A cache group's epoch and voters. Each epoch is a Raft group of its own, which begins empty.
 *
 * @param base the name without epoch
 * @param epoch counts from 1; 0 = none has begun
 * @param founders the voters when the epoch began
 * @param seated the last voter configuration that the meta group knows to be in force
 * @param next a requested configuration that may already be in force; empty = none
 */
public record CacheGroup(
    String base,
    long epoch,
    List<CacheVoter> founders,
    List<CacheVoter> seated,
    List<CacheVoter> next) {
  private static final String EPOCH = "-e";

  public CacheGroup {
    founders = List.copyOf(founders);
    seated = List.copyOf(seated);
    next = List.copyOf(next);
  }

  /** A group that has not begun. */
  public static CacheGroup unborn(String base) {
    return new CacheGroup(base, 0, List.of(), List.of(), List.of());
  }

  /** The name of the present epoch's Raft group. */
  public String name() {
    return epoch == 0 ? base : base + EPOCH + epoch;
  }

  /**
   * Whether {@code name} is that of an epoch of this group before the present one. A later one is
   * not: the map may be an old one.
   */
  public boolean hasLeftBehind(String name) {
    String prefix = base + EPOCH;
    if (!name.startsWith(prefix)) {
      return false;
    }
    String number = name.substring(prefix.length());
    return number.matches("[1-9][0-9]{0,17}") && Long.parseLong(number) < epoch;
  }

  /** Whether {@code member} votes, or may. */
  public boolean seats(CacheMember member) {
    CacheVoter seat = new CacheVoter(member.node(), member.index());
    return seated.contains(seat) || next.contains(seat);
  }

  /** The next epoch, founded by {@code seats}. */
  public CacheGroup begun(List<CacheVoter> seats) {
    return new CacheGroup(base, epoch + 1, seats, seats, List.of());
  }

  /** A copy in which {@code voters} are requested but not yet known to be in force. */
  public CacheGroup asked(List<CacheVoter> voters) {
    return new CacheGroup(base, epoch, founders, seated, voters);
  }

  /** A copy in which {@code voters} are in force. */
  public CacheGroup settled(List<CacheVoter> voters) {
    return new CacheGroup(base, epoch, founders, voters, List.of());
  }
}
