package io.raftwood.cli.transfer.hustdb;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Collects work until there is enough for one round of requests. Not thread-safe. */
final class Chunks<T> {
  private static final int ITEMS_MAX = 2000;
  private static final long BYTES_MAX = 4 << 20;

  private final Consumer<List<T>> sink;
  private List<T> items = new ArrayList<>();
  private long bytes;

  Chunks(Consumer<List<T>> sink) {
    this.sink = sink;
  }

  void add(T item, long itemBytes) {
    items.add(item);
    bytes += itemBytes;
    if (items.size() == ITEMS_MAX || bytes >= BYTES_MAX) {
      flush();
    }
  }

  void flush() {
    if (!items.isEmpty()) {
      sink.accept(items);
    }
    items = new ArrayList<>();
    bytes = 0;
  }
}
