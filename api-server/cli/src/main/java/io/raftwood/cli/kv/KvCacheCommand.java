package io.raftwood.cli.kv;

import io.raftwood.cli.client.DataFlags;
import io.raftwood.cli.client.ReadOptions;
import io.raftwood.cli.client.ValueOptions;
import io.raftwood.cli.client.WriteOptions;
import io.raftwood.cli.command.LazySubcommands;
import io.raftwood.cli.command.StandardStreams;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code raftwood kv cache}: keys of the cache; fields of its hashes are one level below. */
@Command(
    name = "cache",
    mixinStandardHelpOptions = true,
    addMethodSubcommands = false,
    synopsisSubcommandLabel = "COMMAND",
    description = {
      "Reads and writes the cache: keys and hashes that are kept in memory only, and evicted"
          + " when it is full.",
      "It is separate from the durable records, and its records have no versions."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  raftwood kv cache put session:7 ada --ttl 30m",
      "  raftwood kv cache get session:7",
      "  raftwood kv cache ttl session:7           seconds left, -1 if it never expires",
      "  raftwood kv cache hash incr hits home     adds 1 and prints the result",
      "",
      "Exit codes: see 'raftwood kv --help'."
    })
final class KvCacheCommand extends RecordCommands {

  KvCacheCommand(StandardStreams streams) {
    super(streams, new CacheRefusals());
  }

  CommandLine line(List<String> arguments) {
    return new LazySubcommands(this)
        .with("hash", more -> new CacheHashCommand(streams).line(more))
        .line(arguments);
  }

  @Command(
      name = "get",
      mixinStandardHelpOptions = true,
      description = "Prints the value of KEY. Exit code 7 if it is not in the cache.")
  int get(@Mixin ReadOptions options, @Parameters(paramLabel = KEY) String key) {
    return request(options, "/cache/get", key).printValue();
  }

  @Command(
      name = "put",
      mixinStandardHelpOptions = true,
      description = "Stores a value under KEY, replacing any key or hash of that name.")
  int put(
      @Mixin WriteOptions options,
      @Option(names = "--ttl", paramLabel = "TIME", description = TimeToLive.DESCRIPTION)
          Optional<String> ttl,
      @Parameters(paramLabel = KEY) String key,
      @Parameters(paramLabel = VALUE, arity = "0..1", description = ValueOptions.HELP)
          Optional<String> value,
      @Mixin ValueOptions source) {
    RecordRequest request = request(options, "/cache/put", key);
    if (ttl.isPresent()) {
      request = request.with("ttl", TimeToLive.seconds("--ttl", ttl.get()));
    }
    return request.withBody(readNonEmpty(options, source, value)).printOk();
  }

  @Command(
      name = "append",
      mixinStandardHelpOptions = true,
      description = "Appends VALUE to the value of KEY, and creates KEY if it does not exist.")
  int append(
      @Mixin WriteOptions options,
      @Parameters(paramLabel = KEY) String key,
      @Parameters(paramLabel = VALUE, arity = "0..1", description = ValueOptions.HELP)
          Optional<String> value,
      @Mixin ValueOptions source) {
    return request(options, "/cache/append", key)
        .withBody(readNonEmpty(options, source, value))
        .printOk();
  }

  @Command(
      name = "del",
      mixinStandardHelpOptions = true,
      description = "Deletes KEY, or the whole hash of that name, if it exists.")
  int del(@Mixin WriteOptions options, @Parameters(paramLabel = KEY) String key) {
    return request(options, "/cache/del", key).printOk();
  }

  @Command(
      name = "exist",
      mixinStandardHelpOptions = true,
      description = "Checks whether KEY exists. Exit codes: 0 it exists, 7 it does not.")
  int exist(@Mixin ReadOptions options, @Parameters(paramLabel = KEY) String key) {
    return request(options, "/cache/exist", key).printOk();
  }

  @Command(
      name = "ttl",
      mixinStandardHelpOptions = true,
      description =
          "Prints the remaining time to live of KEY in seconds, or -1 if it never expires.")
  int ttl(@Mixin ReadOptions options, @Parameters(paramLabel = KEY) String key) {
    return request(options, "/cache/ttl", key).printNumber("ttl");
  }

  @Command(
      name = "expire",
      mixinStandardHelpOptions = true,
      description = {
        "Sets the time to live of KEY, or of the whole hash of that name.",
        "Exit code 7 if it does not exist."
      })
  int expire(
      @Mixin WriteOptions options,
      @Parameters(paramLabel = KEY) String key,
      @Parameters(paramLabel = "TIME", description = TimeToLive.FORM) String time) {
    return request(options, "/cache/expire", key)
        .with("ttl", TimeToLive.seconds("TIME", time))
        .printOk();
  }

  @Command(
      name = "persist",
      mixinStandardHelpOptions = true,
      description = {
        "Removes the time to live of KEY, or of the whole hash of that name.",
        "Exit codes: 7 if it does not exist, 1 if it has no time to live."
      })
  int persist(@Mixin WriteOptions options, @Parameters(paramLabel = KEY) String key) {
    return request(options, "/cache/persist", key).printOk();
  }

  private RecordRequest request(DataFlags options, String path, String key) {
    return session(options).request(path, RecordRef.cachedKey(options.bytes(KEY, key)));
  }
}
