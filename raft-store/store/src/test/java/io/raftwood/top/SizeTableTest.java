package io.raftwood.top;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import org.junit.jupiter.api.Test;

class SizeTableTest {
  private static SizeTable.Row row(int database, String name, long keys, long bytes) {
    return new SizeTable.Row(
        new Subject(Subject.Kind.KEY, database, Bytes.utf8(name)), keys, bytes);
  }

  @Test
  void aFolderEndsAtTheFirstSeparatorAfterThePrefix() {
    SizeTable table = new SizeTable(Bytes.utf8("a::"), Bytes.utf8("::"));
    table.add(0, Bytes.utf8("a::b::c::d"), 10);
    table.add(0, Bytes.utf8("a::b::"), 20);
    table.add(1, Bytes.utf8("a::b::c"), 7);
    table.add(0, Bytes.utf8("a:::b"), 1);

    assertThat(table.largestFolders())
        .containsExactly(row(0, "a::b::", 2, 30), row(1, "a::b::", 1, 7), row(0, "a::", 1, 1));
    assertThat(table.isPruned()).isFalse();
  }

  @Test
  void theLargestFolderOutlastsManySmallOnes() {
    SizeTable table = new SizeTable(Bytes.EMPTY, Bytes.utf8(":"));
    for (int i = 0; i < 100_000; i++) {
      table.add(0, Bytes.utf8(i % 10 == 0 ? "many:" + i : i + ":x"), i == 777 ? 110 : 10);
    }

    assertThat(table.largestFolders()).hasSize(20).startsWith(row(0, "many:", 10_000, 100_000));
    assertThat(table.largestKeys()).hasSize(20).startsWith(row(0, "777:x", 1, 110));
    assertThat(table.bytes()).isEqualTo(1_000_100);
    assertThat(table.isPruned()).isTrue();
  }
}
