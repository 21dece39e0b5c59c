package io.raftwood.cli.manual;

import io.raftwood.cli.CliRun;
import io.raftwood.fixtures.GeneratedPage;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class CommandLinePageTest {
  @Test
  void thePageIsCurrent() throws IOException {
    GeneratedPage.assertCurrent(
        "docs/reference/command-line.md", CliRun.of("man", "--screens").out());
  }
}
