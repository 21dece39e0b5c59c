package io.raftwood.server.redis.command;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.machine.CommandTable;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.syntax.CommandSignature;
import io.raftwood.server.redis.resp.ReplyWriter;
import io.raftwood.server.redis.resp.RespReply;
import io.raftwood.server.redis.session.LocalCommand;
import io.raftwood.server.redis.session.Session;
import io.raftwood.server.redis.session.UnknownCommand;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** A command that dispatches on its first argument. Immutable. */
public final class Subcommands implements LocalCommand.Body {
  private final String name;
  private final Map<String, LocalCommand> all = new TreeMap<>();

  private Subcommands(String name, List<LocalCommand> subcommands) {
    this.name = name;
    for (LocalCommand subcommand : subcommands) {
      all.put(subcommand.form().name(), subcommand);
    }
    LocalCommand help = LocalCommand.of(name + "|help", 2, (session, arguments) -> this::help);
    all.put(help.form().name(), help);
  }

  /** The command {@code name}; its subcommands are called {@code name|subcommand}. */
  public static LocalCommand of(String name, boolean open, LocalCommand... subcommands) {
    return new LocalCommand(
        LocalCommand.form(name, -2), open, new Subcommands(name, List.of(subcommands)));
  }

  @Override
  public CompletableFuture<RespReply> run(Session session, List<Bytes> arguments) {
    LocalCommand found = all.get(name + "|" + Arguments.lower(arguments.get(1)));
    if (found == null) {
      throw LocalCommand.refused(
          "unknown subcommand '%s'. Try %s HELP."
              .formatted(UnknownCommand.shown(arguments.get(1)), name.toUpperCase(Locale.ROOT)));
    }
    return found.run(session, arguments);
  }

  private void help(ReplyWriter out) {
    Set<String> names = new TreeSet<>(all.keySet());
    CommandTable.forms().stream()
        .map(CommandSignature::name)
        .filter(each -> each.startsWith(name + "|"))
        .forEach(names::add);
    out.array(names.size() + 1);
    out.status(name.toUpperCase(Locale.ROOT) + " <subcommand> [<arg> ...]. Subcommands are:");
    for (String each : names) {
      out.status(each.substring(name.length() + 1).toUpperCase(Locale.ROOT));
    }
  }
}
