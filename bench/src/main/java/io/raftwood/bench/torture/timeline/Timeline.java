package io.raftwood.bench.torture.timeline;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The operations, faults and leaders of one run, for its report. Thread-safe. Times are nanoseconds
 * since the timeline was made, from {@link System#nanoTime()}.
 */
public final class Timeline {
  private final long origin = System.nanoTime();
  private final List<Mark> marks = new ArrayList<>();
  private final AtomicLong responded = new AtomicLong();
  private final List<Span> faults = new ArrayList<>();
  private final List<Reign> reigns = new ArrayList<>();
  private final Map<String, Reign> present = new TreeMap<>();

  /** The outcome of an operation. */
  public enum End {
    /** The response was definite. */
    DONE,
    /** The operation certainly had no effect. */
    REFUSED,
    /** The operation may have taken effect. */
    UNKNOWN
  }

  /**
   * One request of a client.
   *
   * @param node the node that received it
   * @param end when the response arrived, or the client gave up
   */
  public record Mark(String workload, int node, long start, long end, End how) {}

  /**
   * One fault.
   *
   * @param name its kind
   * @param detail its target
   * @param end when everything was healed
   */
  public record Span(String name, String detail, long start, long end) {}

  /**
   * A period in which one node was seen to lead a group.
   *
   * @param group the group
   * @param node its leader, empty = none was seen
   * @param term its term
   * @param start when it was first seen
   * @param end when it was last seen
   */
  public record Reign(String group, String node, long term, long start, long end) {}

  public long now() {
    return System.nanoTime() - origin;
  }

  /** Adds an operation that ends now. */
  public synchronized void operation(String workload, int node, long start, End how) {
    marks.add(new Mark(workload, node, start, now(), how));
    if (how == End.DONE) {
      responded.incrementAndGet();
    }
  }

  /** How many operations had a definite response. */
  public long responded() {
    return responded.get();
  }

  /** Adds a fault that ends now. */
  public synchronized void fault(String name, String detail, long start) {
    faults.add(new Span(name, detail, start, now()));
  }

  /** Records which node is seen to lead {@code group} now. */
  public synchronized void leader(String group, String node, long term) {
    long now = now();
    Reign old = present.get(group);
    if (old != null && old.node().equals(node) && old.term() == term) {
      present.put(group, new Reign(group, node, term, old.start(), now));
      return;
    }
    if (old != null) {
      reigns.add(old);
    }
    present.put(group, new Reign(group, node, term, now, now));
  }

  /** All operations, in the order in which they ended. */
  public synchronized List<Mark> marks() {
    return List.copyOf(marks);
  }

  /** All faults that are over. */
  public synchronized List<Span> faults() {
    return List.copyOf(faults);
  }

  /** All reigns, in the order in which they began, by group. */
  public synchronized List<Reign> reigns() {
    List<Reign> all = new ArrayList<>(reigns);
    all.addAll(present.values());
    return all;
  }
}
