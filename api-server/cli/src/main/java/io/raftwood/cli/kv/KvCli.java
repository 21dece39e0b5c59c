package io.raftwood.cli.kv;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.DataFlags;
import io.raftwood.cli.client.ReadOptions;
import io.raftwood.cli.client.Target;
import io.raftwood.cli.client.ValueOptions;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.LazySubcommands;
import io.raftwood.cli.command.Plural;
import io.raftwood.cli.command.StandardStreams;
import io.raftwood.cli.text.Cell;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code raftwood kv}. */
@Command(
    name = "kv",
    mixinStandardHelpOptions = true,
    addMethodSubcommands = false,
    synopsisSubcommandLabel = "COMMAND",
    description = {
      "Reads and writes records of a running cluster.",
      "Every write has an idempotency key, so it can be retried on any node without being"
          + " applied twice."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  raftwood kv put greeting hello            prints the version: 1",
      "  raftwood kv get greeting -o json          value and version as an object",
      "  raftwood kv put greeting world --ver 1    only if the version is still 1",
      "  raftwood kv put logo - --ttl 7d <logo.png && raftwood kv get logo >copy.png",
      "  raftwood kv put --encoding hex 00ff 0d0a  two bytes under a key of two bytes",
      "  raftwood kv keys --prefix user: | wc -l",
      "  raftwood kv hash set user:1 name Ada",
      "  raftwood kv zset add board ann 60 && raftwood kv zset range board --rank 0:10",
      "  raftwood kv cache put session:7 ada --ttl 30m",
      "  raftwood kv redis keys --type hash        what Redis clients have stored",
      "  raftwood kv get greeting --db 3           in database 3",
      "  raftwood kv COMMAND --help                help for one command",
      "",
      "Exit codes:",
      "  0  done",
      "  1  rejected or failed",
      "  2  the command line is wrong, nothing was sent",
      "  3  the cluster is unavailable, nothing was changed",
      "  5  conflict: the record is not as --ver or --if-revision says; txn: a condition does not hold",
      "  6  outcome unknown: the write may have taken effect",
      "  7  not found",
      "  8  get2 and other comparisons: two replicas hold different copies",
      "",
      "Variables: RAFTWOOD_ENDPOINTS, RAFTWOOD_TIMEOUT, RAFTWOOD_OUTPUT, RAFTWOOD_CONSISTENCY."
    })
public final class KvCli extends RecordCommands {

  private KvCli(StandardStreams streams) {
    super(streams, new KvRefusals());
  }

  /** The command with its subcommands. */
  public static LazySubcommands with(StandardStreams streams) {
    return new LazySubcommands(new KvCli(streams))
        .with("hash", arguments -> new HashCommand(streams).line(arguments))
        .with("set", arguments -> new LazySubcommands(new SetCommand(streams)).line(arguments))
        .with("zset", arguments -> new SortedSetCommand(streams).line(arguments))
        .with("cache", arguments -> new KvCacheCommand(streams).line(arguments))
        .with(
            "redis", arguments -> new LazySubcommands(new KvRedisCommand(streams)).line(arguments))
        .with("batch", arguments -> new KvBatch(streams))
        .with("txn", arguments -> new KvTransaction(streams))
        .with("watch", arguments -> new KvWatch(streams));
  }

  @Command(
      name = "get",
      mixinStandardHelpOptions = true,
      description = "Prints the value of KEY.",
      footer = {
        "",
        "  raftwood kv get logo >logo.png      byte for byte",
        "  raftwood kv get logo -o table       as text, with its version, and the",
        "                                      remaining time to live in seconds",
        "",
        "Exit code 7 if there is no such key."
      })
  int get(@Mixin ReadOptions options, @Parameters(paramLabel = KEY) String key) {
    return send(options, "/get", key, RecordRequest::printValue);
  }

  @Command(
      name = "get2",
      mixinStandardHelpOptions = true,
      description = {
        "Compares KEY on two replicas and prints its value, or both copies if they differ.",
        "Replication lag does not count as a difference."
      },
      footer = {"", "Exit codes: 7 if there is no such key, 8 if the copies differ."})
  int get2(@Mixin DataFlags options, @Parameters(paramLabel = KEY) String key) {
    return send(options, "/get2", key, request -> request.printComparison(true));
  }

