package io.raftwood.cli.transfer.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.transfer.cluster.ImportCounts;
import io.raftwood.cli.transfer.item.ImportItem;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.kv.redis.ObjectType;
import java.io.IOException;
import java.nio.file.Files;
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
    assertThatThrownBy(() ->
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
  void importsKeepEachOthersNotesAndThoseOfTheLastRelease() throws IOException {
    Files.writeString(directory.resolve("state.key"), "{\"one:5:6b\":\"database 5, key k\"}\n");
    try (UnfinishedKeys first = runInto("one");
        UnfinishedKeys second = runInto("one")) {
      assertThat(first.claim(KEY)).isFalse();
      first.begin(KEY, () -> new ImportCounts(1, 0, 0, 0, 0));
      assertThatThrownBy(() -> second.claim(KEY)).hasMessageContaining("another import is writing");
      assertThat(second.claim(KEY.in(4))).isFalse();
      second.begin(KEY.in(4), () -> new ImportCounts(1, 0, 0, 0, 0));
      first.forget(KEY);
    }
    try (UnfinishedKeys later = runInto("one")) {
      assertThat(later.claim(KEY)).isFalse();
      assertThat(later.claim(KEY.in(4))).isTrue();
      assertThat(later.claim(KEY.in(5))).isTrue();
    }
    assertThat(directory.toFile().list()).containsExactly("state.key");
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
