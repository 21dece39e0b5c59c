package io.raftwood.cli.kv;

import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.Target;
import io.raftwood.cli.command.CommandFailedException;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Options of every command that stores a record. */
final class StoreOptions extends ChangeOptions {
  /** A node in strict mode treats a larger {@code ttl} as no expiry. */
  private static final long TTL_SECONDS_MAX = Duration.ofDays(30).toSeconds();

  @Option(names = "--ttl", paramLabel = "TIME", description = TimeToLive.DESCRIPTION)
  private Optional<String> ttl = Optional.empty();

  @Option(names = "--keep-ttl", description = "Keep the record's current expiry time.")
  private boolean keepTtl;

  /** Makes {@code --keep-ttl} the default, as an increment needs it at a node in strict mode. */
  StoreOptions ofIncrement() {
    keepTtl |= ttl.isEmpty();
    return this;
  }

  @Override
  public ApiRequest request(String path, Target target) {
    ApiRequest request = super.request(path, target);
    if (keepTtl && ttl.isPresent()) {
      throw CommandFailedException.usage("give either --ttl or --keep-ttl, not both");
    }
    if (ttl.isEmpty()) {
      return keepTtl ? request.with("keep-ttl", "true") : request;
    }
    long seconds = TimeToLive.seconds("--ttl", ttl.get());
    return seconds <= TTL_SECONDS_MAX
        ? request.with("ttl", seconds)
        : request.with("expires-in", seconds);
  }
}
