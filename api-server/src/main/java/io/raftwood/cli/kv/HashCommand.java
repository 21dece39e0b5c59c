package io.raftwood.cli.kv;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.call.CallOptions;
import io.raftwood.cli.call.CallRequest;
import io.raftwood.cli.call.Target;
import io.raftwood.cli.call.ValueOptions;
import io.raftwood.cli.command.CallStreams;
import io.raftwood.cli.command.CommandGroup;
import io.raftwood.cli.command.LazySubcommands;
import io.raftwood.cli.text.Cell;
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
      "",
      "Exit codes: see 'raftwood kv --help'."
    })
final class HashCommand extends CommandGroup {
  private static final String FIELD = "FIELD";

  private final CallStreams streams;

  /** With {@code streams}. */
  HashCommand(CallStreams streams) {
    this.streams = streams;
  }

  /** The command with what {@code words} name below it. */
  CommandLine line(List<String> words) {
    return WholeNumber.mayBeNegativeIn(new LazySubcommands(this).line(words), "incr");
  }

  @Command(
      name = "get",
      mixinStandardHelpOptions = true,
      description = "Prints the value of FIELD. Exit code 7 if it does not exist.")
  int get(
      @Mixin ReadOptions options,
      @Parameters(paramLabel = "TABLE") String table,
      @Parameters(paramLabel = FIELD) String field) {
    Bytes name = options.call().bytes(FIELD, field);
    CallRequest request = of(CallRequest.read("/hget", target(table, name)), table, name);
    return session(options.call()).value(options.fresh(request), cells(table, name));
  }

  @Command(
      name = "get2",
      mixinStandardHelpOptions = true,
      description =
          "Compares FIELD on two replicas and prints its value. Exit code 8, and both copies, if"
              + " they differ.")
  int get2(
      @Mixin CallOptions options,
      @Parameters(paramLabel = "TABLE") String table,
      @Parameters(paramLabel = FIELD) String field) {
    Bytes name = options.bytes(FIELD, field);
    CallRequest request = of(CallRequest.read("/hget2", target(table, name)), table, name);
    return session(options).compared(request, true, cells(table, name));
  }

  @Command(
      name = "set",
      mixinStandardHelpOptions = true,
      description = "Stores a value in FIELD and prints the record's version.")
  int set(
      @Mixin StoreOptions options,
      @Mixin ValueOptions source,
      @Parameters(paramLabel = "TABLE") String table,
      @Parameters(paramLabel = FIELD) String field,
      @Parameters(
              paramLabel = "VALUE",
              arity = "0..1",
              description = "The value; - reads it from standard input.")
          Optional<String> value) {
    Bytes name = options.call().bytes(FIELD, field);
    CallRequest request = of(options.request("/hset", target(table, name)), table, name);
    Bytes content = RecordValue.of(source, value, options.call(), streams.in());
    return session(options.call()).version(request.withBody(content), cells(table, name));
  }

  @Command(
      name = "del",
      mixinStandardHelpOptions = true,
      description =
          "Deletes FIELD and prints the version that it had. Exit code 7 if it does not exist.")
  int del(
      @Mixin ChangeOptions options,
      @Mixin PrefixOptions many,
      @Parameters(paramLabel = "TABLE") String table,
      @Parameters(paramLabel = FIELD, arity = "0..1") Optional<String> field) {
    if (many.areGiven(options, field.isPresent())) {
      Selection all = many.records(options, "fields", TableName.checked(table));
      return new PrefixDeletion(session(options.call()), all, "hdel", "key")
          .run(many.yes(), streams.in());
    }
    Bytes name = options.call().bytes(FIELD, field.orElse(""));
    CallRequest request = of(options.request("/hdel", target(table, name)), table, name);
    return session(options.call()).version(request, cells(table, name));
  }

  @Command(
      name = "exist",
      mixinStandardHelpOptions = true,
      description =
          "Checks whether FIELD exists, and prints its version. Exit codes: 0 it exists, 7 it"
              + " does not.")
  int exist(
      @Mixin ReadOptions options,
      @Parameters(paramLabel = "TABLE") String table,
      @Parameters(paramLabel = FIELD) String field) {
    Bytes name = options.call().bytes(FIELD, field);
    CallRequest request = of(CallRequest.read("/hexist", target(table, name)), table, name);
    return session(options.call()).existence(options.fresh(request), cells(table, name));
  }

  @Command(
      name = "incr",
      mixinStandardHelpOptions = true,
      description = {
        "Adds DELTA to the integer in FIELD and prints the sum. A missing field counts as 0.",
        "Applied exactly once, even if the request is retried."
      },
      footer = {"", "  raftwood kv hash incr stock bolts -12"})
  int incr(
      @Mixin StoreOptions options,
      @Parameters(paramLabel = "TABLE") String table,
      @Parameters(paramLabel = FIELD) String field,
      @Parameters(
              paramLabel = "DELTA",
              arity = "0..1",
              defaultValue = "1",
              description = "May be negative (default: ${DEFAULT-VALUE}).")
          String delta) {
    Bytes name = options.call().bytes(FIELD, WholeNumber.noOption(field));
    CallRequest request =
        of(options.request("/hincrby", target(table, name)), table, name)
            .with("val", WholeNumber.of("DELTA", delta));
    return session(options.call()).number(request, "value", cells(table, name));
  }

  @Command(
      name = "list",
      mixinStandardHelpOptions = true,
      description = "Lists the fields in byte order.",
      footer = {"", "Raw output: field, version and, with --values, the value, separated by tabs."})
  int list(
      @Mixin ListOptions options,
      @Parameters(paramLabel = "TABLE") String table,
      @Option(names = "--values", description = "Include the values.") boolean values) {
    return options.print(
        session(options.call()),
        KvTarget.table(table),
        Optional.of(TableName.checked(table)),
        values,
        record -> KvCli.keyed(record, "field", values));
  }

  private static Target target(String table, Bytes field) {
    return KvTarget.field(TableName.checked(table), field);
  }

  /** {@code request} about a field, as hashes of records and of the cache have them. */
  static CallRequest of(CallRequest request, String table, Bytes field) {
    return request.withPlain("tb", table).with("key", field);
  }

  /** What a row about a field begins with. */
  static Cell[] cells(String table, Bytes field) {
    return new Cell[] {Cell.of("table", Bytes.utf8(table)), Cell.of("field", field)};
  }

  private KvSession session(CallOptions options) {
    return new KvSession(options, streams, spec.commandLine().getErr());
  }
}
