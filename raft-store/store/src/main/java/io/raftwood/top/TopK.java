package io.raftwood.top;

import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.ToLongFunction;

/** The heaviest of the items that it is offered. Not thread-safe. */
final class TopK<T> {
  private final int count;
  private final Comparator<T> order;
  private final PriorityQueue<T> lightestFirst;

  TopK(int count, ToLongFunction<T> weight) {
    this.count = count;
    this.order = Comparator.comparingLong(weight);
    this.lightestFirst = new PriorityQueue<>(order);
  }

  void offer(T item) {
    if (lightestFirst.size() < count) {
      lightestFirst.add(item);
    } else if (order.compare(item, lightestFirst.element()) > 0) {
      lightestFirst.remove();
      lightestFirst.add(item);
    }
  }

  List<T> heaviestFirst() {
    return lightestFirst.stream().sorted(order.reversed()).toList();
  }
}
