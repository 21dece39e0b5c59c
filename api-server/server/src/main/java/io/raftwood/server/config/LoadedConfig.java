package io.raftwood.server.config;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A checked configuration and the origin of each of its values.
 *
 * @param config checked
 * @param settings one for each of {@link Settings#all()}, in its order
 * @param file the YAML file, if any
 */
public record LoadedConfig(
    ServerConfig config, List<ResolvedSetting> settings, Optional<Path> file) {
  public LoadedConfig {
    settings = List.copyOf(settings);
  }

  public ResolvedSetting resolved(Setting<?> setting) {
    return settings.stream().filter(one -> one.setting().equals(setting)).findFirst().orElseThrow();
  }

  /**
   * Whether the seed list of the node's next start names no other node, so that it would found a
   * cluster on an empty disk. Reads the file again if the list of this start names none.
   */
  public boolean seedsOnlyItself() {
    if (config.initialNodes().size() > 1) {
      return false;
    }
    ResolvedSetting seeds = resolved(ClusterConfig.INITIAL_NODES);
    try {
      // A pipe cannot be read twice, and a variable or flag overrides the file.
      return file.filter(Files::isRegularFile)
          .filter(path -> seeds.isDefault() || seeds.origin().startsWith(path + ":"))
          .map(path -> YamlFile.read(path).get(ClusterConfig.INITIAL_NODES.key()))
          .filter(now -> ClusterConfig.INITIAL_NODES.parse(now.text()).size() > 1)
          .isEmpty();
    } catch (ConfigException e) {
      return true;
    }
  }

  /** The configuration as YAML that the loader reads back, each line with its origin if wanted. */
  public String toYaml(boolean withOrigin) {
    StringBuilder yaml = new StringBuilder();
    String section = "";
    for (ResolvedSetting resolved : settings) {
      String key = resolved.setting().key();
      int dot = key.indexOf('.');
      if (dot >= 0 && !key.substring(0, dot).equals(section)) {
        section = key.substring(0, dot);
        yaml.append(section).append(":\n");
      }
      String line =
          (dot < 0 ? key : "  " + key.substring(dot + 1)) + ": " + quoted(resolved.text());
      yaml.append(withOrigin ? String.format("%-44s # %s", line, resolved.origin()) : line);
      yaml.append('\n');
    }
    return yaml.toString();
  }

  private static String quoted(String text) {
    if (text.matches("[A-Za-z0-9./_][A-Za-z0-9./_-]*")) {
      return text;
    }
    return "'" + text.replace("'", "''") + "'";
  }
}
