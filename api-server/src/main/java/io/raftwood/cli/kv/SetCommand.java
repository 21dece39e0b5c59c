package io.raftwood.cli.kv;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.call.CallOptions;
import io.raftwood.cli.call.CallRequest;
import io.raftwood.cli.call.Target;
import io.raftwood.cli.call.ValueOptions;
import io.raftwood.cli.command.CallStreams;
import io.raftwood.cli.command.CommandGroup;
import io.raftwood.cli.text.Cell;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code raftwood kv set}. */
@Command(
    name = "set",
    mixinStandardHelpOptions = true,
    addMethodSubcommands = false,
    synopsisSubcommandLabel = "COMMAND",
    description = "Reads and writes members of sets. A set exists as long as it has members.",
    footerHeading = "%nExamples:%n",
    footer = {
      "  raftwood kv set add colours red",
      "  raftwood kv set add thumbs --file small.png",
      "  raftwood kv set has colours red && echo yes",
      "  raftwood kv set list colours",
      "",
      "Exit codes: see 'raftwood kv --help'."
    })
final class SetCommand extends CommandGroup {
  private static final String MEMBER_TEXT = "The member; - reads it from standard input.";

  private final CallStreams streams;

  /** With {@code streams}. */
  SetCommand(CallStreams streams) {
    this.streams = streams;
  }

  @Command(
      name = "add",
      mixinStandardHelpOptions = true,
      description =
          "Adds MEMBER and prints its version: 1 if it is new, otherwise the old version plus 1.")
  int add(
      @Mixin StoreOptions options,
      @Mixin ValueOptions source,
      @Parameters(paramLabel = "TABLE") String table,
      @Parameters(paramLabel = "MEMBER", arity = "0..1", description = MEMBER_TEXT)
          Optional<String> member) {
    Bytes name = RecordValue.of(source, member, options.call(), streams.in());
    CallRequest request = options.request("/sadd", target(table, name));
    return session(options.call()).version(of(request, table, name), cells(table, name));
  }

  @Command(
      name = "remove",
      mixinStandardHelpOptions = true,
      description =
          "Removes MEMBER and prints the version that it had. Exit code 7 if it does not exist.")
  int remove(
      @Mixin ChangeOptions options,
      @Mixin PrefixOptions many,
      @Mixin ValueOptions source,
      @Parameters(paramLabel = "TABLE") String table,
      @Parameters(paramLabel = "MEMBER", arity = "0..1", description = MEMBER_TEXT)
          Optional<String> member) {
    if (many.areGiven(options, member.isPresent() || source.hasFile())) {
      Selection all = many.records(options, "members", TableName.checked(table));
      return new PrefixDeletion(session(options.call()), all, "srem", "body")
          .run(many.yes(), streams.in());
    }
    Bytes name = RecordValue.of(source, member, options.call(), streams.in());
    CallRequest request = options.request("/srem", target(table, name));
    return session(options.call()).version(of(request, table, name), cells(table, name));
  }

  @Command(
      name = "has",
      mixinStandardHelpOptions = true,
      description =
          "Checks whether MEMBER exists, and prints its version. Exit codes: 0 it exists, 7 it"
              + " does not.")
  int has(
      @Mixin ReadOptions options,
      @Mixin ValueOptions source,
      @Parameters(paramLabel = "TABLE") String table,
      @Parameters(paramLabel = "MEMBER", arity = "0..1", description = MEMBER_TEXT)
          Optional<String> member) {
    Bytes name = RecordValue.of(source, member, options.call(), streams.in());
    CallRequest request = options.fresh(CallRequest.read("/sismember", target(table, name)));
    return session(options.call()).existence(of(request, table, name), cells(table, name));
  }

  @Command(
      name = "has2",
      mixinStandardHelpOptions = true,
      description =
          "Compares MEMBER on two replicas and prints its version. Exit code 8, and both versions,"
              + " if they differ.")
  int has2(
      @Mixin CallOptions options,
      @Mixin ValueOptions source,
      @Parameters(paramLabel = "TABLE") String table,
      @Parameters(paramLabel = "MEMBER", arity = "0..1", description = MEMBER_TEXT)
          Optional<String> member) {
    Bytes name = RecordValue.of(source, member, options, streams.in());
    CallRequest request = CallRequest.read("/sismember2", target(table, name));
    return session(options).compared(of(request, table, name), false, cells(table, name));
  }

  @Command(
      name = "list",
      mixinStandardHelpOptions = true,
      description = "Lists the members in byte order.",
      footer = {"", "Raw output: member and version, separated by a tab."})
  int list(@Mixin ListOptions options, @Parameters(paramLabel = "TABLE") String table) {
    return options.print(
        session(options.call()),
        KvTarget.table(table),
        Optional.of(TableName.checked(table)),
        false,
        record -> List.of(Cell.of("member", record.name()), Cell.of("version", record.version())));
  }

  private static Target target(String table, Bytes member) {
    return KvTarget.member(TableName.checked(table), member);
  }

  private static CallRequest of(CallRequest request, String table, Bytes member) {
    return request.withPlain("tb", table).withBody(member);
  }

  private static Cell[] cells(String table, Bytes member) {
    return new Cell[] {Cell.of("table", Bytes.utf8(table)), Cell.of("member", member)};
  }

  private KvSession session(CallOptions options) {
    return new KvSession(options, streams, spec.commandLine().getErr());
  }
}
