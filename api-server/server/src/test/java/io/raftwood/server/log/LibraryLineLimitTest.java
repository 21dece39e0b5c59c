package io.raftwood.server.log;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.read.ListAppender;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LibraryLineLimitTest {
  private final LoggerContext context = new LoggerContext();
  private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
  private long now;

  @BeforeEach
  void start() {
    context.setMDCAdapter(new LogbackMDCAdapter());
    context.addTurboFilter(new LibraryLineLimit(List.of("com.alipay"), () -> now));
    context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME).addAppender(lines);
    lines.start();
  }

  @Test
  void sameMessageOfLibraryIsLoggedOnlySoOftenMinute() {
    Logger replicator = context.getLogger("com.alipay.sofa.jraft.core.Replicator");
    for (int attempt = 0; attempt < 50; attempt++) {
      replicator.error("no connection to {}", attempt);
      replicator.trace("not logged, and not counted");
    }
    replicator.error("something else");
    assertThat(lines.list).hasSize(LibraryLineLimit.LINES_A_MINUTE + 1);

    now = Duration.ofMinutes(1).toNanos();
    replicator.error("no connection to {}", 51);
    assertThat(lines.list).hasSize(LibraryLineLimit.LINES_A_MINUTE + 2);
  }

  @Test
  void aResponseToAPeerThatHasClosedItsConnectionIsNoError() {
    Logger bolt = context.getLogger("com.alipay.sofa.common.log");
    bolt.error("Rpc response send failed! id=1", new IOException("Connection reset by peer"));
    assertThat(lines.list).isEmpty();
    bolt.error("Rpc response send failed! id=2", new IllegalStateException("a bug"));
    assertThat(lines.list).hasSize(1);
  }

  @Test
  void ownLinesAreAllLogged() {
    for (int line = 0; line < 50; line++) {
      context.getLogger("io.raftwood.Some").warn("again");
    }
    assertThat(lines.list).hasSize(50);
  }
}
