package io.raftwood.server.config;

import io.raftwood.bytes.TextLines;
import io.raftwood.bytes.UnreadableTextException;
import java.nio.file.Path;
import java.util.Optional;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.resolver.Resolver;

/**
 * Parses the YAML files of nodes and clients.
 *
 * <p>A file is only composed into nodes, never constructed into objects: every scalar stays the
 * text that was written (no octal numbers, no {@code off} that becomes {@code false}), each node
 * knows its line, and no tag can name a class.
 */
public final class YamlTree {
  private static final int CODE_POINTS_MAX = 1 << 20;
  private static final int ALIASES_MAX = 10;
  private static final int DEPTH_MAX = 10;

  private YamlTree() {}

  /**
   * The root of {@code file}; empty if it has no document.
   *
   * @throws ConfigException when the file cannot be read or is not YAML
   */
  public static Optional<Node> of(Path file) {
    LoaderOptions options = new LoaderOptions();
    options.setCodePointLimit(CODE_POINTS_MAX);
    options.setMaxAliasesForCollections(ALIASES_MAX);
    options.setNestingDepthLimit(DEPTH_MAX);
    try (TextLines lines = TextLines.of(file, CODE_POINTS_MAX)) {
      // Avoids the class Yaml, which also loads the classes that construct and write objects.
      ParserImpl parser = new ParserImpl(new StreamReader(lines.rest()), options);
      return Optional.ofNullable(new Composer(parser, new Resolver(), options).getSingleNode());
    } catch (UnreadableTextException e) {
      throw new ConfigException(e.getMessage(), e);
    } catch (MarkedYAMLException e) {
      String line = e.getProblemMark() == null ? "" : ":" + (e.getProblemMark().getLine() + 1);
      throw new ConfigException(file + line + ": not YAML: " + e.getProblem(), e);
    } catch (YAMLException e) {
      throw new ConfigException(file + ": not YAML: " + firstLine(e), e);
    }
  }

  private static String firstLine(Exception e) {
    return String.valueOf(e.getMessage()).lines().findFirst().orElse(e.getClass().getSimpleName());
  }
}
