package io.raftwood.server.log;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.core.spi.ContextAwareBase;
import io.raftwood.server.config.LogConfig;
import io.raftwood.server.config.SettingValues;

/**
 * Logback's configuration until {@link Logging} is called, found by the service loader: warnings as
 * text on standard error. Without it logback would print everything from DEBUG on to standard
 * output.
 */
public final class StartupLogging extends ContextAwareBase implements Configurator {
  /** System property: {@code true} = log nothing, for commands whose output is their result. */
  public static final String SILENT = "raftwood.log.silent";

  /** For the service loader. */
  public StartupLogging() {}

  @Override
  public ExecutionStatus configure(LoggerContext context) {
    if (Boolean.getBoolean(SILENT)) {
      Logging.silence(context);
    } else {
      Logging.apply(
          context,
          new LogConfig(SettingValues.DEFAULTS.with(LogConfig.LEVEL, LogConfig.Level.WARN)));
    }
    return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
  }
}
