package io.raftwood.server.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class AuditLogTest {
  private final List<String> lines = new ArrayList<>();
  private final List<Runnable> timers = new ArrayList<>();
  private final AuditLog log = new AuditLog(lines::add, timers::add);

  private void add(String user, int database, boolean refused, String before) {
    InetSocketAddress client =
        new InetSocketAddress(InetAddress.getLoopbackAddress(), lines.size());
    log.add(
        new AuditEvent(
            user,
            client,
            "flush",
            " databases=" + database,
            refused ? "refused" : "ok",
            refused,
            before));
  }

  @Test
  void aFloodOfRefusalsIsCountedAndHidesNoChange() {
    for (int i = 0; i < 10_000; i++) {
      add("u" + i % 200, i, true, "");
    }
    int logged = AuditLog.KINDS_MAX * AuditLog.LINES_MAX;
    assertThat(lines).hasSize(logged);
    lines.clear();
    for (int i = 0; i < 3 * AuditLog.KINDS_MAX; i++) {
      add("u0", i, false, "");
    }
    assertThat(lines).hasSize(3 * AuditLog.KINDS_MAX);
    lines.clear();
    assertThat(timers).hasSize(1);
    timers.get(0).run();
    assertThat(
            lines.stream()
                .mapToInt(line -> Integer.parseInt(line.replaceFirst(".* repeated=", "")))
                .sum())
        .isEqualTo(10_000 - logged);
  }

  @Test
  void repeatedFlushesKeepTheirFirstAndLastPositions() {
    for (int i = 1; i <= 150; i++) {
      add("shop", 1, false, "data-0=" + i);
    }
    timers.remove(0).run();
    assertThat(lines)
        .hasSize(AuditLog.FLUSH_LINES_MAX + 1)
        .last()
        .asString()
        .endsWith(" repeated=50 before=data-0=101 before-last=data-0=150");
    add("shop", 1, false, "data-0=151");
    assertThat(lines).last().asString().endsWith(" before=data-0=151");
    assertThat(timers).hasSize(1);
  }

  @Test
  void aValueIsOneBoundedWord() {
    assertThat(AuditEvent.field("name", Bytes.utf8("a user=b\n\"é%")))
        .isEqualTo(" name=a%20user%3Db%0A%22%C3%A9%25");
    assertThat(AuditEvent.field("n", Bytes.utf8("x".repeat(999))))
        .isEqualTo(" n=" + "x".repeat(256) + "...");
  }
}
