package io.raftwood.client;

import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * The entries of a range. Each iteration reads them anew, a page at a time as it advances, so it
 * may throw a {@link RaftwoodException} at any step. Later pages see later states.
 */
public final class Entries implements Iterable<Entry> {
  private final Supplier<Pages> pages;

  /** Where one iteration has got to. */
  record Pages(BooleanSupplier more, Supplier<List<Entry>> next) {}

  Entries(Supplier<Pages> pages) {
    this.pages = pages;
  }

  @Override
  public Iterator<Entry> iterator() {
    Pages source = pages.get();
    return new Iterator<>() {
      private Iterator<Entry> page = Collections.emptyIterator();

      @Override
      public boolean hasNext() {
        while (!page.hasNext() && source.more().getAsBoolean()) {
          page = source.next().get().iterator();
        }
        return page.hasNext();
      }

      @Override
      public Entry next() {
        if (!hasNext()) {
          throw new NoSuchElementException();
        }
        return page.next();
      }
    };
  }

  /** The entries in their order, read as lazily. */
  public Stream<Entry> stream() {
    return StreamSupport.stream(spliterator(), false);
  }
}
