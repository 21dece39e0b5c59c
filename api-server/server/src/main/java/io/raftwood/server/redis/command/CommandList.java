package io.raftwood.server.redis.command;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.GlobPattern;
import io.raftwood.redis.RedisNumbers;
import io.raftwood.redis.machine.CommandTable;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.syntax.CommandSignature;
import io.raftwood.redis.syntax.StreamRead;
import io.raftwood.server.redis.resp.ReplyWriter;
import io.raftwood.server.redis.resp.RespReply;
import io.raftwood.server.redis.session.LocalCommand;
import io.raftwood.server.redis.session.Session;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * {@code COMMAND}: the list of commands and the positions of their keys. There is no {@code COMMAND
 * DOCS}: where it is refused, {@code redis-cli} shows its built-in help.
 */
public final class CommandList {
  private static final Pattern PUBSUB = Pattern.compile("s?publish|[ps]?(un)?subscribe|pubsub");

  /** The subcommands that have keys, by the name of their command. */
  private static final Map<String, List<CommandSignature>> SUBCOMMANDS =
      CommandTable.forms().stream()
          .filter(form -> form.name().contains("|") && form.hasKeys())
          .collect(Collectors.groupingBy(form -> form.name().split("\\|", 2)[0]));

  private final Map<String, CommandSignature> forms = new TreeMap<>();

  /** The full list, encoded once: a transaction may request it thousands of times. */
  private final RespReply everything;

  /** Whether the list has all that a cluster client needs to choose a node for a command. */
  private final boolean routing;

  private CommandList(Collection<CommandSignature> forms, boolean routing) {
    this.routing = routing;
    forms.stream()
        .filter(form -> !form.name().contains("|"))
        .forEach(form -> this.forms.put(form.name(), form));
    everything = ReplyWriter.constant(this::writeAll);
  }

  /**
   * Creates the command, which lists {@code forms} and itself, on a {@code cluster} port or not.
   * Clients look there for {@code json}, so it has those commands only while that is on.
   */
  public static LocalCommand command(
      List<CommandSignature> forms, boolean cluster, BooleanSupplier json) {
    LocalCommand all = command(forms, cluster);
    LocalCommand others =
        command(
            forms.stream()
                .filter(form -> !CommandTable.has(form.name(), CommandFlag.JSON))
                .toList(),
            cluster);
    return new LocalCommand(
        all.form(),
        false,
        (session, arguments) -> (json.getAsBoolean() ? all : others).run(session, arguments));
  }

  private static LocalCommand command(List<CommandSignature> forms, boolean cluster) {
    List<CommandSignature> all = new ArrayList<>(forms);
    all.add(LocalCommand.form("command", -1));
    CommandList list = new CommandList(all, cluster);
    LocalCommand some =
        Subcommands.of(
            "command",
            false,
            LocalCommand.of("command|count", 2, list::count),
            LocalCommand.of("command|info", -2, list::info),
            LocalCommand.of("command|list", -2, list::names),
            LocalCommand.of("command|getkeys", -3, list::keys));
    return new LocalCommand(
        LocalCommand.form("command", -1),
        false,
        (session, arguments) ->
            arguments.size() == 1
                ? CompletableFuture.completedFuture(list.everything)
                : some.run(session, arguments));
  }

  private void writeAll(ReplyWriter out) {
    out.array(forms.size());
    forms.values().forEach(form -> write(form, out));
  }

  private RespReply count(Session session, List<Bytes> arguments) {
    return out -> out.number(forms.size());
  }

  private RespReply info(Session session, List<Bytes> arguments) {
    if (arguments.size() == 2) {
      return everything;
    }
    List<Bytes> names = arguments.subList(2, arguments.size());
    return out -> {
      out.array(names.size());
      for (Bytes name : names) {
        CommandSignature form = forms.get(Arguments.lower(name));
        if (form == null) {
          out.noArray();
        } else {
          write(form, out);
        }
      }
    };
  }

  private RespReply names(Session session, List<Bytes> arguments) {
    List<String> names =
        forms.values().stream().filter(filter(arguments)).map(CommandSignature::name).toList();
    return out -> {
      out.array(names.size());
      names.forEach(out::bulk);
    };
  }

