package io.raftwood.server;

import io.raftwood.concurrent.Futures;
import io.raftwood.membership.join.BuildTooOldException;
import io.raftwood.membership.join.DataDirectoryException;
import io.raftwood.membership.join.JoinOutcome;
import io.raftwood.memory.NominalHeap;
import io.raftwood.raft.TestFault;
import io.raftwood.raft.jraft.patch.PatchedLibraries;
import io.raftwood.server.config.ConfigException;
import io.raftwood.server.config.LoadedConfig;
import io.raftwood.server.log.Logging;
import io.raftwood.server.replica.NodeExits;
import io.raftwood.server.settings.ConfigTranslation;
import io.raftwood.server.settings.HeapSize;
import io.raftwood.server.settings.StartFailedException;
import io.raftwood.server.warmup.CompilerPriority;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs one node as a process: from its configuration to its exit code. */
public final class ServerMain {
  /** A clean stop. */
  public static final int EXIT_OK = 0;

  /** The data directory or a port cannot be used. */
  public static final int EXIT_CANNOT_START = 1;

  /** The cluster refuses this node or its disk. */
  public static final int EXIT_REFUSED = 4;

  /** A fatal fault. The supervisor restarts the node. */
  public static final int EXIT_FAULT = 5;

  private static final Logger LOG = LoggerFactory.getLogger(ServerMain.class);
  private static final Duration STOP_TIME = Duration.ofSeconds(30);

  private ServerMain() {}

  /**
   * Runs the node until a signal or a fault ends it. A fault ends the process at once, without
   * clean-up: what the node holds in memory can no longer be trusted.
   *
   * @return the exit code after a stop that was asked for, or a start that failed
   */
  public static int run(LoadedConfig config) {
    CompletableFuture<Void> stopped = new CompletableFuture<>();
    CompletableFuture<Void> signal = new CompletableFuture<>();
    CompletableFuture<JoinOutcome.Refused> removal = new CompletableFuture<>();
    Duration limit = STOP_TIME.plus(config.config().node().drainDelay());
    Thread hook = new Thread(() -> stopBySignal(signal, stopped, limit), "stop-signal");
    Runtime.getRuntime().addShutdownHook(hook);
    removal.thenRun(() -> new Thread(() -> stopByRemoval(stopped, limit), "stop-removal").start());
    int code = EXIT_CANNOT_START;
    try {
      code = runNode(config, signal, removal);
    } finally {
      Logging.flush();
      stopped.complete(null);
    }
    return code;
  }

  /**
   * Checks the certificates that {@code loaded} names, as a start does.
   *
   * @throws ConfigException when they cannot be used
   */
  public static void requireCertificates(LoadedConfig loaded) {
    try {
      ConfigTranslation.identity(loaded.config().tls());
    } catch (StartFailedException e) {
      throw new ConfigException(e.getMessage(), e);
    }
  }

  private static int runNode(
      LoadedConfig config,
      CompletableFuture<Void> signal,
      CompletableFuture<JoinOutcome.Refused> removal) {
    if (!TestFault.activeNames().isEmpty()) {
      LOG.warn("defective on purpose, for tests of tests only: {}", TestFault.activeNames());
    }
    NodeTls.warn(config.config());
    if (!config.config().node().warmUp().isZero()) {
      CompilerPriority.lower();
    }
    try (ServerNode node = compose(config, new ProcessEndings(removal))) {
      CompletableFuture<JoinOutcome> joined = node.start();
      awaitStart(joined, signal);
      CompletableFuture.anyOf(signal, removal).join();
      LOG.info("stopping");
      node.drain();
      if (!signal.isDone()) {
        return EXIT_REFUSED;
      }
    } catch (BuildTooOldException e) {
      LOG.error("refused: {}", e.getMessage());
      return EXIT_REFUSED;
    } catch (DataDirectoryException | StartFailedException e) {
      LOG.error("cannot start: {}", e.getMessage());
      return EXIT_CANNOT_START;
    } catch (RuntimeException e) {
      return failedStart(e);
    }
    LOG.info("stopped");
    return EXIT_OK;
  }

