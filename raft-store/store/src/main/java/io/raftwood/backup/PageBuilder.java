package io.raftwood.backup;

import io.raftwood.bytes.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The builder of one {@link ArchivePage}. For one thread. */
public final class PageBuilder {
  private final int bytesMax;
  private final List<Bytes> items = new ArrayList<>();
  private long bytes;
  private Bytes header = Bytes.EMPTY;

  /** A page that ends after the item that reaches {@code bytesMax}. */
  public PageBuilder(int bytesMax) {
    this.bytesMax = bytesMax;
  }

  /** Prefixes the items added from now on with {@code next}. */
  public void useHeader(Bytes next) {
    header = next;
  }

  /** Adds an item; the page must not be full. */
  public void add(Bytes item) {
    items.add(header.isEmpty() ? item : header.concat(item));
    bytes += header.length() + item.length();
  }

  /** Whether no further item belongs on the page. */
  public boolean isFull() {
    return !items.isEmpty() && bytes >= bytesMax || items.size() == ArchivePage.ITEMS_MAX;
  }

  /** The page; {@code next}: where to resume. */
  public ArchivePage page(Optional<Bytes> next) {
    return new ArchivePage(items, next);
  }
}
