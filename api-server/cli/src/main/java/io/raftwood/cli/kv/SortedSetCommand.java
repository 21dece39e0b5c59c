package io.raftwood.cli.kv;

import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.DataFlags;
import io.raftwood.cli.client.ReadOptions;
import io.raftwood.cli.client.Target;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.LazySubcommands;
import io.raftwood.cli.command.LimitOption;
import io.raftwood.cli.command.StandardStreams;
import io.raftwood.cli.text.Cell;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code raftwood kv zset}. */
@Command(
    name = "zset",
    mixinStandardHelpOptions = true,
    addMethodSubcommands = false,
    synopsisSubcommandLabel = "COMMAND",
    description = {
      "Reads and writes sorted sets: members ordered by their scores, which are 64-bit signed"
          + " integers.",
      "Members with equal scores are in byte order."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  raftwood kv zset add board ann 60",
      "  raftwood kv zset incr board ann -5",
      "  raftwood kv zset range board --rank 0:10      the ten lowest",
      "  raftwood kv zset range board --rank 0:10 --reverse     the top ten",
      "  raftwood kv zset range board --score 50:99    all with scores of 50 to 99",
      "",
      "Exit codes: see 'raftwood kv --help'."
    })
final class SortedSetCommand extends RecordCommands {
  private static final String REVERSE = "Begin with the highest score, which then has rank 0.";

  SortedSetCommand(StandardStreams streams) {
    super(streams, new KvRefusals());
  }

  CommandLine line(List<String> arguments) {
    return IntegerArgument.mayBeNegativeIn(
        new LazySubcommands(this).line(arguments), "add", "incr");
  }

  @Command(
      name = "add",
      mixinStandardHelpOptions = true,
      description = {
        "Sets the score of MEMBER and prints its version.",
        "The version stays if neither the score nor the expiry changes."
      },
      footer = {"", "  raftwood kv zset add board bob -5"})
  int add(
      @Mixin StoreOptions options,
      @Parameters(paramLabel = TABLE) String table,
      @Parameters(paramLabel = MEMBER) String member,
      @Parameters(paramLabel = "SCORE", description = "May be negative.") String score) {
    return change(options, table, member, IntegerArgument.of("SCORE", score), 0);
  }

  @Command(
      name = "incr",
      mixinStandardHelpOptions = true,
      description = {
        "Adds DELTA to the score of MEMBER and prints its version. A missing member counts as 0.",
        "Without --ttl it keeps the expiry. Applied exactly once, even if the request is retried."
      },
      footer = {"", "  raftwood kv zset incr board bob -5 && raftwood kv zset score board bob"})
  int incr(
      @Mixin StoreOptions options,
      @Parameters(paramLabel = TABLE) String table,
      @Parameters(paramLabel = MEMBER) String member,
      @Parameters(paramLabel = "DELTA", description = "May be negative.") String delta) {
    return change(options.ofIncrement(), table, member, IntegerArgument.of("DELTA", delta), 1);
  }

  private int change(StoreOptions options, String table, String member, long score, int opt) {
    return request(options, "/zadd", table, IntegerArgument.noOption(member))
        .with("score", score)
        .with("opt", opt)
        .printVersion();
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
      @Parameters(paramLabel = MEMBER, arity = "0..1") Optional<String> member) {
    if (many.areGiven(options, member.isPresent())) {
      Selection all = many.select(options, "members", Optional.of(TableName.checked(table)));
      return new RangeDeletion(session(options), all, RangeDeletion.Calls.SORTED_SET)
          .run(many, streams.in());
    }
    return request(options, "/zrem", table, member.orElse("")).printVersion();
  }

  @Command(
      name = "score",
      mixinStandardHelpOptions = true,
      description = "Prints the score of MEMBER. Exit code 7 if it does not exist.")
  int score(
      @Mixin ReadOptions options,
      @Parameters(paramLabel = TABLE) String table,
      @Parameters(paramLabel = MEMBER) String member) {
    return request(options, "/zscore", table, member).printNumber("score");
  }

