package io.raftwood.cli.command;

import java.lang.reflect.Method;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/**
 * The commands below another. Reading the options of one takes picocli many milliseconds of CPU in
 * a JVM that has just begun, so only that is made which the command line names; all of them if it
 * names none, for help and for what is misspelled.
 */
public final class LazySubcommands {
  private final CommandLine line;
  private final Map<String, Function<List<String>, Object>> made = new LinkedHashMap<>();

  /**
   * Below {@code command}: those of its methods that are commands, for which its class says {@code
   * addMethodSubcommands = false}.
   */
  public LazySubcommands(Object command) {
    line = new CommandLine(command);
    for (Method method : CommandLine.getCommandMethods(command.getClass(), null)) {
      with(method.getAnnotation(Command.class).name(), arguments -> new CommandLine(method));
    }
  }

  /** Behind them one that has a class of its own, made of the words behind its name. */
  public LazySubcommands with(String name, Function<List<String>, Object> command) {
    made.put(name, command);
    return this;
  }

  /** The command with what {@code arguments} name, which are those behind its own name. */
  public CommandLine line(List<String> arguments) {
    if (!arguments.isEmpty() && made.containsKey(arguments.get(0))) {
      String name = arguments.get(0);
      return line.addSubcommand(name, made.get(name).apply(arguments.subList(1, arguments.size())));
    }
    made.forEach((name, command) -> line.addSubcommand(name, command.apply(List.of())));
    return line;
  }
}
