package io.raftwood.it.former;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.fixtures.Checkout;
import io.raftwood.it.FormerBuild;
import org.junit.jupiter.api.Test;

class FormerBuildTest {
  /** Otherwise CI would build two releases, one of them for nothing. */
  @Test
  void ciBuildsTheReleaseThatItUpgrades() {
    assertThat(Checkout.path(".ci/run"))
        .content()
        .contains("former/build " + FormerBuild.previous().commit);
  }
}
