package io.raftwood.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What holds for the help of every command. */
@Tag("compute")
class CommandScreensTest {
  private static final Pattern OPTION = Pattern.compile("--([a-z][a-z-]+)=");
  private static final Pattern SECTION =
      Pattern.compile("(?m)^## (.+)\n\n```\n((?:(?!```).*\n)+)```$");
  private static final Pattern SUMMARY = Pattern.compile("  [a-z][a-z0-9, -]*?  +\\S.*");

  private final String screens = CliRun.of("man", "--screens").out();

  @Test
  void everyCommandThatIsShownHasItsHelpOnThePage(@TempDir Path dir) throws IOException {
    CliRun.of("man", dir.toString());
    Set<String> manualPages = new TreeSet<>();
    try (Stream<Path> files = Files.list(dir)) {
      files.forEach(file -> manualPages.add(file.getFileName().toString()));
    }
    Set<String> sections = new TreeSet<>();
    Matcher section = SECTION.matcher(screens);
    while (section.find()) {
      String command = section.group(1);
      sections.add(command.replace(' ', '-') + ".1");
      assertThat(section.group(2)).as(command).startsWith("Usage: " + command);
    }
    assertThat(sections).hasSizeGreaterThan(60).isEqualTo(manualPages);
    assertThat(screens.lines()).allMatch(line -> line.length() <= 80);
    assertThat(screens).contains(CliRun.of("kv", "put", "--help").out().replaceAll("(?m) +$", ""));
  }

  @Test
  void everySummaryInAListOfCommandsEndsWithItsSentence() {
    List<String> summaries = new ArrayList<>();
    boolean listed = false;
    for (String line : screens.lines().toList()) {
      if (listed && line.startsWith("  ") && !SUMMARY.matcher(line).matches()) {
        int last = summaries.size() - 1;
        summaries.set(last, summaries.get(last) + " " + line.strip());
      } else if (listed && line.startsWith("  ")) {
        summaries.add(line.strip());
      } else {
        listed = line.equals("Commands:");
      }
    }
    assertThat(summaries).hasSizeGreaterThan(60).allMatch(summary -> summary.endsWith("."));
  }

  /** Options with a value can be given as variables, so a node that sees them must start. */
  @Test
  void noVariableOfAnOptionIsTakenForAMistypedSetting() {
    Map<String, String> variables = new TreeMap<>();
    Matcher option = OPTION.matcher(screens);
    while (option.find()) {
      String name = option.group(1).toUpperCase(Locale.ROOT).replace('-', '_');
      variables.put("RAFTWOOD_DEV_" + name, "x");
      variables.put("RAFTWOOD_" + name, "x");
    }
    // These are settings, and the file of settings.
    variables.keySet().removeAll(List.of("RAFTWOOD_HTTP_PORT", "RAFTWOOD_RAFT_PORT"));
    variables.keySet().removeAll(List.of("RAFTWOOD_CONFIG", "RAFTWOOD_REDIS_PORT"));
    // Only dev has this option, and reads it with its own prefix.
    variables.remove("RAFTWOOD_CLUSTER_PORT");
    assertThat(variables).hasSizeGreaterThan(60);
    assertThat(CliRun.with(config -> 0, variables, "config", "validate").err()).isEmpty();
  }
}
