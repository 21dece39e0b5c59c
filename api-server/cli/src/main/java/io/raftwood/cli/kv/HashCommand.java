package io.raftwood.cli.kv;

import io.raftwood.cli.client.DataFlags;
import io.raftwood.cli.client.ReadOptions;
import io.raftwood.cli.client.ValueOptions;
import io.raftwood.cli.command.LazySubcommands;
import io.raftwood.cli.command.StandardStreams;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code raftwood kv hash}. */
@Command(
    name = "hash",
    mixinStandardHelpOptions = true,
    addMethodSubcommands = false,
    synopsisSubcommandLabel = "COMMAND",
    description = "Reads and writes fields of hashes. A hash exists as long as it has fields.",
    footerHeading = "%nExamples:%n",
    footer = {
      "  raftwood kv hash set user:1 name Ada",
      "  raftwood kv hash get user:1 name",
      "  raftwood kv hash incr user:1 visits       adds 1 and prints the result",
      "  raftwood kv hash list user:1 --values",
      "  raftwood kv hash del user:1 --all         the whole hash, after confirmation",
      "",
      "Exit codes: see 'raftwood kv --help'."
    })
final class HashCommand extends RecordCommands {

  HashCommand(StandardStreams streams) {
    super(streams, new KvRefusals());
  }

  CommandLine line(List<String> arguments) {
    return IntegerArgument.mayBeNegativeIn(new LazySubcommands(this).line(arguments), "incr");
  }

  @Command(
      name = "get",
      mixinStandardHelpOptions = true,
      description = "Prints the value of FIELD. Exit code 7 if it does not exist.")
  int get(
      @Mixin ReadOptions options,
      @Parameters(paramLabel = TABLE) String table,
      @Parameters(paramLabel = FIELD) String field) {
    return request(options, "/hget", table, field).printValue();
  }

  @Command(
      name = "get2",
      mixinStandardHelpOptions = true,
      description =
          "Compares FIELD on two replicas and prints its value. Exit code 8, and both copies, if"
              + " they differ.")
  int get2(
      @Mixin DataFlags options,
      @Parameters(paramLabel = TABLE) String table,
      @Parameters(paramLabel = FIELD) String field) {
    return request(options, "/hget2", table, field).printComparison(true);
  }

  @Command(
      name = "set",
      mixinStandardHelpOptions = true,
      description = "Stores a value in FIELD and prints the record's version.")
  int set(
      @Mixin StoreOptions options,
      @Parameters(paramLabel = TABLE) String table,
      @Parameters(paramLabel = FIELD) String field,
      @Parameters(paramLabel = VALUE, arity = "0..1", description = ValueOptions.HELP)
          Optional<String> value,
      @Mixin ValueOptions source) {
    return request(options, "/hset", table, field)
        .withBody(readNonEmpty(options, source, value))
        .printVersion();
  }

  @Command(
      name = "del",
      mixinStandardHelpOptions = true,
      description =
          "Deletes FIELD and prints the version that it had. Exit code 7 if it does not exist.")
  int del(
      @Mixin ChangeOptions options,
      @Mixin RangeOptions many,
      @Parameters(paramLabel = TABLE) String table,
      @Parameters(paramLabel = FIELD, arity = "0..1") Optional<String> field) {
    if (many.areGiven(options, field.isPresent())) {
      Selection all = many.select(options, "fields", Optional.of(TableName.checked(table)));
      return new RangeDeletion(session(options), all, RangeDeletion.Calls.HASH)
          .run(many, streams.in());
    }
    return request(options, "/hdel", table, field.orElse("")).printVersion();
  }

  @Command(
      name = "exist",
      mixinStandardHelpOptions = true,
      description =
          "Checks whether FIELD exists, and prints its version. Exit codes: 0 it exists, 7 it"
              + " does not.")
  int exist(
      @Mixin ReadOptions options,
      @Parameters(paramLabel = TABLE) String table,
      @Parameters(paramLabel = FIELD) String field) {
    return request(options, "/hexist", table, field).printExistence();
  }

  @Command(
      name = "incr",
      mixinStandardHelpOptions = true,
      description = {
        "Adds DELTA to the integer in FIELD and prints the sum. A missing field counts as 0.",
        "Without --ttl it keeps the expiry. Applied exactly once, even if the request is retried."
      },
      footer = {"", "  raftwood kv hash incr stock bolts -12"})
  int incr(
      @Mixin StoreOptions options,
      @Parameters(paramLabel = TABLE) String table,
      @Parameters(paramLabel = FIELD) String field,
      @Parameters(
              paramLabel = "DELTA",
              arity = "0..1",
              defaultValue = "1",
              description = "May be negative (default: ${DEFAULT-VALUE}).")
          String delta) {
    return request(options.ofIncrement(), "/hincrby", table, IntegerArgument.noOption(field))
        .with("val", IntegerArgument.of("DELTA", delta))
        .printNumber("value");
  }

  @Command(
      name = "expire",
      mixinStandardHelpOptions = true,
      description =
          "Sets the time to live of FIELD and prints its version. Exit code 7 if it does not exist.")
  int expire(
      @Mixin ExpireOptions options,
      @Parameters(paramLabel = TABLE) String table,
      @Parameters(paramLabel = FIELD) String field,
      @Parameters(paramLabel = "TIME", description = TimeToLive.FORM) String time) {
    return request(options, "/hexpire", table, field).expiring(time).printVersion();
  }

  @Command(
      name = "persist",
      mixinStandardHelpOptions = true,
      description = {"Removes the time to live of FIELD and prints its version.", NOT_PERSISTED})
  int persist(
      @Mixin ChangeOptions options,
      @Parameters(paramLabel = TABLE) String table,
      @Parameters(paramLabel = FIELD) String field) {
    return request(options, "/hpersist", table, field).printVersion();
  }

  @Command(
      name = "list",
      mixinStandardHelpOptions = true,
      description = "Lists the fields in byte order.",
      footer = {"", "Raw output: field, version and, with --values, the value, separated by tabs."})
  int list(
      @Mixin ListOptions options,
      @Parameters(paramLabel = TABLE) String table,
      @Option(names = "--values", description = "Include the values.") boolean values) {
    return options.print(
        session(options),
        KvTarget.table(table),
        Optional.of(TableName.checked(table)),
        values,
        record -> KvCli.keyed(record, "field", values));
  }

  private RecordRequest request(DataFlags options, String path, String table, String field) {
    return session(options).request(path, RecordRef.field(table, options.bytes(FIELD, field)));
  }
}