  private static ServerNode compose(LoadedConfig config, NodeExits endings) {
    List<String> problems = PatchedLibraries.problems();
    if (!problems.isEmpty()) {
      throw new StartFailedException(
          String.join("; ", problems) + "; install the release again, without other jars", null);
    }
    HeapSize.warning(
            NominalHeap.BYTES,
            config.config().watch().memory() + config.config().watch().eventMemory())
        .ifPresent(LOG::warn);
    GarbageLimit.start();
    return new ServerNode(config, endings);
  }

  /**
   * A node that cannot start or is refused halts at once: a graceful shutdown would first wait for
   * the client requests that have arrived meanwhile.
   */
  private static void awaitStart(
      CompletableFuture<JoinOutcome> joined, CompletableFuture<Void> signal) {
    try {
      if (CompletableFuture.anyOf(joined, signal).join() instanceof JoinOutcome.Refused why) {
        logRefusal(why);
        halt(EXIT_REFUSED);
      }
    } catch (CompletionException e) {
      halt(failedStart(e));
    }
  }

  /** The process must live until the node has stopped: signals end it when the hooks return. */
  private static void stopBySignal(
      CompletableFuture<Void> signal, CompletableFuture<Void> stopped, Duration limit) {
    signal.complete(null);
    awaitStop(stopped, limit);
    Logging.flush();
  }

  private static void stopByRemoval(CompletableFuture<Void> stopped, Duration limit) {
    if (!awaitStop(stopped, limit)) {
      halt(EXIT_REFUSED);
    }
  }

  /** Whether the node has stopped within {@code limit}; if not, logs what every thread is doing. */
  static boolean awaitStop(CompletableFuture<Void> stopped, Duration limit) {
    try {
      stopped.get(limit.toMillis(), TimeUnit.MILLISECONDS);
      return true;
    } catch (TimeoutException e) {
      LOG.warn("graceful shutdown did not finish within {}; exiting anyway", limit);
      Thread.getAllStackTraces().forEach(ServerMain::logStack);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (java.util.concurrent.ExecutionException e) {
      LOG.warn("stopping failed", e);
    }
    return false;
  }

  private static void logStack(Thread thread, StackTraceElement[] frames) {
    Throwable stack = new Throwable(thread.getState().name());
    stack.setStackTrace(frames);
    LOG.warn("stack of thread {}", thread.getName(), stack);
  }

  private static int failedStart(RuntimeException thrown) {
    Throwable cause = Futures.cause(thrown);
    if (cause instanceof DataDirectoryException) {
      LOG.error("cannot start: {}", cause.getMessage());
      return EXIT_CANNOT_START;
    }
    LOG.error("FAULT, the node cannot start: {}", cause.getMessage(), cause);
    return EXIT_FAULT;
  }

  private static void halt(int code) {
    Logging.flush();
    Runtime.getRuntime().halt(code);
  }

  private static void logRefusal(JoinOutcome.Refused why) {
    LOG.error("refused ({}): {}", why.reason(), why.message());
  }

  /** Ends the process without clean-up. */
  private static final class ProcessEndings implements NodeExits {
    private final CompletableFuture<JoinOutcome.Refused> removal;

    ProcessEndings(CompletableFuture<JoinOutcome.Refused> removal) {
      this.removal = removal;
    }

    @Override
    public void removed(JoinOutcome.Refused why) {
      if (removal.complete(why)) {
        logRefusal(why);
      }
    }

    @Override
    public void fault(String what, Throwable cause) {
      LOG.error("FAULT, the node ends: {}", what, cause);
      halt(EXIT_FAULT);
    }

    @Override
    public void refused(JoinOutcome.Refused why) {
      logRefusal(why);
      halt(EXIT_REFUSED);
    }
  }
}
