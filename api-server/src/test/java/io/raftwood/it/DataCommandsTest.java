package io.raftwood.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each command of {@code kv}, {@code tree} and {@code user}, against three nodes: a line of {@code
 * data-commands.txt} is a command and, behind {@code =>}, what it prints with its line ends as
 * spaces.
 */
@OnSharedCluster
@Tag("cluster")
class DataCommandsTest {
  private static final String HEADING = "## raftwood ";

  @TempDir Path directory;

  @Test
  void everyCommandDoesWhatItSays(Cluster cluster) throws Exception {
    List<String> lines =
        new String(
                getClass().getResourceAsStream("data-commands.txt").readAllBytes(),
                StandardCharsets.UTF_8)
            .lines()
            .filter(line -> !line.isBlank() && !line.startsWith("#"))
            .toList();
    Files.writeString(directory.resolve("password"), "a long password\n");
    Files.writeString(directory.resolve("htpasswd"), "carol:secret of carol\n");
    Files.writeString(
        directory.resolve("batch"),
        """
        {"call":"put","key":"batched","val":"seven"}
        {"call":"get","key":"batched"}
        """);
    Files.writeString(
        directory.resolve("txn"),
        """
        {"if":"get","key":"batched","val":"seven"}
        {"then":"get","key":"batched"}
        """);
    CommandsHere commands = new CommandsHere(cluster);
    for (String line : lines) {
      String[] both = line.split("=>", 2);
      String command = both[0].strip().replace("$DIR", directory.toString());
      CommandsHere.Ending ending = commands.run(command);
      assertThat(ending.exitCode())
          .as(() -> command + ": " + ending + "\n" + cluster.logs())
          .isZero();
      String printed = ending.out().replaceAll("\\s+", " ").strip();
      assertThat(printed).as(command).matches(both[1].strip());
    }
    Set<String> known = known(commands);
    assertThat(commandsOf(lines, known)).containsAll(known);
  }

  private static Set<String> commandsOf(List<String> lines, Set<String> known) {
    return lines.stream()
        .flatMap(line -> known.stream().filter(name -> line.startsWith(name + " ")))
        .collect(Collectors.toSet());
  }

  /** The commands without commands below them, as the page of all help screens has them. */
  private static Set<String> known(CommandsHere commands) {
    List<String> all =
        commands
            .run("man --screens")
            .ok()
            .lines()
            .filter(line -> line.startsWith(HEADING))
            .map(line -> line.substring(HEADING.length()))
            .toList();
    return all.stream()
        .filter(name -> name.matches("(kv|tree|user) .*") && !name.equals("kv shell"))
        .filter(name -> all.stream().noneMatch(other -> other.startsWith(name + " ")))
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
