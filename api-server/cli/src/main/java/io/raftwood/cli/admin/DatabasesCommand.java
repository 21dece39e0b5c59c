package io.raftwood.cli.admin;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.PercentEncoder;
import io.raftwood.cli.client.ResponseBody;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.node.TextTable;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.redis.DatabaseLimit;
import io.raftwood.kv.redis.EvictionPolicy;
import io.raftwood.server.config.ConfigException;
import io.raftwood.server.config.Units;
import io.raftwood.server.response.DatabasesResponse;
import io.raftwood.server.response.DatabasesResponse.Database;
import io.raftwood.server.response.DatabasesResponse.Part;
import java.io.PrintWriter;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code raftwood admin databases [limit|pin|unpin N]}. */
@Command(
    name = "databases",
    mixinStandardHelpOptions = true,
    description = {
      "Lists the databases in use, with their keys, size, groups, limit, tables and trees.",
      "A pinned database lies whole in one group, so its requests can use any keys together."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  raftwood admin databases",
      "  raftwood admin databases limit 2 1GiB --policy allkeys-lru",
      "  raftwood admin databases pin 3",
      "  raftwood admin databases pin 4 --group data-2"
    })
final class DatabasesCommand implements Callable<Integer> {
  private static final String PATH = "/admin/databases";
  private static final String CONDITION =
      "It is refused if a stored key would have to change its group.";

  @Spec private CommandSpec spec;
  @Mixin private AdminOptions options = new AdminOptions();

  /** The arguments that {@code pin} and {@code unpin} share. */
  static final class Change {
    @Parameters(paramLabel = "N", description = "The database, 1 to 15.")
    private int database;

    @Option(
        names = "--force",
        description = "Go on although requests that were seen would then span groups.")
    private boolean force;

    String query() {
      if (database < 1 || database > 15) {
        throw CommandFailedException.usage("only databases 1 to 15 can be pinned, not " + database);
      }
      return "?database=" + database + "&force=" + force;
    }
  }

  @Override
  public Integer call() {
    String body = options.client().get(PATH);
    DatabasesResponse status = ResponseBody.read(body, DatabasesResponse.class);
    print(options.json() ? ResponseBody.compact(body) : table(status));
    List<String> unavailable = status.unavailable();
    if (!unavailable.isEmpty()) {
      throw new CommandFailedException(
          ExitCode.UNAVAILABLE,
          "the list lacks the data of unavailable groups: " + String.join(", ", unavailable));
    }
    return ExitCode.OK;
  }

  @Command(
      name = "limit",
      mixinStandardHelpOptions = true,
      description = "Limits the size of a database, or lifts its limit.",
      footer = {"", RuleClient.EXIT_CODES})
  int limit(
      @Parameters(index = "0", paramLabel = "N", description = "The database, 0 to 15.")
          int database,
      @Parameters(
              index = "1",
              paramLabel = "SIZE",
              description = "The bytes of its names and values, such as 512MiB; or none.")
          String size,
      @Option(
              names = "--policy",
              paramLabel = "POLICY",
              description =
                  "Required with a size. At the limit, noeviction refuses writes,"
                      + " allkeys-lru evicts any keys, and volatile-lru those with an expiry.")
          Optional<String> policy,
      @Option(names = "--force", description = "Go on although the database is larger than SIZE.")
          boolean force,
      @Mixin AdminOptions asked) {
    if (database < 0 || database >= KvLimits.DATABASES) {
      throw CommandFailedException.usage("the database must be within 0 to 15, not " + database);
    }
    DatabaseLimit limit = limitOf(size, policy);
    String token = limit.policy().token();
    String query = "?database=" + database + "&limit=" + limit.bytes() + "&policy=" + token;
    String status = asked.client().post(PATH + "/limit" + query + "&force=" + force, Bytes.EMPTY);
    String state =
        limit.isSet()
            ? " is limited to " + Units.roundBytes(limit.bytes()) + " with " + token
            : " has no limit";
    print(asked.json() ? status.strip() : "database " + database + state);
    return ExitCode.OK;
  }

  private static DatabaseLimit limitOf(String size, Optional<String> policy) {
    if (size.equals("none")) {
      if (policy.isPresent()) {
        throw CommandFailedException.usage("--policy needs a size");
      }
      return DatabaseLimit.NONE;
    }
    long bytes;
    try {
      bytes = Units.parseBytes(size);
    } catch (ConfigException e) {
      throw CommandFailedException.usage("SIZE: " + e.getMessage());
    }
    if (bytes == 0 || bytes > DatabaseLimit.BYTES_MAX) {
      throw CommandFailedException.usage("SIZE must be within 1B to 1024TiB, or none");
    }
    return new DatabaseLimit(
        bytes,
        policy
            .flatMap(EvictionPolicy::of)
            .orElseThrow(() ->
                CommandFailedException.usage(
                    "give --policy noeviction, allkeys-lru or volatile-lru")));
  }

