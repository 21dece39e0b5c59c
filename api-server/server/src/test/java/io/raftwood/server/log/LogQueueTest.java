package io.raftwood.server.log;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import io.raftwood.fixtures.Await;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LogQueueTest {
  private final CompletableFuture<Void> blocked = new CompletableFuture<>();
  private final CompletableFuture<Void> read = new CompletableFuture<>();
  private final Queue<String> lines = new ConcurrentLinkedQueue<>();

  @Test
  void anOutputThatNobodyReadsHoldsUpNobodyAndItsLossIsCounted() {
    Logger log = logger();
    // On the thread of all timeouts, which a wait must not need.
    new CompletableFuture<String>()
        .completeOnTimeout("first", 50, TimeUnit.MILLISECONDS)
        .thenAccept(log::info)
        .join();
    blocked.join();
    for (int i = 0; i < LogQueue.LINES_MAX + 7; i++) {
      log.info("line {}", i);
    }
    read.complete(null);
    Await.until(
        Duration.ofMinutes(1),
        () -> lines.size() + " lines",
        () -> lines.size() == LogQueue.LINES_MAX + 2);
    assertThat(lines)
        .startsWith("first", "7 lines were dropped, because the log's output was blocked", "line 0")
        .endsWith("line " + (LogQueue.LINES_MAX - 1));
  }

  private Logger logger() {
    LoggerContext context = new LoggerContext();
    context.setMDCAdapter(new LogbackMDCAdapter());
    var output =
        new UnsynchronizedAppenderBase<ILoggingEvent>() {
          @Override
          protected void append(ILoggingEvent event) {
            blocked.complete(null);
            read.join();
            lines.add(event.getFormattedMessage());
          }
        };
    output.start();
    LogQueue queue = new LogQueue(output);
    queue.setContext(context);
    queue.start();
    Logger log = context.getLogger("test");
    log.addAppender(queue);
    return log;
  }
}
