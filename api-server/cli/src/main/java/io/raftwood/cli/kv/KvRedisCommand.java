package io.raftwood.cli.kv;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.DataFlags;
import io.raftwood.cli.client.Target;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.LimitOption;
import io.raftwood.cli.command.StandardStreams;
import io.raftwood.cli.text.Cell;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.redis.RedisReply;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code raftwood kv redis}. */
@Command(
    name = "redis",
    mixinStandardHelpOptions = true,
    addMethodSubcommands = false,
    synopsisSubcommandLabel = "COMMAND",
    description =
        "Lists, shows and deletes keys as Redis clients see them: of every type, in any database.",
    footerHeading = "%nExamples:%n",
    footer = {
      "  raftwood kv redis keys --match 'cart:*' --type hash",
      "  raftwood kv redis get cart:1",
      "  raftwood kv redis del --db 1 --prefix cache:",
      "",
      "Exit codes: see 'raftwood kv --help'."
    })
final class KvRedisCommand extends RecordCommands {

  /** The types of Redis, as {@code TYPE} calls them, or shorter. */
  enum Type {
    string,
    hash,
    list,
    set,
    zset,
    stream,
    json,
    bloom;

    String token() {
      return switch (this) {
        case json -> ObjectType.JSON.token();
        case bloom -> ObjectType.BLOOM.token();
        default -> name();
      };
    }
  }

  KvRedisCommand(StandardStreams streams) {
    super(streams, new KvRefusals());
  }

  @Command(
      name = "keys",
      mixinStandardHelpOptions = true,
      description = "Lists keys in no particular order, with type, size and remaining seconds.",
      footer = {"", "The size is the number of elements, or the bytes of a string."})
  int keys(
      @Mixin DataFlags options,
      @Option(names = "--prefix", paramLabel = "P", description = "Only keys that begin with P.")
          Optional<String> prefix,
      @Option(
              names = "--match",
              paramLabel = "PATTERN",
              description = "Only keys that match this pattern of SCAN.")
          Optional<String> match,
      @Option(
              names = "--type",
              paramLabel = "TYPE",
              description = "Only keys of this type: ${COMPLETION-CANDIDATES}.")
          Optional<Type> type,
      @Mixin LimitOption limit) {
    if (prefix.isPresent() && match.isPresent()) {
      throw CommandFailedException.usage("give either --prefix or --match, not both");
    }
    Bytes pattern =
        match
            .map(text -> options.bytes("--match", text))
            .orElseGet(() -> RedisKeys.beginningWith(options.anyBytes(prefix.orElse(""))));
    KvSession session = session(options);
    long[] left = {limit.most()};
    database(session)
        .scan(
            pattern,
            type.map(Type::token).orElse(""),
            true,
            page -> {
              left[0] -=
                  print(session, page.keys().stream().map(KvRedisCommand::row).toList(), left[0]);
              return left[0] > 0;
            });
    return ExitCode.OK;
  }

  private static List<Cell> row(RedisKeys.Key key) {
    return List.of(
        Cell.of("key", key.name()),
        Cell.word("type", key.type()),
        Cell.of("size", key.size()),
        key.ttl().isPresent() ? Cell.of("ttl", key.ttl().getAsLong()) : Cell.none("ttl"));
  }

  private static int print(KvSession session, List<List<Cell>> rows, long most) {
    rows.stream().limit(most).forEach(session::row);
    session.end();
    return rows.size();
  }

  @Command(
      name = "get",
      mixinStandardHelpOptions = true,
      description = {
        "Prints a string, or the elements of any other type, one on each line.",
        "Elements are read 500 at a time."
      },
      footer = {
        "",
        "Exit codes: 7 if there is no such key, 1 if a list or sorted set changed between pages."
      })
  int get(
      @Mixin DataFlags options,
      @Parameters(paramLabel = KEY) String key,
      @Mixin LimitOption limit) {
    Bytes name = options.bytes(KEY, key);
    long left = limit.most();
    KvSession session = session(options);
    RedisKeys keys = database(session);
    RedisKeys.Key found = keys.describe(name).orElseThrow(() -> missing(name, options));
    if (found.type().equals(Type.string.name())) {
      if (RedisKeys.checked(keys.read(List.of(Bytes.utf8("GET"), name)))
          instanceof RedisReply.Bulk string) {
        return session.one(Cell.of("value", string.value()));
      }
      throw missing(name, options);
    }
    ObjectType type = ObjectType.of(found.type()).orElseThrow(() -> newer(found.type()));
    RedisElements elements = new RedisElements(keys, name, type);
    while (left > 0 && elements.hasNext()) {
      left -= print(session, elements.next(), left);
    }
    if (elements.mayHaveShifted()
        && keys.describe(name).filter(now -> now.revision() == found.revision()).isEmpty()) {
      throw Listing.shifted("key " + Target.quoted(name));
    }
    return ExitCode.OK;
  }

  @Command(
      name = "del",
      mixinStandardHelpOptions = true,
      description = "Deletes each KEY, whatever its type, and prints how many existed.",
      footer = {"", "Exit code 7 if any of the keys did not exist."})
  int del(
      @Mixin DataFlags options,
      @Mixin PrefixOptions many,
      @Parameters(paramLabel = KEY, arity = "0..*") List<String> given) {
    if (many.isGiven() == (given != null)) {
      throw CommandFailedException.usage("give either a KEY or --prefix P");
    }
    KvSession session = session(options);
    RedisKeys keys = database(session);
    if (many.isGiven()) {
      Bytes pattern = RedisKeys.beginningWith(many.start(options));
      long count = keys.count(pattern, "");
      many.confirm(
          session,
          () -> count,
          KvTarget.range("keys", Optional.empty(), Map.of("prefix", many.start(options)))
              .in(session.database())
              .text(),
          streams.in());
      return session.total("deleted", count == 0 ? 0 : keys.deleteAll(pattern, ""));
    }
    List<Bytes> names = given.stream().map(key -> options.bytes(KEY, key)).distinct().toList();
    int deleted = keys.delete(names);
    session.total("deleted", deleted);
    return deleted == names.size() ? ExitCode.OK : ExitCode.NOT_FOUND;
  }

  private static RedisKeys database(KvSession session) {
    return new RedisKeys(session::send, session.database());
  }

  private static CommandFailedException newer(String type) {
    return new CommandFailedException(
        ExitCode.FAILED, "this version cannot show a " + type + ": use that of the nodes");
  }

  private static CommandFailedException missing(Bytes name, DataFlags options) {
    return new CommandFailedException(
        ExitCode.NOT_FOUND,
        "not-found",
        "key %1$s does not exist in database %2$d; 'raftwood kv redis keys --db %2$d' shows what exists"
            .formatted(Target.quoted(name), options.database()));
  }
}
