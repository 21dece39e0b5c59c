package io.raftwood.backup;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BackupStatusTest {
  private final BackupStatus expected = BackupStatus.NONE.expecting(10, 100);

  @Test
  void onlyACompleteBackupDefersTheDueTime() {
    assertThat(expected.dueMillis()).isEqualTo(110);
    assertThat(expected.expecting(10, 105).dueMillis()).isEqualTo(110);
    assertThat(expected.completed(105).dueMillis()).isEqualTo(115);
  }

  @Test
  void aScheduleThatIsResumedCountsFromThen() {
    BackupStatus paused = expected.completed(105).expecting(0, 106);
    assertThat(paused.dueMillis()).isZero();
    assertThat(paused.expecting(10, 200).dueMillis()).isEqualTo(210);
  }

  @Test
  void theNextBackupCorrectsAClockThatWasAhead() {
    assertThat(expected.completed(105).completed(50).dueMillis()).isEqualTo(60);
  }

  @Test
  void theFormatsStay() {
    assertThat(BackupStatusMachine.complete(5).payload().toHex()).isEqualTo("01010500");
    assertThat(BackupStatusMachine.expect(7, 5).payload().toHex()).isEqualTo("01000507");
    assertThat(BackupStatus.LAYOUT.encode(expected.completed(105)).toHex()).isEqualTo("01690a64");
  }
}
