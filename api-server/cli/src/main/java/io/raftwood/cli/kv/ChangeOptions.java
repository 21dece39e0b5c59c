package io.raftwood.cli.kv;

import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.Target;
import io.raftwood.cli.client.WriteOptions;
import io.raftwood.cli.command.CommandFailedException;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Options of every command that writes. */
class ChangeOptions extends WriteOptions {
  private static final long VERSION_MAX = 0xffff_ffffL;

  @Option(
      names = "--ver",
      paramLabel = "N",
      description = "Only if the record exists and has version N (default: unconditional).")
  private Optional<Long> version = Optional.empty();

  /**
   * Checks that no option is given that applies to a single record.
   *
   * @throws CommandFailedException (usage) if one is
   */
  void requireCommon() {
    if (version.isPresent() || isNamed()) {
      throw CommandFailedException.usage("--ver and --idempotency-key apply to a single record");
    }
  }

  @Override
  public ApiRequest request(String path, Target target) {
    ApiRequest request = super.request(path, target);
    if (version.isEmpty()) {
      return request;
    }
    if (version.get() < 1 || version.get() > VERSION_MAX) {
      throw CommandFailedException.usage(
          "--ver: " + version.get() + " is not within 1..4294967295");
    }
    return request.with("ver", Long.toString(version.get()));
  }
}