  @Command(
      name = "put",
      mixinStandardHelpOptions = true,
      description = "Stores a value under KEY and prints the record's version.",
      footer = {
        "",
        "  raftwood kv put greeting hello",
        "  raftwood kv put logo --file logo.png --ttl 12h",
        "  pg_dump shop | gzip | raftwood kv put dump -",
        "  raftwood kv put greeting hello --ver 3   only if the current version is 3"
      })
  int put(
      @Mixin StoreOptions options,
      @Parameters(paramLabel = KEY) String key,
      @Parameters(paramLabel = VALUE, arity = "0..1", description = ValueOptions.HELP)
          Optional<String> value,
      @Mixin ValueOptions source) {
    return send(
        options,
        "/put",
        key,
        request -> {
          Bytes body = read(options, source, value);
          return (body.isEmpty() ? request.with("allow-empty", true) : request.withBody(body))
              .printVersion();
        });
  }

  @Command(
      name = "del",
      mixinStandardHelpOptions = true,
      description = {
        "Deletes each KEY and prints the version that it had.",
        "A missing key is reported and the others are still deleted. Any other failure stops the"
            + " command, which lists the keys that it did not delete."
      },
      footer = {
        "",
        "  raftwood kv del --prefix session:      all of them, after confirmation",
        "  raftwood kv del --from log:2025 --to log:2026 --yes",
        "",
        "Exit codes: 7 if any of the keys did not exist, 1 if Redis objects with the prefix stay."
      })
  int del(
      @Mixin ChangeOptions options,
      @Mixin RangeOptions many,
      @Option(
              names = "--objects",
              description =
                  "With --prefix or --all: also delete Redis objects, such as hashes and lists.")
          boolean objects,
      @Parameters(paramLabel = KEY, arity = "0..*") List<String> given) {
    // picocli passes null for an empty list.
    List<String> keys = given == null ? List.of() : given;
    if (objects && many.hasEnds()) {
      throw CommandFailedException.usage("--objects takes no --from or --to");
    }
    if (many.areGiven(options, !keys.isEmpty())) {
      return deleteAll(options, many, objects);
    }
    if (objects) {
      throw CommandFailedException.usage(
          "--objects needs --prefix; '"
              + Target.command("raftwood kv redis del KEY", options.database())
              + "' deletes one object");
    }
    if (keys.isEmpty()) {
      throw CommandFailedException.usage("give a KEY, or --prefix P, --from, --to or --all");
    }
    if (keys.size() > 1) {
      options.requireCommon();
    }
    // All are validated before the first is deleted.
    List<Bytes> names = keys.stream().map(key -> options.bytes(KEY, key)).toList();
    return new Deletion(session(options)).of(names);
  }

  private int deleteAll(ChangeOptions options, RangeOptions many, boolean objects) {
    KvSession session = session(options);
    Selection selection = many.select(options, "keys", Optional.empty());
    RangeDeletion records = new RangeDeletion(session, selection, RangeDeletion.Calls.KEYS);
    if (many.hasEnds()) {
      return records.run(many, streams.in());
    }
    RedisKeys keys = new RedisKeys(session::send, session.database());
    Bytes pattern = RedisKeys.beginningWith(selection.bounds().getOrDefault("prefix", Bytes.EMPTY));
    if (objects) {
      return records.run(
          many,
          streams.in(),
          keys.count(pattern, RedisKeys.OBJECT),
          () -> keys.deleteAll(pattern, RedisKeys.OBJECT));
    }
    int exitCode = records.run(many, streams.in());
    long left = keys.count(pattern, RedisKeys.OBJECT);
    if (left > 0) {
      throw new CommandFailedException(
          ExitCode.FAILED,
          "left "
              + Plural.of(left, "Redis object")
              + " with this prefix; --objects deletes those too");
    }
    return exitCode;
  }

