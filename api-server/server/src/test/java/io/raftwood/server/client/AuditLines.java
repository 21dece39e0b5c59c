package io.raftwood.server.client;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.LoggerFactory;

/** Collects the lines of the audit log until it is closed. */
public final class AuditLines extends AppenderBase<ILoggingEvent> implements AutoCloseable {
  private final Logger logger = (Logger) LoggerFactory.getLogger(AuditLog.class);
  private final List<String> lines = new ArrayList<>();

  public AuditLines() {
    start();
    logger.setLevel(Level.INFO);
    logger.setAdditive(false);
    logger.addAppender(this);
  }

  @Override
  protected synchronized void append(ILoggingEvent event) {
    // A summary may be that of an earlier test's server.
    if (!event.getFormattedMessage().contains(" repeated=")) {
      lines.add(event.getFormattedMessage().replaceFirst(" address=127.0.0.1 port=[0-9]+", ""));
    }
  }

  /** The lines since the last call, without the client's address. */
  public synchronized List<String> take() {
    List<String> taken = List.copyOf(lines);
    lines.clear();
    return taken;
  }

  @Override
  public void close() {
    logger.detachAppender(this);
    logger.setAdditive(true);
    logger.setLevel(null);
  }
}