  @Command(
      name = "score2",
      mixinStandardHelpOptions = true,
      description =
          "Compares the score of MEMBER on two replicas and prints it. Exit code 8, and both"
              + " copies, if they differ.")
  int score2(
      @Mixin DataFlags options,
      @Parameters(paramLabel = TABLE) String table,
      @Parameters(paramLabel = MEMBER) String member) {
    return request(options, "/zscore2", table, member).printComparison(true);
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
      @Parameters(paramLabel = MEMBER) String member) {
    return request(options, "/zismember", table, member).printExistence();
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
    return request(options, "/zexpire", table, member).expiring(time).printVersion();
  }

  @Command(
      name = "persist",
      mixinStandardHelpOptions = true,
      description = {"Removes the time to live of MEMBER and prints its version.", NOT_PERSISTED})
  int persist(
      @Mixin ChangeOptions options,
      @Parameters(paramLabel = TABLE) String table,
      @Parameters(paramLabel = MEMBER) String member) {
    return request(options, "/zpersist", table, member).printVersion();
  }

  @Command(
      name = "rank",
      mixinStandardHelpOptions = true,
      description =
          "Prints the rank of MEMBER; the lowest score has rank 0. Exit code 7 if it does not exist.")
  int rank(
      @Mixin ReadOptions options,
      @Parameters(paramLabel = TABLE) String table,
      @Parameters(paramLabel = MEMBER) String member,
      @Option(names = "--reverse", description = REVERSE) boolean reverse) {
    return request(options, "/zrank", table, member).with("reverse", reverse).printNumber("rank");
  }

  @Command(
      name = "range",
      mixinStandardHelpOptions = true,
      description = {
        "Lists members with their scores, lowest first.",
        "More than 1000 members take several requests. Exit code 1 if a write between them has"
            + " shifted the ranks."
      },
      footer = {
        "",
        "  raftwood kv zset range board --rank 0:10 -o json",
        "  raftwood kv zset range board --score=-5:5 --limit 100",
        "",
        "Raw output: score, version and member, separated by tabs."
      })
  int range(
      @Mixin ReadOptions options,
      @Parameters(paramLabel = TABLE) String table,
      @Option(
              names = "--rank",
              paramLabel = "FROM:COUNT",
              description = "COUNT members starting at rank FROM; the lowest score has rank 0.")
          Optional<String> rank,
      @Option(
              names = "--score",
              paramLabel = "MIN:MAX",
              description = "All members with a score from MIN to MAX, inclusive.")
          Optional<String> score,
      @Option(names = "--reverse", description = REVERSE) boolean reverse,
      @Mixin LimitOption limit) {
    if (rank.isPresent() == score.isPresent()) {
      throw CommandFailedException.usage("give one of --rank FROM:COUNT and --score MIN:MAX");
    }
    long most = limit.most();
    String path = reverse ? "/zrevrange" : "/zrange";
    Target target = KvTarget.table(TableName.checked(table));
    Listing listing = session(options).listing(SortedSetCommand::row);
    if (rank.isPresent()) {
      long[] ranks = IntegerArgument.pair("--rank", "FROM:COUNT", rank.get());
      if (ranks[0] < 0 || ranks[1] < 0) {
        throw CommandFailedException.usage("--rank: neither FROM nor COUNT may be negative");
      }
      ApiRequest request = ApiRequest.read(path + "byrank", target);
      listing.range(page(options, request, table), ranks[0], Math.min(ranks[1], most));
    } else {
      long[] bounds = IntegerArgument.pair("--score", "MIN:MAX", score.get());
      if (bounds[0] > bounds[1]) {
        throw CommandFailedException.usage("--score: MIN is above MAX");
      }
      ApiRequest request =
          ApiRequest.read(path + "byscore", target).with("min", bounds[0]).with("max", bounds[1]);
      listing.range(page(options, request, table), 0, most);
    }
    return ExitCode.OK;
  }

  private static ApiRequest page(ReadOptions options, ApiRequest request, String table) {
    return options.withConsistency(request).withPlain("tb", table).with("noval", "false");
  }

  private static List<Cell> row(ListedRecord record) {
    return List.of(
        Cell.of("score", record.score()),
        Cell.of("version", record.version()),
        Cell.of("member", record.name()));
  }

  private RecordRequest request(DataFlags options, String path, String table, String member) {
    return session(options)
        .request(path, RecordRef.scoredMember(table, options.bytes(MEMBER, member)));
  }
}
