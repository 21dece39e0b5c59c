package io.raftwood.cli.transfer.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.backup.ArchivePage;
import io.raftwood.bytes.Bytes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TargetKeysTest {
  @Test
  void aNameThatIsLargerThanACallIsSentAlone() {
    List<Bytes> names = List.of(Bytes.utf8("a"), Bytes.wrap(new byte[300_000]), Bytes.utf8("b"));
    List<List<Bytes>> calls = new ArrayList<>();

    TargetKeys.inParts(names, body -> calls.add(ArchivePage.decodeItems(body)));

    assertThat(calls).isEqualTo(names.stream().map(List::of).toList());
  }
}
