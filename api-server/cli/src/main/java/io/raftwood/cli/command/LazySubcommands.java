package io.raftwood.cli.command;

import java.lang.reflect.Method;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/**
 * Lazily built subcommands. Building one costs picocli many milliseconds of CPU in a cold JVM, so
 * only the one named on the command line is built. If none is named, all are, for the help and for
 * spelling suggestions.
 */
public final class LazySubcommands {
  private final CommandLine line;
  private final Map<String, Function<List<String>, Object>> made = new LinkedHashMap<>();

  /**
   * Registers the {@code @Command} methods of {@code command}, whose class must set {@code
   * addMethodSubcommands = false}.
   */
  public LazySubcommands(Object command) {
    line = new CommandLine(command);
    for (Method method : CommandLine.getCommandMethods(command.getClass(), null)) {
      with(method.getAnnotation(Command.class).name(), arguments -> new CommandLine(method));
    }
  }

  /** Appends a subcommand, whose factory receives the arguments after its name. */
  public LazySubcommands with(String name, Function<List<String>, Object> command) {
    made.put(name, command);
    return this;
  }

  /** Builds the command with the subcommand that the first of {@code arguments} names. */
  public CommandLine line(List<String> arguments) {
    if (!arguments.isEmpty() && made.containsKey(arguments.get(0))) {
      String name = arguments.get(0);
      return line.addSubcommand(name, made.get(name).apply(arguments.subList(1, arguments.size())));
    }
    made.forEach((name, command) -> line.addSubcommand(name, command.apply(List.of())));
    return line;
  }
}
