package io.raftwood.server;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.read.ListAppender;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class ServerMainTest {
  @Test
  void onlyAShutdownThatDoesNotFinishLogsTheStacksOfTheThreads() {
    Logger logger = (Logger) LoggerFactory.getLogger(ServerMain.class);
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    logger.addAppender(log);
    logger.setAdditive(false);
    try {
      assertThat(ServerMain.awaitStop(CompletableFuture.completedFuture(null), Duration.ZERO))
          .isTrue();
      assertThat(log.list).isEmpty();
      assertThat(ServerMain.awaitStop(new CompletableFuture<>(), Duration.ZERO)).isFalse();
    } finally {
      logger.setAdditive(true);
      logger.detachAppender(log);
    }
    String own = "stack of thread " + Thread.currentThread().getName();
    assertThat(log.list.get(0).getFormattedMessage()).contains("did not finish");
    assertThat(log.list)
        .filteredOn(line -> line.getFormattedMessage().equals(own))
        .map(line -> ThrowableProxyUtil.asString(line.getThrowableProxy()))
        .anyMatch(stack -> stack.contains("ServerMain.awaitStop"));
  }
}
