package io.raftwood.cli.command;

import picocli.CommandLine.Option;

/** {@code --rate} of the commands that transfer all data. */
public final class RateOption {
  @Option(
      names = "--rate",
      paramLabel = "MIB",
      defaultValue = "0",
      description = "Rate limit in MiB per second (default: unlimited).")
  private double rate;

  /**
   * The limit; 0 means none.
   *
   * @throws CommandFailedException (usage) if it is negative
   */
  public double mibPerSecond() {
    if (rate < 0) {
      throw CommandFailedException.usage("--rate: " + rate + " must not be negative");
    }
    return rate;
  }
}