  /** {@code [FILTERBY MODULE name | ACLCAT category | PATTERN pattern]}. */
  private static Predicate<CommandSignature> filter(List<Bytes> arguments) {
    if (arguments.size() == 2) {
      return form -> true;
    }
    if (arguments.size() != 5 || !Arguments.lower(arguments.get(2)).equals("filterby")) {
      throw LocalCommand.refused("syntax error");
    }
    return switch (Arguments.lower(arguments.get(3))) {
      case "module" -> form -> false;
      case "aclcat" -> category(Arguments.lower(arguments.get(4)));
      case "pattern" -> {
        GlobPattern pattern = GlobPattern.ignoringCase(arguments.get(4));
        yield form -> pattern.matches(Bytes.utf8(form.name()));
      }
      default -> throw LocalCommand.refused("syntax error");
    };
  }

  /** Roles know two categories of commands; the others have no members here. */
  private static Predicate<CommandSignature> category(String name) {
    return form ->
        CommandTable.forms().contains(form) && name.equals(form.writes() ? "write" : "read");
  }

  private RespReply keys(Session session, List<Bytes> arguments) {
    List<Bytes> call = arguments.subList(2, arguments.size());
    CommandSignature form = subcommand(call).orElse(forms.get(Arguments.lower(call.get(0))));
    if (form == null) {
      throw LocalCommand.refused("Invalid command specified");
    }
    if (!form.takes(call.size())) {
      throw LocalCommand.refused("Invalid number of arguments specified for command");
    }
    if (!form.hasKeys()) {
      throw LocalCommand.refused("The command has no key arguments");
    }
    List<Bytes> keys =
        CommandTable.hasOptionalDestination(form)
            ? CommandTable.sourceAndDestination(call)
            : positioned(form, call);
    return out -> {
      out.array(keys.size());
      keys.forEach(out::bulk);
    };
  }

  private Optional<CommandSignature> subcommand(List<Bytes> call) {
    String name = Arguments.lower(call.get(0));
    return subcommandsOf(name).stream()
        .filter(form -> call.size() > 1)
        .filter(form -> form.name().equals(name + "|" + Arguments.lower(call.get(1))))
        .findAny();
  }

  private List<CommandSignature> subcommandsOf(String name) {
    return routing ? SUBCOMMANDS.getOrDefault(name, List.of()) : List.of();
  }

  private static List<Bytes> positioned(CommandSignature form, List<Bytes> call) {
    int last = form.lastKey() < 0 ? call.size() + form.lastKey() : form.lastKey();
    if (last >= call.size()) {
      throw LocalCommand.refused("Invalid number of arguments specified for command");
    }
    List<Bytes> keys = new ArrayList<>();
    for (int at = form.firstKey(); at > 0 && at <= last; at += form.keyStep()) {
      keys.add(call.get(at));
    }
    if (form.keyCount() > 0) {
      keys.addAll(counted(call.subList(form.keyCount(), call.size())));
    }
    return form.keyCount() == CommandSignature.AFTER_STREAMS ? StreamRead.parse(call).keys() : keys;
  }

  /** The keys in {@code arguments}, which begin with the number of keys. */
  private static List<Bytes> counted(List<Bytes> arguments) {
    long count = RedisNumbers.whole(arguments.get(0)).orElse(-1);
    if (count < 0 || count >= arguments.size()) {
      throw LocalCommand.refused("Invalid arguments specified for command");
    }
    return arguments.subList(1, 1 + (int) count);
  }

  /** Writes the ten fields of Redis 7. Categories, tips and key specifications are empty. */
  private void write(CommandSignature form, ReplyWriter out) {
    out.array(10);
    out.bulk(form.name());
    out.number(form.arity());
    List<String> flags = flags(form);
    out.array(flags.size());
    flags.forEach(out::status);
    out.number(form.firstKey());
    out.number(form.lastKey());
    out.number(form.keyStep());
    for (int empty = 0; empty < 3; empty++) {
      out.array(0);
    }
    List<CommandSignature> subcommands = subcommandsOf(form.name());
    out.array(subcommands.size());
    subcommands.forEach(subcommand -> write(subcommand, out));
  }

  private List<String> flags(CommandSignature form) {
    List<String> flags = new ArrayList<>();
    if (form.hasKeys()) {
      flags.add(form.writes() ? "write" : "readonly");
    }
    if (form.keyCount() != 0 || CommandTable.hasOptionalDestination(form)) {
      // This flag makes clients call COMMAND GETKEYS.
      flags.add("movablekeys");
    }
    if (routing && PUBSUB.matcher(form.name()).matches()) {
      flags.add("pubsub");
    }
    return flags;
  }
}
