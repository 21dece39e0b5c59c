package io.raftwood.cli.transfer.follow.changes;

import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.server.log.HangupSignal;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Turns SIGINT and SIGTERM into a request: the process lives on until its command has ended. */
public final class FinishSignal {
  /** What a shell reports for a process that SIGHUP has ended. */
  private static final int HUNG_UP = 129;

  private final CompletableFuture<Integer> exitCode = new CompletableFuture<>();
  private final Thread hook = new Thread(this::awaitEnd, "finish-signal");
  private volatile boolean received;

  public void listen() {
    // The JVM would run the hook for a lost terminal too, which is nobody's decision to finish.
    HangupSignal.handle(() -> Runtime.getRuntime().halt(HUNG_UP));
    Runtime.getRuntime().addShutdownHook(hook);
  }

  public boolean isReceived() {
    return received;
  }

  private void awaitEnd() {
    received = true;
    Runtime.getRuntime().halt(exitCode.join());
  }

  /** Runs {@code command}. After a signal, the process then exits with the command's code. */
  public void around(Runnable command, Consumer<String> errors) {
    int code = ExitCode.FAILED;
    try {
      command.run();
      code = ExitCode.OK;
    } catch (CommandFailedException e) {
      code = e.exitCode();
      if (!received) {
        throw e;
      }
      errors.accept("raftwood: " + e.getMessage());
    } finally {
      try {
        Runtime.getRuntime().removeShutdownHook(hook);
      } catch (IllegalStateException shuttingDown) {
        exitCode.complete(code);
      }
    }
  }
}
