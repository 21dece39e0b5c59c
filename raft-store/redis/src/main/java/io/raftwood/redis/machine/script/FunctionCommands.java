package io.raftwood.redis.machine.script;

import io.raftwood.backup.ArchivePage;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.level.Feature;
import io.raftwood.lua.Budget;
import io.raftwood.memory.MemoryMeter;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.GlobPattern;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.machine.command.CommandSpec;
import io.raftwood.redis.machine.command.RefusedException;
import io.raftwood.redis.machine.script.StoredLibraries.Loaded;
import io.raftwood.redis.rdb.DumpPayload;
import io.raftwood.redis.rdb.RestoredValue;
import io.raftwood.redis.script.Library;
import io.raftwood.redis.script.LibraryFunction;
import io.raftwood.redis.script.Script;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.syntax.CommandSignature;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The subcommands of {@code FUNCTION} that concern the rows. */
public final class FunctionCommands {
  public static final List<CommandSpec> ALL =
      List.of(
          changing("load", -3, FunctionCommands::load).withKeys(FunctionCommands::checkLoad),
          changing("delete", 3, FunctionCommands::delete),
          changing("flush", -2, FunctionCommands::flush),
          changing("restore", -3, FunctionCommands::restore)
              .with(CommandFlag.DUMP_PAYLOAD)
              .withKeys(FunctionCommands::checkRestore),
          subcommand("list", -2, false, FunctionCommands::list),
          subcommand("dump", 2, false, FunctionCommands::dump),
          subcommand("stats", 2, false, FunctionCommands::stats));

  private static final RedisReply ENGINE = bulk("LUA");

  private FunctionCommands() {}

  private static CommandSpec subcommand(
      String name, int arity, boolean writes, CommandSpec.Implementation code) {
    return CommandSpec.of(new CommandSignature("function|" + name, arity, writes, 0, 0, 0), code)
        .with(CommandFlag.NO_SCRIPT, CommandFlag.NO_DATABASE)
        .since(Feature.FUNCTIONS.level());
  }

  /** Libraries are bounded, and a worker may need its own to empty a queue on full disks. */
  private static CommandSpec changing(String name, int arity, CommandSpec.Implementation code) {
    return subcommand(name, arity, true, code)
        .with(CommandFlag.CHANGES_LIBRARIES, CommandFlag.ALL_GROUPS, CommandFlag.ALLOWED_WHEN_FULL);
  }

  private static List<Bytes> checkLoad(List<Bytes> arguments) {
    for (Bytes option : arguments.subList(2, arguments.size() - 1)) {
      if (!Arguments.lower(option).equals("replace")) {
        throw RedisSyntaxException.of("Unknown option given: " + Arguments.shown(option));
      }
    }
    Library.nameOf(arguments.getLast());
    return List.of();
  }

  private static RedisReply load(CommandContext context, Arguments arguments) {
    List<Bytes> rest = arguments.rest();
    Bytes text = rest.getLast();
    String name = Library.nameOf(text);
    Optional<Library> present = StoredLibraries.of(context).find(name);
    if (present.isPresent() && rest.size() == 1) {
      return RedisReply.Error.of("Library '" + name + "' already exists");
    }
    // Each client of an application may load its library when it connects.
    if (present.isEmpty() || !present.get().sha().equals(Script.sha1(text))) {
      change(context, List.of(), List.of(loaded(context, text)));
    }
    return bulk(name);
  }

  private static Loaded loaded(CommandContext context, Bytes text) {
    ScriptingCommands.chargeCompiling(context, text.length());
    Budget budget = Library.budget();
    long mark = MemoryMeter.mark();
    try {
      return new Loaded(Library.load(text, budget), text);
    } finally {
      MemoryMeter.reset(mark);
      ScriptingCommands.charge(context, budget);
    }
  }

  private static RedisReply change(
      CommandContext context, List<String> removed, List<Loaded> added) {
    StoredLibraries.change(context.stored(0).context(), removed, added);
    return RedisReply.OK;
  }

  private static RedisReply delete(CommandContext context, Arguments arguments) {
    Bytes name = arguments.any();
    return name.length() <= Library.NAME_BYTES_MAX
            && StoredLibraries.of(context).find(name.toUtf8()).isPresent()
        ? change(context, List.of(name.toUtf8()), List.of())
        : Library.NOT_FOUND;
  }

  private static RedisReply flush(CommandContext context, Arguments arguments) {
    if (arguments.left() > 1) {
      throw tooMany(arguments.subcommandAsSent());
    }
    return arguments.hasNext() && !Set.of("sync", "async").contains(arguments.option())
        ? RedisReply.Error.of("FUNCTION FLUSH only supports SYNC|ASYNC option")
        : change(context, StoredLibraries.of(context).names(), List.of());
  }

  private static RedisSyntaxException tooMany(String subcommand) {
    return RedisSyntaxException.of(
        "unknown subcommand or wrong number of arguments for '%s'. Try FUNCTION HELP."
            .formatted(subcommand));
  }