  @Command(
      name = "exist",
      mixinStandardHelpOptions = true,
      description = "Checks whether KEY exists, and prints its version.",
      footer = {
        "",
        "  raftwood kv exist lock || echo free",
        "",
        "Exit codes: 0 it exists, 7 it does not."
      })
  int exist(@Mixin ReadOptions options, @Parameters(paramLabel = KEY) String key) {
    Bytes name = options.bytes(KEY, key);
    KvSession session = session(options);
    RedisRemarks remarks = new RedisRemarks(session);
    int exitCode =
        remarks.explaining(name, session.request("/exist", RecordRef.key(name))::printExistence);
    if (exitCode == ExitCode.NOT_FOUND) {
      remarks.whatIs(name).ifPresent(text -> session.warn("raftwood: " + text));
    }
    return exitCode;
  }

  @Command(
      name = "expire",
      mixinStandardHelpOptions = true,
      description =
          "Sets the time to live of KEY and prints its version. Exit code 7 if it does not exist.")
  int expire(
      @Mixin ExpireOptions options,
      @Parameters(paramLabel = KEY) String key,
      @Parameters(paramLabel = "TIME", description = TimeToLive.FORM) String time) {
    return send(options, "/expire", key, request -> request.expiring(time).printVersion());
  }

  @Command(
      name = "persist",
      mixinStandardHelpOptions = true,
      description = {"Removes the time to live of KEY and prints its version.", NOT_PERSISTED})
  int persist(@Mixin ChangeOptions options, @Parameters(paramLabel = KEY) String key) {
    return send(options, "/persist", key, RecordRequest::printVersion);
  }

  @Command(
      name = "keys",
      mixinStandardHelpOptions = true,
      description = {
        "Lists the keys of the whole cluster in byte order.",
        "A key that exists throughout the scan is listed exactly once, even with concurrent"
            + " writes."
      },
      footer = {
        "",
        "  raftwood kv keys --prefix user: --limit 20",
        "  raftwood kv keys --from a --to m --reverse",
        "  raftwood kv keys --prefix user: --count",
        "  raftwood kv keys -o json --values >export.jsonl",
        "",
        "Raw output: the key and, with --values, a tab and the value. Use json if they can"
            + " contain tabs or newlines."
      })
  int keys(
      @Mixin ListOptions options,
      @Option(names = "--values", description = "Include the values.") boolean values) {
    return listed(options, values);
  }

  @Command(
      name = "range",
      mixinStandardHelpOptions = true,
      description = "Lists keys with their values in byte order; the same as keys --values.",
      footer = {"", "  raftwood kv range --prefix config/ -o json"})
  int range(@Mixin ListOptions options) {
    return listed(options, true);
  }

  private int listed(ListOptions options, boolean values) {
    KvSession session = session(options);
    int exitCode =
        options.print(
            session,
            KvTarget.CLUSTER,
            Optional.empty(),
            values,
            record -> keyed(record, "key", values));
    new RedisRemarks(session).notListed(options.prefix());
    return exitCode;
  }

  /** A record as the lists of keys and fields show it. */
  static List<Cell> keyed(ListedRecord record, String name, boolean values) {
    Cell version = Cell.of("version", record.version());
    Cell key = Cell.of(name, record.name());
    return values ? List.of(key, version, Cell.of("value", record.bytes())) : List.of(key, version);
  }

  @Command(
      name = "stat",
      mixinStandardHelpOptions = true,
      description = {
        "Prints exact record counts: of all keys and hash fields, or of TABLE.",
        "Each node counts its own replicas. With up to three nodes each has all records; with"
            + " more, each has a part."
      },
      footer = {
        "",
        "  raftwood kv stat --tables",
        "  raftwood kv stat user:1 -o json",
        "",
        "Exit codes: 3 if a node did not respond, 7 if no node has TABLE."
      })
  int stat(
      @Mixin DataFlags options,
      @Option(names = "--tables", description = "Include every table.") boolean tables,
      @Parameters(paramLabel = TABLE, arity = "0..1") Optional<String> table) {
    return new Statistics(session(options)).print(table.map(TableName::checked), tables);
  }

  private int send(DataFlags options, String path, String key, ToIntFunction<RecordRequest> print) {
    Bytes name = options.bytes(KEY, key);
    KvSession session = session(options);
    RecordRequest request = session.request(path, RecordRef.key(name));
    return new RedisRemarks(session).explaining(name, () -> print.applyAsInt(request));
  }
}
