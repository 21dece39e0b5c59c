package io.raftwood.cli.transfer.follow.changes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.redis.GlobPattern;
import io.raftwood.redis.syntax.RespCodec;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChangeLogTest {
  private static final FollowScope SCOPE =
      new FollowScope(Map.of(3, 5), GlobPattern.ALL, false, () -> JsonDialect.UNKNOWN);
  private static final StreamPosition START = new StreamPosition(100, 0);

  @TempDir Path directory;

  @Test
  void aTransactionIsReadOnlyWhenItsLastByteHasArrived() throws IOException {
    byte[] stream =
        RespCodec.encode(
                List.of(
                    RespCodec.command("MULTI"),
                    RespCodec.command("SELECT", 3),
                    RespCodec.command("INCR", "n"),
                    RespCodec.command("EXEC")))
            .unsafeArray();
    for (int length = 0; length < stream.length; length++) {
      ChangeReader cut =
          new ChangeReader(new ByteArrayInputStream(stream, 0, length), START, SCOPE);
      assertThatThrownBy(cut::next).isInstanceOf(EOFException.class);
    }
    ChangeReader whole = new ChangeReader(new ByteArrayInputStream(stream), START, SCOPE);
    assertThat(whole.next().writes()).extracting(SourceChange.Write::database).containsExactly(5);
    assertThat(whole.position()).isEqualTo(new StreamPosition(100L + stream.length, 3));
  }

  @Test
  void aSegmentStaysUntilAllOfItIsApplied() throws IOException {
    ChangeLog log = new ChangeLog(directory, 100);
    log.append(new byte[8 << 20], 8 << 20);
    long boundary = log.end();
    log.append(new byte[] {1, 2}, 2);

    log.dropBefore(boundary - 1);
    assertThat(new ChangeLog(directory, 100).from(boundary - 1).readAllBytes())
        .containsExactly(0, 1, 2);
    log.dropBefore(log.end());
    assertThat(directory.toFile().list()).containsExactly(boundary + ".changes");
    assertThatThrownBy(() -> new ChangeLog(directory, boundary + 3))
        .hasMessageContaining("truncated");
  }
}
