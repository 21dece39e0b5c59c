package io.raftwood.membership.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.admin.Alarm;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.raft.CopyProgress;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CopyReportsTest {
  private static final CopyProgress PROGRESS = new CopyProgress(5, 300);
  private static final Bytes MESSAGE =
      CopyReports.message(
          "n2",
          List.of(
              new CopyReports.Replica("a", Optional.of(PROGRESS), Optional.empty()),
              new CopyReports.Replica("b", Optional.empty(), Optional.of("x"))));

  private long nanos;
  private final CopyReports reports = new CopyReports(() -> nanos);

  @Test
  void whatANodeTellsIsKnownUntilItFallsSilent() {
    reports.serve(MESSAGE).join();
    assertThat(reports.progress("n2", "a")).contains(PROGRESS);
    assertThat(reports.progress("n2", "b")).isEmpty();
    assertThat(reports.progress("n1", "a")).isEmpty();
    assertThat(reports.alarms()).containsExactly(new Alarm("copy:b", "x"));
    nanos += CopyReports.MEMORY.toNanos();
    assertThat(reports.progress("n2", "a")).isEmpty();
    assertThat(reports.alarms()).isEmpty();
  }

  @Test
  void aMessageThatIsCutOrInAnotherNodesNameChangesNothing() {
    assertThat(reports.serve(Optional.of("n3"), MESSAGE)).isCompletedExceptionally();
    Bytes cut = Bytes.fromHex(MESSAGE.toHex().substring(0, 2 * MESSAGE.length() - 2));
    assertThatThrownBy(() -> reports.serve(cut)).isInstanceOf(MalformedBytesException.class);
    assertThat(reports.alarms()).isEmpty();
  }
}
