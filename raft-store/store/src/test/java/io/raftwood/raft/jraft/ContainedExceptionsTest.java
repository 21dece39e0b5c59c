package io.raftwood.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.raft.jraft.ContainedExceptions.Step;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContainedExceptionsTest {
  @TempDir Path directory;

  @Test
  void anAuditIsAnnouncedThenComparesThenCompactsTheLog() {
    ContainedExceptions contained = start();
    contained.undone(5, 1, new IllegalStateException("a user's value"));
    assertThat(contained.recent())
        .contains("a command of family 1 in entry 5 was undone (IllegalStateException)");
    contained.verified(6);
    assertThat(contained.step()).isEqualTo(Step.ANNOUNCE);
    contained.auditRequested(8);
    contained.verified(7);
    assertThat(contained.wantsCompaction(1)).isFalse();
    assertThat(contained.step()).isEqualTo(Step.COMPARE);
    contained.verified(9);
    assertThat(contained.wantsCompaction(8)).isTrue();
    assertThat(contained.wantsCompaction(9)).isFalse();
    assertThat(contained.step()).isEqualTo(Step.NONE);
    assertThat(start().step()).isEqualTo(Step.NONE);
  }

  @Test
  void theDoubtOutlastsARestart() {
    start().undone(5, 1, new IllegalStateException());
    assertThat(start().step()).isEqualTo(Step.ANNOUNCE);
  }

  @Test
  void aMarkThatCannotBeWrittenIsNoFault() {
    ContainedExceptions contained =
        new ContainedExceptions("g", new ReplicaDirectory(directory.resolve("missing")));
    contained.undone(5, 1, new IllegalStateException());
    assertThat(contained.step()).isEqualTo(Step.ANNOUNCE);
  }

  private ContainedExceptions start() {
    return new ContainedExceptions("g", new ReplicaDirectory(directory));
  }
}
