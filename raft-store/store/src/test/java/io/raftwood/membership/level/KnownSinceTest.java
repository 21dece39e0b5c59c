package io.raftwood.membership.level;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KnownSinceTest {
  @TempDir Path directory;
  private long now = 1_000_000_000;

  @Test
  void goesOnOverRestartsOfTheSameBuild() {
    assertThat(open(5)).isZero();
    now += 60_000;
    assertThat(open(6)).isEqualTo(60);
    now += 60_000;
    assertThat(open(7)).isEqualTo(120);
  }

  @Test
  void beginsAnewAfterAnOlderBuild() {
    open(5);
    now += 60_000;
    assertThat(open(7)).as("start 6 left no note").isZero();
  }

  @Test
  void whatCannotBeReadBeginsAnew() throws IOException {
    open(5);
    now += 60_000;
    Files.writeString(directory.resolve("level-known"), "level=2 starts=5 since=x");
    assertThat(open(6)).isZero();
  }

  @Test
  void aClockThatWasSetBackDoesNoHarm() {
    open(5);
    now -= 60_000;
    assertThat(open(6)).isZero();
    now += 10_000;
    assertThat(open(7)).isEqualTo(10);
  }

  private long open(long starts) {
    return KnownSince.open(directory, starts, () -> now).seconds();
  }
}
