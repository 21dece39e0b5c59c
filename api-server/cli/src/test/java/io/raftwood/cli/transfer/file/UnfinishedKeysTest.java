package io.raftwood.cli.transfer.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.transfer.item.ImportItem;
import io.raftwood.kv.ElementItem;
import io.raftwood.kv.ObjectType;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnfinishedKeysTest {
  private static final ImportItem.OfKey KEY =
      new ImportItem.Element(
          3,
          new ElementItem(ObjectType.SET, Bytes.utf8("k"), 0, 0, 0, Bytes.utf8("a"), Bytes.EMPTY));

  @TempDir Path directory;

  private UnfinishedKeys runInto(String cluster) {
    return new UnfinishedKeys(directory.resolve("state"), () -> cluster);
  }

  private void failToBegin(int exitCode) {
    CommandFailedException failure = new CommandFailedException(exitCode, "failed");
    assertThatThrownBy(
            () ->
                runInto("one")
                    .begin(
                        KEY,
                        () -> {
                          throw failure;
                        }))
        .isSameAs(failure);
  }

  @Test
  void aKeyWhoseFirstPieceWasRefusedIsStillTheClients() {
    failToBegin(ExitCode.UNAVAILABLE);
    assertThat(runInto("one").has(KEY)).isFalse();
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void anUnknownOutcomeIsNotedForItsClusterAndDatabaseAlone() {
    failToBegin(ExitCode.UNKNOWN);
    assertThat(runInto("one").has(KEY)).isTrue();
    assertThat(runInto("one").has(KEY.in(4))).isFalse();
    assertThat(runInto("other").has(KEY)).isFalse();
    assertThat(runInto("other").warnings()).isEmpty();
  }
}
