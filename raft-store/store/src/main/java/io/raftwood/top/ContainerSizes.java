package io.raftwood.top;

import java.util.List;

/** Sums up the sizes of tables, or of trees, and keeps the largest. Not thread-safe. */
public final class ContainerSizes {
  private final TopK<Row> largest = new TopK<>(SizeTable.SHOWN, Row::bytes);
  private long count;
  private long bytes;
  private boolean estimated;

  /** A table with its records, or a tree with its entries. */
  public record Row(Subject subject, long records, long bytes, boolean estimated) {}

  public void add(Row row) {
    largest.offer(row);
    count++;
    bytes += row.bytes();
    estimated |= row.estimated();
  }

  public List<Row> largest() {
    return largest.heaviestFirst();
  }

  public long count() {
    return count;
  }

  public long bytes() {
    return bytes;
  }

  /** Whether a sample gave some of the bytes. */
  public boolean isEstimated() {
    return estimated;
  }
}
