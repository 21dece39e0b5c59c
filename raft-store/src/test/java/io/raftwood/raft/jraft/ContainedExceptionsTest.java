package io.raftwood.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContainedExceptionsTest {
  @TempDir Path directory;

  @Test
  void onlyAComparisonBehindTheRequestForAnAuditVerifies() {
    ContainedExceptions contained = start();
    contained.undone(5, 1, new IllegalStateException("a user's value"));
    assertThat(contained.recent())
        .contains("a command of family 1 in entry 5 was undone (IllegalStateException)");
    contained.verified(6);
    assertThat(contained.isUnverified()).as("the others have not been asked").isTrue();
    contained.auditRequested(8);
    contained.verified(7);
    assertThat(contained.isUnverified()).isTrue();
    contained.verified(9);
    assertThat(contained.isUnverified()).isFalse();
    assertThat(start().isUnverified()).isFalse();
  }

  @Test
  void theDoubtOutlastsARestart() {
    start().undone(5, 1, new IllegalStateException());
    assertThat(start().isUnverified()).isTrue();
    assertThat(start().isUnannounced()).isTrue();
  }

  @Test
  void aMarkThatCannotBeWrittenIsNoFault() {
    ContainedExceptions contained =
        new ContainedExceptions("g", new ReplicaDirectory(directory.resolve("missing")));
    contained.undone(5, 1, new IllegalStateException());
    assertThat(contained.isUnverified()).isTrue();
  }

  private ContainedExceptions start() {
    return new ContainedExceptions("g", new ReplicaDirectory(directory));
  }
}
