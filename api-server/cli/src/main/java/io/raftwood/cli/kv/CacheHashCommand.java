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
import picocli.CommandLine.Parameters;

/** {@code raftwood kv cache hash}. */
@Command(
    name = "hash",
    mixinStandardHelpOptions = true,
    addMethodSubcommands = false,
    synopsisSubcommandLabel = "COMMAND",
    description = {
      "Reads and writes fields of hashes in the cache.",
      "A hash expires and is deleted as a whole: 'raftwood kv cache expire', 'del', 'ttl'."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  raftwood kv cache hash set hits home 41",
      "  raftwood kv cache hash incr hits home",
      "  raftwood kv cache hash incr weights cat 0.25"
    })
final class CacheHashCommand extends RecordCommands {

  CacheHashCommand(StandardStreams streams) {
    super(streams, new CacheRefusals());
  }

  CommandLine line(List<String> arguments) {
    return IntegerArgument.mayBeNegativeIn(new LazySubcommands(this).line(arguments), "incr");
  }

  @Command(
      name = "get",
      mixinStandardHelpOptions = true,
      description = "Prints the value of FIELD. Exit code 7 if it is not in the cache.")
  int get(
      @Mixin ReadOptions options,
      @Parameters(paramLabel = TABLE) String table,
      @Parameters(paramLabel = FIELD) String field) {
    return request(options, "/cache/hget", table, field).printValue();
  }

  @Command(
      name = "set",
      mixinStandardHelpOptions = true,
      description = "Stores a value in FIELD, and creates the hash if it does not exist.")
  int set(
      @Mixin WriteOptions options,
      @Parameters(paramLabel = TABLE) String table,
      @Parameters(paramLabel = FIELD) String field,
      @Parameters(paramLabel = VALUE, arity = "0..1", description = ValueOptions.HELP)
          Optional<String> value,
      @Mixin ValueOptions source) {
    return request(options, "/cache/hset", table, field)
        .withBody(readNonEmpty(options, source, value))
        .printOk();
  }

  @Command(
      name = "del",
      mixinStandardHelpOptions = true,
      description = "Deletes FIELD if it exists.")
  int del(
      @Mixin WriteOptions options,
      @Parameters(paramLabel = TABLE) String table,
      @Parameters(paramLabel = FIELD) String field) {
    return request(options, "/cache/hdel", table, field).printOk();
  }

  @Command(
      name = "exist",
      mixinStandardHelpOptions = true,
      description = "Checks whether FIELD exists. Exit codes: 0 it exists, 7 it does not.")
  int exist(
      @Mixin ReadOptions options,
      @Parameters(paramLabel = TABLE) String table,
      @Parameters(paramLabel = FIELD) String field) {
    return request(options, "/cache/hexist", table, field).printOk();
  }

  @Command(
      name = "incr",
      mixinStandardHelpOptions = true,
      description = {
        "Adds DELTA to the number in FIELD and prints the sum. A missing field counts as 0.",
        "If DELTA has a decimal point, the number may be a decimal. Applied exactly once, even"
            + " if the request is retried."
      })
  int incr(
      @Mixin WriteOptions options,
      @Parameters(paramLabel = TABLE) String table,
      @Parameters(paramLabel = FIELD) String field,
      @Parameters(
              paramLabel = "DELTA",
              arity = "0..1",
              defaultValue = "1",
              description = "May be negative (default: ${DEFAULT-VALUE}).")
          String delta) {
    boolean decimal = delta.indexOf('.') >= 0;
    String path = decimal ? "/cache/hincrbyfloat" : "/cache/hincrby";
    return request(options, path, table, IntegerArgument.noOption(field))
        .with("val", decimal ? delta : Long.toString(IntegerArgument.of("DELTA", delta)))
        .printValue();
  }

  private RecordRequest request(DataFlags options, String path, String table, String field) {
    return session(options)
        .request(path, RecordRef.cachedField(table, options.bytes(FIELD, field)));
  }
}
