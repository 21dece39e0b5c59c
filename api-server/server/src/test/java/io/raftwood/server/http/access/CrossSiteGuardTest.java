package io.raftwood.server.http.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.server.http.framing.FetchMetadata;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A browser's reads over plain HTTP, which name neither their site nor their origin. */
class CrossSiteGuardTest {
  @ParameterizedTest
  @CsvSource({
    "other.example, false, false, true",
    "other.example, false, true, true",
    "other.example, true, true, true",
    "other.example, true, false, false",
    "kv.example:8082, false, false, false",
    "172.18.0.2:8082, false, false, false"
  })
  void anUnknownNamePassesOnlyFromElsewhereToANodeWithPasswords(
      String host, boolean authentication, boolean local, boolean refused) {
    CrossSiteGuard guard = new CrossSiteGuard(Set.of("kv.example"), authentication);
    assertThat(guard.refusal(new FetchMetadata(host, "", ""), local).isPresent())
        .isEqualTo(refused);
  }
}
