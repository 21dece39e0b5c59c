package io.raftwood.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class FormerBuildTest {
  /** Otherwise CI would build two releases, one of them for nothing. */
  @Test
  void ciBuildsTheReleaseThatItUpgrades() {
    assertThat(Path.of("..", ".ci", "run"))
        .content()
        .contains("former/build " + FormerBuild.upgradedInCi().commit);
  }
}
