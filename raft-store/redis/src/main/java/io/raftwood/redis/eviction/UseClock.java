package io.raftwood.redis.eviction;

import io.raftwood.redis.eviction.UsageReport.Age;
import java.util.ArrayList;
import java.util.List;

/**
 * When this node has seen the revisions of one group. Revisions of different groups cannot be
 * compared, but ages can. Times are the node's milliseconds, from 1. Not thread-safe.
 */
final class UseClock {
  /** Old points are thinned out, so that an age is too low by at most one part in so many. */
  private static final int PRECISION = 8;

  private final List<Point> points = new ArrayList<>();
  private long now;

  private record Point(long revision, long millis) {}

  /** The group has {@code revision} at {@code millis}, which is later than at the last call. */
  void note(long revision, long millis) {
    now = millis;
    long last = points.isEmpty() ? -1 : points.getLast().revision();
    if (revision < last) {
      points.clear();
    }
    if (revision != last) {
      points.add(new Point(revision, millis));
    }
    for (int i = points.size() - 2; i > 0; i--) {
      long later = points.get(i + 1).millis();
      if ((later - points.get(i - 1).millis()) * PRECISION < now - later) {
        points.remove(i);
      }
    }
  }

  long now() {
    return now;
  }

  /** When {@code revision} was written; 0 if that was before the first {@link #note}. */
  long timeOf(long revision) {
    int low = 0;
    int high = points.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (points.get(middle).revision() < revision) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    if (low == 0) {
      return 0;
    }
    return low == points.size() ? now : points.get(low).millis();
  }

  /** The age of a use at {@code millis}, or at 0. */
  Age ageOf(long millis) {
    return millis == 0
        ? new Age(now - points.get(0).millis(), true)
        : new Age(Math.max(0, now - millis), false);
  }
}
