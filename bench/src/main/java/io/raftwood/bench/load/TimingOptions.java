package io.raftwood.bench.load;

import java.time.Duration;
import picocli.CommandLine.Option;

/** The options for duration, timeout and rate. */
final class TimingOptions {
  @Option(
      names = "--duration",
      defaultValue = "10s",
      converter = DurationConverter.class,
      description = "duration of the measurement (10s)")
  private Duration duration;

  @Option(
      names = "--warmup",
      defaultValue = "5s",
      converter = DurationConverter.class,
      description = "warm-up before the measurement (5s)")
  private Duration warmUp;

  @Option(
      names = "--timeout",
      defaultValue = "5s",
      converter = DurationConverter.class,
      description = "timeout of each request (5s)")
  private Duration timeout;

  @Option(
      names = "--rate",
      defaultValue = "0",
      description = {
        "constant requests per second, however slow the servers are (open loop);",
        "latency counts from when a request was due (default: closed loop)"
      })
  private long rate;

  /**
   * What the options say.
   *
   * @throws IllegalArgumentException when a value is out of its range
   */
  LoadPlan.Timing timing() {
    return new LoadPlan.Timing(warmUp, duration, timeout, rate);
  }
}