  private static List<Bytes> checkRestore(List<Bytes> arguments) {
    if (arguments.size() > 4) {
      throw tooMany(Arguments.shown(arguments.get(1)));
    }
    if (arguments.size() == 4
        && !Set.of("append", "replace", "flush").contains(Arguments.lower(arguments.get(3)))) {
      throw RedisSyntaxException.of(
          "Wrong restore policy given, value should be either FLUSH, APPEND or REPLACE.");
    }
    return List.of();
  }

  private static RedisReply restore(CommandContext context, Arguments arguments) {
    List<Bytes> texts = texts(arguments.any());
    String policy = arguments.hasNext() ? arguments.option() : "append";
    StoredLibraries stored = StoredLibraries.of(context);
    Set<String> taken = new HashSet<>(policy.equals("append") ? stored.names() : List.of());
    List<Loaded> added = new ArrayList<>();
    long weight = 0;
    for (Bytes text : texts) {
      Loaded one = loaded(context, text);
      if (!taken.add(one.library().name())) {
        return RedisReply.Error.of("Library " + one.library().name() + " already exists");
      }
      weight += one.library().weight();
      if (weight > Library.TOTAL_BYTES_MAX) {
        return Library.TOO_LARGE;
      }
      MemoryMeter.use(one.library().weight());
      added.add(one);
    }
    return change(context, policy.equals("flush") ? stored.names() : List.of(), added);
  }

  /** The receiving node has decoded the payload. */
  private static List<Bytes> texts(Bytes decoded) {
    try {
      return ArchivePage.decodeItems(decoded);
    } catch (MalformedBytesException e) {
      throw new RefusedException(RestoredValue.BAD_FORMAT);
    }
  }

  private static RedisReply dump(CommandContext context, Arguments arguments) {
    StoredLibraries stored = StoredLibraries.of(context);
    return new RedisReply.Bulk(
        DumpPayload.ofLibraries(stored.names().stream().map(stored::text).toList()));
  }

  private static RedisReply list(CommandContext context, Arguments arguments) {
    boolean withCode = false;
    Optional<GlobPattern> pattern = Optional.empty();
    while (arguments.hasNext()) {
      Bytes option = arguments.any();
      if (!withCode && Arguments.lower(option).equals("withcode")) {
        withCode = true;
      } else if (pattern.isPresent() || !Arguments.lower(option).equals("libraryname")) {
        return RedisReply.Error.of("Unknown argument " + Arguments.shown(option));
      } else if (arguments.hasNext()) {
        pattern = Optional.of(GlobPattern.ignoringCase(arguments.any()));
      } else {
        return RedisReply.Error.of("library name argument was not given");
      }
    }
    return list(context, pattern.orElse(GlobPattern.ALL), withCode);
  }

  private static RedisReply list(CommandContext context, GlobPattern pattern, boolean withCode) {
    StoredLibraries stored = StoredLibraries.of(context);
    List<RedisReply> replies = new ArrayList<>();
    for (Library library : stored.all()) {
      if (pattern.matches(
          Bytes.utf8(LibraryFunction.folded(library.name())), context.account()::steps)) {
        List<RedisReply> fields = new ArrayList<>();
        Collections.addAll(
            fields, bulk("library_name"), bulk(library.name()), bulk("engine"), ENGINE);
        fields.add(bulk("functions"));
        fields.add(
            new RedisReply.Array(
                library.functions().stream().map(FunctionCommands::described).toList()));
        if (withCode) {
          Collections.addAll(
              fields, bulk("library_code"), new RedisReply.Bulk(stored.text(library.name())));
        }
        replies.add(new RedisReply.Shaped(RedisReply.Shape.MAP, fields));
      }
    }
    return new RedisReply.Array(replies);
  }

  private static RedisReply described(LibraryFunction function) {
    return map(
        bulk("name"),
        bulk(function.name()),
        bulk("description"),
        function.description().<RedisReply>map(RedisReply.Bulk::new).orElse(RedisReply.NIL),
        bulk("flags"),
        new RedisReply.Shaped(
            RedisReply.Shape.SET,
            function.flagNames().stream().<RedisReply>map(RedisReply.Status::new).toList()));
  }

  private static RedisReply stats(CommandContext context, Arguments arguments) {
    StoredLibraries.Totals totals = StoredLibraries.of(context).totals();
    RedisReply counts =
        map(
            bulk("libraries_count"),
            new RedisReply.Number(totals.libraries()),
            bulk("functions_count"),
            new RedisReply.Number(totals.functions()));
    return map(bulk("running_script"), RedisReply.NIL, bulk("engines"), map(ENGINE, counts));
  }

  private static RedisReply map(RedisReply... namesAndValues) {
    return new RedisReply.Shaped(RedisReply.Shape.MAP, List.of(namesAndValues));
  }

  private static RedisReply bulk(String text) {
    return new RedisReply.Bulk(Bytes.utf8(text));
  }
}
