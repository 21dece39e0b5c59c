package io.raftwood.cli.kv;

import io.raftwood.cli.client.DataFlags;
import io.raftwood.cli.client.ReadOptions;
import io.raftwood.cli.client.ValueOptions;
import io.raftwood.cli.command.StandardStreams;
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
final class SetCommand extends RecordCommands {

  SetCommand(StandardStreams streams) {
    super(streams, new KvRefusals());
  }

  @Command(
      name = "add",
      mixinStandardHelpOptions = true,
      description =
          "Adds MEMBER and prints its version: 1 if it is new, otherwise the old version plus 1.")
  int add(
      @Mixin StoreOptions options,
      @Parameters(paramLabel = TABLE) String table,
      @Parameters(paramLabel = MEMBER, arity = "0..1", description = ValueOptions.HELP)
          Optional<String> member,
      @Mixin ValueOptions source) {
    return request(options, "/sadd", table, member, source).printVersion();
  }

  @Command(
      name = "remove",
      mixinStandardHelpOptions = true,
      description =
          "Removes MEMBER and prints the version that it had. Exit code 7 if it does not exist.")
  int remove(
      @Mixin ChangeOptions options,
      @Mixin RangeOptions many,
      @Parameters(paramLabel = TABLE) String table,
      @Parameters(paramLabel = MEMBER, arity = "0..1", description = ValueOptions.HELP)
          Optional<String> member,
      @Mixin ValueOptions source) {
    if (many.areGiven(options, member.isPresent() || source.hasFile())) {
      Selection all = many.select(options, "members", Optional.of(TableName.checked(table)));
      return new RangeDeletion(session(options), all, RangeDeletion.Calls.SET)
          .run(many, streams.in());
    }
    return request(options, "/srem", table, member, source).printVersion();
  }

  @Command(
      name = "has",
      mixinStandardHelpOptions = true,
      description =
          "Checks whether MEMBER exists, and prints its version. Exit codes: 0 it exists, 7 it"
              + " does not.")
  int has(
      @Mixin ReadOptions options,
      @Parameters(paramLabel = TABLE) String table,
      @Parameters(paramLabel = MEMBER, arity = "0..1", description = ValueOptions.HELP)
          Optional<String> member,
      @Mixin ValueOptions source) {
    return request(options, "/sismember", table, member, source).printExistence();
  }

  @Command(
      name = "has2",
      mixinStandardHelpOptions = true,
      description =
          "Compares MEMBER on two replicas and prints its version. Exit code 8, and both versions,"
              + " if they differ.")
  int has2(
      @Mixin DataFlags options,
      @Parameters(paramLabel = TABLE) String table,
      @Parameters(paramLabel = MEMBER, arity = "0..1", description = ValueOptions.HELP)
          Optional<String> member,
      @Mixin ValueOptions source) {
    return request(options, "/sismember2", table, member, source).printComparison(false);
  }

  @Command(
      name = "expire",
      mixinStandardHelpOptions = true,
      description =
          "Sets the time to live of MEMBER and prints its version. Exit code 7 if it does not exist.")
  int expire(
      @Mixin ExpireOptions options,
      @Parameters(paramLabel = TABLE) String table,
      @Parameters(paramLabel = MEMBER) String member,
      @Parameters(paramLabel = "TIME", description = TimeToLive.FORM) String time) {
    return request(options, "/sexpire", table, member).expiring(time).printVersion();
  }

  @Command(
      name = "persist",
      mixinStandardHelpOptions = true,
      description = {"Removes the time to live of MEMBER and prints its version.", NOT_PERSISTED})
  int persist(
      @Mixin ChangeOptions options,
      @Parameters(paramLabel = TABLE) String table,
      @Parameters(paramLabel = MEMBER) String member) {
    return request(options, "/spersist", table, member).printVersion();
  }

  @Command(
      name = "list",
      mixinStandardHelpOptions = true,
      description = "Lists the members in byte order.",
      footer = {"", "Raw output: member and version, separated by a tab."})
  int list(@Mixin ListOptions options, @Parameters(paramLabel = TABLE) String table) {
    return options.print(
        session(options),
        KvTarget.table(table),
        Optional.of(TableName.checked(table)),
        false,
        record -> List.of(Cell.of("member", record.name()), Cell.of("version", record.version())));
  }

  private RecordRequest request(DataFlags options, String path, String table, String member) {
    return session(options).request(path, RecordRef.member(table, options.bytes(MEMBER, member)));
  }

  private RecordRequest request(
      DataFlags options, String path, String table, Optional<String> member, ValueOptions source) {
    return session(options)
        .request(path, RecordRef.member(table, readNonEmpty(options, source, member)));
  }
}
