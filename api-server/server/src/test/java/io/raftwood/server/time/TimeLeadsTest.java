package io.raftwood.server.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TimeLeadsTest {
  private static final long START = 1_700_000_000_000L;
  private static final long MINUTE = 60_000;

  private long elapsed;
  private long clockError;
  private final TimeLeads leads =
      new TimeLeads(() -> elapsed * 1_000_000, () -> START + elapsed + clockError);

  @Test
  void anIdleGroupKeepsItsLeadBetweenTwoEntries() {
    assertThat(leadAt(START + 5 * MINUTE)).hasMinutes(5);
    elapsed = 9 * MINUTE;
    assertThat(leadAt(START + 5 * MINUTE)).hasMinutes(5);
    assertThat(leadAt(START + 13 * MINUTE)).hasMinutes(4);
  }

  @Test
  void theLeadOverASlowClockEndsWhenThatIsSet() {
    clockError = -60 * MINUTE;
    assertThat(leadAt(START)).hasMinutes(60);
    clockError = MINUTE;
    assertThat(leadAt(START)).isZero();
  }

  private Duration leadAt(long applied) {
    return leads.of(Map.of("g", applied)).get("g");
  }
}
