package io.raftwood.cli.tree;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.DataFlags;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that select a range of a tree's keys. An empty one is a usage error. */
final class RangeOptions {
  @Option(names = "--prefix", paramLabel = "P", description = "Only keys that begin with P.")
  private Optional<String> prefix = Optional.empty();

  @Option(
      names = "--from",
      paramLabel = EntryCommands.KEY,
      description = "Start after this key, exclusive (default: at the first key).")
  private Optional<String> from = Optional.empty();

  @Option(
      names = "--to",
      paramLabel = EntryCommands.KEY,
      description = "Stop at this key, inclusive (default: the last key).")
  private Optional<String> to = Optional.empty();

  boolean isGiven() {
    return prefix.isPresent() || from.isPresent() || to.isPresent();
  }

  /** Empty if it is not given. */
  Bytes prefix(DataFlags options) {
    return prefix.map(text -> options.bytes("--prefix", text)).orElse(Bytes.EMPTY);
  }

  /** Empty if it is not given. */
  Bytes from(DataFlags options) {
    return from.map(text -> options.bytes("--from", text)).orElse(Bytes.EMPTY);
  }

  /** {@code request} for the part of the range after {@code start}; empty = from its start. */
  ApiRequest after(Bytes start, ApiRequest request, DataFlags options) {
    Bytes end = to.map(text -> options.bytes("--to", text)).orElse(Bytes.EMPTY);
    return with(with(with(request, "prefix", prefix(options)), "from", start), "to", end);
  }

  private static ApiRequest with(ApiRequest request, String name, Bytes bound) {
    return bound.isEmpty() ? request : request.withField(name, bound);
  }
}
