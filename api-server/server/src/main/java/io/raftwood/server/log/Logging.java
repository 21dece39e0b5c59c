package io.raftwood.server.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.FileAppender;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.encoder.EncoderBase;
import ch.qos.logback.core.status.Status;
import io.raftwood.bytes.IoErrors;
import io.raftwood.server.config.ConfigException;
import io.raftwood.server.config.LogConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Configures logback from a {@link LogConfig}, by code: no XML, no file is looked for. Not
 * thread-safe; call it before threads are started.
 */
public final class Logging {
  static final Duration FLUSH_TIME = Duration.ofSeconds(2);

  private static final String APPENDER = "log";
  private static final String[] QUIET = {
    "com.alipay.sofa.jraft", "io.netty", "io.undertow", "org.xnio", "org.jboss"
  };

  /**
   * Loggers of JRaft and Bolt that log every failed attempt to reach a dead peer, some with stack
   * traces. Reports and {@code /readyz} show that fact once.
   */
  private static final String[] REPETITIVE = {
    "com.alipay.sofa.jraft.core.ReplicatorGroupImpl",
    "com.alipay.sofa.jraft.rpc.impl.AbstractClientService",
    "com.alipay.sofa.jraft.rpc.impl.core.BoltRaftRpcFactory",
    "com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage"
  };

  private Logging() {}

  /**
   * Logs as {@code config} says; third parties only from WARN on, unless it says DEBUG or TRACE.
   *
   * @throws io.raftwood.server.config.ConfigException when the file cannot be opened
   */
  public static void configure(LogConfig config) {
    keepBoltOutOfTheHomeDirectory();
    apply(context(), config);
  }

  /** Lets SIGHUP reopen the log file, if there is one, so that it can be rotated. */
  public static void reopenOnHangup() {
    Logger log = LoggerFactory.getLogger(Logging.class);
    if (queue().map(LogQueue::output).orElse(null) instanceof FileAppender<?> file
        && !HangupSignal.handle(() -> reopen(file, log))) {
      log.warn("SIGHUP cannot reopen log.file: the node was started with nohup or -Xrs");
    }
  }

  /** Before the process ends: waits briefly for the lines that are not written yet. */
  public static void flush() {
    queue().ifPresent(queue -> queue.flush(FLUSH_TIME));
  }

  private static Optional<LogQueue> queue() {
    return context().getLogger(Logger.ROOT_LOGGER_NAME).getAppender(APPENDER)
            instanceof LogQueue queue
        ? Optional.of(queue)
        : Optional.empty();
  }

  private static void reopen(FileAppender<?> appender, Logger log) {
    try {
      appender.openFile(appender.getFile());
      log.info("reopened log.file after SIGHUP");
    } catch (IOException e) {
      log.error("cannot reopen log.file, so the old file stays in use: {}", IoErrors.describe(e));
    }
  }

  /** For a command that opens the Raft port itself: libraries print nothing and write no files. */
  public static void silenceLibraries() {
    keepBoltOutOfTheHomeDirectory();
    silence(context());
  }

  /** To change levels later; the present ones count as configured. */
  public static LogLevels levels() {
    return new LogLevels(context());
  }

  static void silence(LoggerContext context) {
    context.reset();
    context.getLogger(Logger.ROOT_LOGGER_NAME).setLevel(Level.OFF);
  }

  static void apply(LoggerContext context, LogConfig config) {
    context.reset();
    Level level = Level.valueOf(config.level().name());
    ch.qos.logback.classic.Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
    root.setLevel(level);
    LogQueue queue = new LogQueue(appender(context, config));
    queue.setContext(context);
    queue.setName(APPENDER);
    queue.start();
    root.addAppender(queue);
    context.addTurboFilter(new AuditLogFilter());
    if (level.isGreaterOrEqual(Level.INFO)) {
      for (String name : QUIET) {
        context.getLogger(name).setLevel(higher(level, Level.WARN));
      }
      for (String name : REPETITIVE) {
        context.getLogger(name).setLevel(Level.OFF);
      }
      List<String> libraries = List.of("com.alipay", "io.netty", "io.undertow", "org.xnio");
      context.addTurboFilter(new LibraryLineLimit(libraries, System::nanoTime));
      // Warnings about peers that are down, and about late replies.
      context.getLogger("com.alipay.sofa.jraft.core").setLevel(Level.ERROR);
      // Bolt's loggers end up here (see below); it logs "server started" as a warning.
      context.getLogger("com.alipay.sofa.common.log").setLevel(Level.ERROR);
    }
  }

  private static Level higher(Level one, Level other) {
    return one.isGreaterOrEqual(other) ? one : other;
  }

  /**
   * Bolt logs through sofa-common-tools, which opens files below {@code ~/logs} with its own
   * logback configuration and prints a stack trace when the logback is newer than 1.2. Switched
   * off, it hands everything to one slf4j logger. Read by static initializers, so the properties
   * must be set first.
   */
  private static void keepBoltOutOfTheHomeDirectory() {
    System.setProperty("sofa.middleware.log.disable", "true");
    System.setProperty("sofa.middleware.log.internal.level", "ERROR");
    System.setProperty("logging.path", System.getProperty("java.io.tmpdir"));
  }

  private static LoggerContext context() {
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
      return context;
    }
    throw new IllegalStateException("slf4j is not bound to logback; check the class path");
  }

  private static OutputStreamAppender<ILoggingEvent> appender(
      LoggerContext context, LogConfig config) {
    OutputStreamAppender<ILoggingEvent> appender =
        config.file().isPresent() ? toFile(config.file().get()) : toStandardError();
    appender.setContext(context);
    appender.setEncoder(encoder(context, config.format()));
    appender.start();
    if (!appender.isStarted()) {
      String cause =
          context.getStatusManager().getCopyOfStatusList().stream()
              .map(Status::getThrowable)
              .filter(Objects::nonNull)
              .map(e -> ": " + IoErrors.describe(e))
              .reduce("", (earlier, later) -> later);
      throw new ConfigException(
          "log.file: '"
              + config.file().orElse(Path.of(""))
              + "' cannot be opened for writing"
              + cause);
    }
    return appender;
  }

  private static OutputStreamAppender<ILoggingEvent> toFile(Path file) {
    FileAppender<ILoggingEvent> appender = new FileAppender<>();
    appender.setFile(file.toString());
    return appender;
  }

  private static OutputStreamAppender<ILoggingEvent> toStandardError() {
    ConsoleAppender<ILoggingEvent> appender = new ConsoleAppender<>();
    appender.setTarget("System.err");
    return appender;
  }

  private static Encoder<ILoggingEvent> encoder(LoggerContext context, LogConfig.Format format) {
    EncoderBase<ILoggingEvent> encoder =
        format == LogConfig.Format.JSON ? jsonEncoder() : new TextEncoder();
    encoder.setContext(context);
    encoder.start();
    return encoder;
  }

  private static JsonEncoder jsonEncoder() {
    JsonEncoder encoder = new JsonEncoder();
    encoder.setWithSequenceNumber(false);
    encoder.setWithNanoseconds(false);
    encoder.setWithContext(false);
    encoder.setWithMessage(false);
    encoder.setWithArguments(false);
    encoder.setWithFormattedMessage(true);
    return encoder;
  }
}
