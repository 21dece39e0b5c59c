package io.raftwood.cli.admin;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.PercentEncoder;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.kv.redis.ChannelSet;
import io.raftwood.kv.redis.DatabaseSet;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that confine a user to databases and channels. */
final class UserScope {
  @Option(
      names = "--databases",
      paramLabel = "N[,N...]|all",
      description =
          "The databases (0..15) that the user may access. Default: all; an existing user keeps the present ones.")
  private Optional<String> databases = Optional.empty();

  @Option(
      names = "--channels",
      paramLabel = "PATTERN[,...]|all|none|default",
      description =
          "The pub/sub channels that the user may access, as glob patterns."
              + " Default: any channel, but only the messages of the user's databases; an existing"
              + " user keeps the present ones.")
  private Optional<String> channels = Optional.empty();

  /** The given options, each after a semicolon. */
  String shown() {
    return databases.map(text -> "; databases " + text).orElse("")
        + channels.map(text -> "; channels " + text).orElse("");
  }

  /** The given options as query parameters, each after an ampersand. */
  String parameters() {
    if (databases.isPresent() && DatabaseSet.parse(databases.get()).isEmpty()) {
      throw CommandFailedException.usage(
          "--databases: '" + databases.get() + "' is neither 'all' nor a list of numbers 0..15");
    }
    if (channels.isPresent() && ChannelSet.parse(channels.get()).isEmpty()) {
      throw CommandFailedException.usage("--channels takes " + ChannelSet.RULE);
    }
    return databases.map(text -> "&databases=" + text).orElse("")
        + channels
            .map(text -> "&channels=" + PercentEncoder.URL.encode(Bytes.utf8(text)))
            .orElse("");
  }
}
