package io.raftwood.cli.node;

import io.raftwood.server.config.ConfigLoader;
import io.raftwood.server.config.LoadedConfig;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that name a node's configuration. */
public final class ConfigOptions {
  @Option(
      names = {"-c", "--config"},
      paramLabel = "FILE",
      description =
          "YAML configuration file; without it only defaults, environment variables and"
              + " flags apply.")
  private Path file;

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "Overrides one setting; may be repeated. See docs/reference/configuration.md.")
  private List<String> flags = new ArrayList<>();

  @Option(
      names = "--insecure",
      description =
          "The same as --set insecure=true: allow listening beyond loopback without"
              + " authentication.")
  private boolean insecure;

  /** Loads the configuration from the file, {@code environment} and the flags. */
  public LoadedConfig load(Map<String, String> environment) {
    List<String> all = new ArrayList<>(flags);
    if (insecure) {
      all.add("insecure=true");
    }
    return ConfigLoader.loadNode(Optional.ofNullable(file), environment, all);
  }
}
