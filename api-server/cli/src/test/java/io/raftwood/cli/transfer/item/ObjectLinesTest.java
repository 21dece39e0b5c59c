package io.raftwood.cli.transfer.item;

import io.raftwood.backup.RestoreRule;
import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.ObjectSample;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Export lines hold all of an object, whatever its type. */
class ObjectLinesTest {
  @ParameterizedTest
  @MethodSource("io.raftwood.fixtures.ObjectSample#all")
  void anImportBringsBackWhatWasExported(ObjectSample sample) {
    List<Bytes> items =
        ObjectSample.backup(sample.storedAs("k")).stream()
            .map(ItemLines::ofRecords)
            .map(line ->
                ((ImportItem.Element) ExportedLine.read(line).orElseThrow()).item().encode())
            .toList();

    sample.assertWhole(ObjectSample.restored(RestoreRule.IMPORT, items), "k");
  }
}
