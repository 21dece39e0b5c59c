package io.raftwood.server.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import io.raftwood.server.client.AuditLog;
import org.slf4j.Marker;

/** Lets the lines of the {@link AuditLog} pass at any log level. */
final class AuditLogFilter extends TurboFilter {
  @Override
  public FilterReply decide(
      Marker marker, Logger logger, Level level, String format, Object[] params, Throwable t) {
    return logger.getName().equals(AuditLog.class.getName())
        ? FilterReply.ACCEPT
        : FilterReply.NEUTRAL;
  }
}
