package io.raftwood.bench.process;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A process of this program that was started here: frozen, killed, awaited. Thread-safe. */
public final class ServerProcess {
  private static final long SIGNAL_SECONDS = 30;

  private final Process process;
  private volatile boolean paused;

  private ServerProcess(Process process) {
    this.process = process;
  }

  /**
   * Starts {@code arguments}; does not wait until it serves.
   *
   * @param directory in which it works
   * @param log gets what it prints, after what is there
   * @param environment is added to that of this process
   */
  public static ServerProcess start(
      List<String> arguments, Path directory, Path log, Map<String, String> environment)
      throws IOException {
    ProcessBuilder builder = new ProcessBuilder(arguments).redirectErrorStream(true);
    builder.redirectInput(new File("/dev/null"));
    builder.redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
    builder.directory(directory.toFile());
    // Settings may come from the environment: here only what the caller says counts.
    builder.environment().keySet().removeIf(name -> name.startsWith("RAFTWOOD_"));
    builder.environment().putAll(environment);
    return new ServerProcess(builder.start());
  }

  public long pid() {
    return process.pid();
  }

  /** Whether it has not ended; paused counts as running. */
  public boolean running() {
    return process.isAlive();
  }

  /** Whether it is stopped by SIGSTOP. */
  public boolean paused() {
    return paused && process.isAlive();
  }

  /** Whether it runs and is not paused. */
  public boolean responding() {
    return !paused && process.isAlive();
  }

  /** Its exit code (128 + signal if a signal ended it), once it has ended. */
  public int exitCode() {
    return process.exitValue();
  }

  /** Sends SIGTERM; does not wait. */
  public void terminate() {
    process.destroy();
  }

  /** Sends SIGKILL; does not wait. */
  public void kill() {
    process.destroyForcibly();
  }

  /** Sends SIGSTOP. */
  public void pause() throws IOException {
    paused = true;
    signal("STOP");
  }

  /** Sends SIGHUP, as a terminal does when it is lost. */
  public void hangUp() throws IOException {
    signal("HUP");
  }

  /** Sends SIGCONT. */
  public void resume() throws IOException {
    signal("CONT");
    paused = false;
  }

  /** Sends SIGQUIT, on which a JVM prints the stacks of its threads; does not wait for them. */
  public void dumpThreads() throws IOException {
    signal("QUIT");
  }

  /** Waits for the end; false if it does not come within {@code limit}. */
  public boolean awaitEnd(Duration limit) throws InterruptedException {
    return process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS);
  }

  /**
   * Waits for the end; the exit code.
   *
   * @throws IllegalStateException if it does not come within {@code limit}
   */
  public int awaitExit(Duration limit) throws InterruptedException {
    if (!awaitEnd(limit)) {
      throw new IllegalStateException("process " + pid() + " still runs after " + limit);
    }
    return exitCode();
  }

  private void signal(String name) throws IOException {
    // The shell's own kill: a bare Debian has no other.
    Process kill =
        new ProcessBuilder("sh", "-c", "kill -" + name + " " + pid())
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    try {
      boolean sent = kill.waitFor(SIGNAL_SECONDS, TimeUnit.SECONDS) && kill.exitValue() == 0;
      if (!sent && process.isAlive()) {
        throw new IOException("kill -" + name + " " + pid() + " failed");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }
}
