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

  @Option(
      names = "--if-revision",
      paramLabel = "N",
      description =
          "Only if the record has revision N, which never repeats; 0 = only if it does not exist."
              + " Reads show it with -o table or -o json. Not with hustdb.strict.")
  private Optional<Long> revision = Optional.empty();

  /**
   * Checks that no option is given that applies to a single record.
   *
   * @throws CommandFailedException (usage) if one is
   */
  void requireCommon() {
    if (version.isPresent() || revision.isPresent() || isNamed()) {
      throw CommandFailedException.usage(
          "--ver, --if-revision and --idempotency-key apply to a single record");
    }
  }

  @Override
  public ApiRequest request(String path, Target target) {
    if (revision.orElse(0L) < 0) {
      throw CommandFailedException.usage("--if-revision: " + revision.get() + " is negative");
    }
    ApiRequest plain = super.request(path, target);
    ApiRequest request = revision.map(plain::ifRevision).orElse(plain);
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
