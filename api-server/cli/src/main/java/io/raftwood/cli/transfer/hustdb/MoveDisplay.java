package io.raftwood.cli.transfer.hustdb;

import io.raftwood.cli.backup.TransferProgress;
import io.raftwood.cli.command.StandardStreams;
import io.raftwood.cli.text.ProgressLine;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import picocli.CommandLine;

/** What a run tells the operator. Not thread-safe. */
public final class MoveDisplay implements AutoCloseable {
  private final CommandLine command;
  private final StandardStreams streams;
  private final double mibPerSecond;
  private final ProgressLine line;
  private long begunNanos = System.nanoTime();

  /** {@code mibPerSecond} limits the phases that load hustdb; 0 = no limit. */
  public MoveDisplay(CommandLine command, StandardStreams streams, double mibPerSecond) {
    this.command = command;
    this.streams = streams;
    this.mibPerSecond = mibPerSecond;
    this.line =
        new ProgressLine(
            command.getErr(), streams.errTerminal().getAsBoolean(), /* logged= */ true);
  }

  /** The progress of a phase of about so many {@code items}, within the rate limit. */
  TransferProgress phase(long items) {
    return progress(items, mibPerSecond);
  }

  /** The same without a limit. 0 {@code items} stand for an unknown number. */
  TransferProgress step(long items) {
    return progress(items, 0);
  }

  private TransferProgress progress(long items, double rate) {
    TransferProgress pace = new TransferProgress(line, rate);
    pace.expectItems(items);
    return pace;
  }

  /** Only a person is waited for: a script has stopped the writers before. */
  void awaitStoppedWriters() throws IOException {
    if (streams.errTerminal().getAsBoolean() && System.console() != null) {
      line.end();
      command.getErr().print("Stop hustdb's writers now, and then press Enter. ");
      command.getErr().flush();
      new BufferedReader(new InputStreamReader(streams.in(), StandardCharsets.UTF_8)).readLine();
      begunNanos = System.nanoTime();
    }
  }

  void warn(String text) {
    line.end();
    command.getErr().println("raftwood: " + text);
  }

  void line(String text) {
    line.end();
    command.getOut().println(text);
    command.getOut().flush();
  }

  /** Prints {@code counts} with the time since the start, or since the writers were stopped. */
  void result(String counts) {
    line(String.format(Locale.ROOT, "%s, %.1f s", counts, (System.nanoTime() - begunNanos) / 1e9));
  }

  @Override
  public void close() {
    line.end();
  }
}
