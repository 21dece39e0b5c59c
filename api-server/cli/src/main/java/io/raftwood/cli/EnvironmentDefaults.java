package io.raftwood.cli;

import io.raftwood.cli.client.DatabaseOption;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Option defaults from environment variables, and then from the {@link ClientFile}. {@code
 * --endpoints} is {@code RAFTWOOD_ENDPOINTS}; options of {@code dev} have the prefix {@code
 * RAFTWOOD_DEV_}, since the plain names are node settings. Boolean flags have no variable, so that
 * a forgotten one cannot erase a directory; nor do the options of {@code kv}, {@code tree} and
 * {@code cluster} that define the operation.
 */
final class EnvironmentDefaults implements IDefaultValueProvider {
  private static final Set<String> OF_CALLS =
      Set.of(
          "--endpoints",
          "--timeout",
          "--output",
          "--consistency",
          "--user",
          "--password-file",
          "--ca",
          "--cert",
          "--key",
          "--client-config");

  private final Map<String, String> environment;
  private final Map<String, String> clientFile;

  /** Both maps hold defaults: {@code environment} by variable, {@code clientFile} by option. */
  EnvironmentDefaults(Map<String, String> environment, Map<String, String> clientFile) {
    this.environment = environment;
    this.clientFile = clientFile;
  }

  @Override
  public String defaultValue(ArgSpec arg) {
    if (!(arg instanceof OptionSpec option) || option.arity().max() == 0) {
      return null; // picocli's word for "no default here".
    }
    String name = option.longestName();
    // An application's RAFTWOOD_DATABASE must not turn an export into a partial one.
    if (name.equals("--set") || name.equals("--database")) {
      return null;
    }
    String command = option.command().qualifiedName("_");
    if (command.matches("raftwood_(kv|tree|cluster).*") && !OF_CALLS.contains(name)) {
      // The shell passes on its database under a name that is no variable's.
      return name.equals(DatabaseOption.NAME) ? environment.get(name) : null;
    }
    boolean ofDev = command.startsWith("raftwood_dev");
    String variable = variable(ofDev ? "RAFTWOOD_DEV_" : "RAFTWOOD_", option);
    return environment.getOrDefault(variable, clientFile.get(name));
  }

  static String variable(String prefix, OptionSpec option) {
    return prefix + option.longestName().substring(2).toUpperCase(Locale.ROOT).replace('-', '_');
  }
}