  @Command(
      name = "pin",
      mixinStandardHelpOptions = true,
      description = {
        "Keeps a database whole in one group, also when the cluster grows.",
        CONDITION
      },
      footer = {"", RuleClient.EXIT_CODES})
  int pin(
      @Mixin Change change,
      @Option(
              names = "--group",
              paramLabel = "GROUP",
              description =
                  "The group. Default: the one that has its keys, or the one with the fewest pins.")
          Optional<String> group,
      @Option(
              names = "--slot",
              paramLabel = "SLOT",
              description = "The slot, 0 to 1023. No split separates databases with the same slot.")
          Optional<Integer> slot,
      @Mixin AdminOptions asked) {
    if (group.isPresent() && slot.isPresent()) {
      throw CommandFailedException.usage("give --group or --slot, not both");
    }
    if (slot.filter(number -> number < 0 || number > 1023).isPresent()) {
      throw CommandFailedException.usage("--slot must be within 0 to 1023");
    }
    String place =
        group
            .map(name -> "&group=" + PercentEncoder.URL.encode(Bytes.utf8(name)))
            .or(() -> slot.map(number -> "&slot=" + number))
            .orElse("");
    return change(
        "pin" + change.query() + place,
        change.database,
        asked,
        pin ->
            pin.filter(found -> group.isEmpty() || group.equals(found.group()))
                .filter(found -> slot.isEmpty() || slot.equals(found.slot()))
                .isPresent());
  }

  @Command(
      name = "unpin",
      mixinStandardHelpOptions = true,
      description = {"Lets a database spread over all groups.", CONDITION},
      footer = {"", RuleClient.EXIT_CODES})
  int unpin(@Mixin Change change, @Mixin AdminOptions asked) {
    return change("unpin" + change.query(), change.database, asked, Optional::isEmpty);
  }

  /** {@code done} is given the database if it is pinned in the end. */
  private int change(
      String request, int number, AdminOptions asked, Predicate<Optional<Database>> done) {
    String body = new RuleClient(asked.client(), PATH).change(request);
    DatabasesResponse status = ResponseBody.read(body, DatabasesResponse.class);
    Optional<Database> pinned =
        status.databases().stream()
            .filter(one -> one.database() == number && one.pinned())
            .findFirst();
    String state =
        pinned
            .map(one -> "pinned to " + one.group().orElse("-") + " (" + pin(one) + ")")
            .orElse("unpinned");
    if (!done.test(pinned)) {
      throw new CommandFailedException(
          ExitCode.CONFLICT,
          "database "
              + number
              + " stays "
              + state
              + ": "
              + status.progress().obstacle().orElse("another change came in between"));
    }
    print(asked.json() ? ResponseBody.compact(body) : "database " + number + " is " + state);
    return ExitCode.OK;
  }

  private static String table(DatabasesResponse status) {
    TextTable table = new TextTable("DATABASE", "KEYS", "SIZE", "PIN", "GROUPS", "LIMIT", "POLICY");
    for (Database database : status.databases()) {
      List<String> holders = database.groups().stream().map(Part::group).toList();
      long limit = database.limit();
      table.add(
          database.database(),
          database.keys(),
          Units.roundBytes(database.bytes()),
          pin(database),
          database.group().orElse(PlacementClient.names(holders)),
          limit > 0 ? Units.roundBytes(limit) : "-",
          limit > 0 ? database.policy() : "-");
    }
    return (table
            + holdings(status.databases())
            + (status.progress().changing() ? "a pin is being changed" : ""))
        .strip();
  }

  /** A table of its own, since many clusters have neither tables nor trees. */
  private static String holdings(List<Database> databases) {
    TextTable table = new TextTable("DATABASE", "TYPE", "TREES", "RECORDS", "SIZE");
    Set<String> notes = new LinkedHashSet<>();
    for (Database database : databases) {
      int number = database.database();
      database
          .tables()
          .filter(tables -> tables.records() > 0)
          .ifPresent(tables -> {
            table.add(
                number,
                "tables",
                "-",
                tables.records(),
                TopReport.size(tables.bytes(), tables.estimated()));
            notes.addAll(notes(number, tables.estimated(), tables.incomplete()));
          });
      database
          .trees()
          .filter(trees -> trees.count() > 0)
          .ifPresent(trees -> {
            table.add(
                number,
                "trees",
                trees.count(),
                trees.entries(),
                TopReport.size(trees.bytes(), trees.estimated()));
            notes.addAll(notes(number, trees.estimated(), trees.incomplete()));
          });
    }
    return notes.isEmpty() ? "" : "\n" + table + String.join("", notes);
  }

  private static List<String> notes(int database, boolean estimated, boolean incomplete) {
    return List.of(
        database == 0 ? "in database 0 only keys count towards the size and the limit\n" : "",
        estimated ? TopReport.ESTIMATED + "\n" : "",
        incomplete ? "database 0 may have more than these: 'admin top sizes' counts all\n" : "");
  }

  private static String pin(Database database) {
    return database.slot().map(slot -> "slot " + slot).orElse("-");
  }

  private void print(String text) {
    PrintWriter out = spec.commandLine().getOut();
    out.println(text);
    out.flush();
  }
}
