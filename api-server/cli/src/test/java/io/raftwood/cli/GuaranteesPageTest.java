package io.raftwood.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.fixtures.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each guarantee of the manual has an entry on the page of their tests, and those exist. */
class GuaranteesPageTest {
  private static final Pattern TEST = Pattern.compile("`([A-Z][A-Za-z0-9]*(?:Test|IT))`");
  private static final Pattern ITEM = Pattern.compile("(?m)^\\* (.*(?:\n  .*)*)");
  private static final Pattern MARKUP = Pattern.compile("\\]\\([^)]*\\)|[\\[*]");
  private static final Path GUARANTEES = Checkout.path("docs/operations/guarantees.md");
  private static final Path TESTS = Checkout.path("docs/internals/guarantee-tests.md");

  @Test
  void eachGuaranteeHasAnEntryThatQuotesItsFirstWords() throws IOException {
    List<String> guarantees = items(Files.readString(GUARANTEES).split("## Not guaranteed", 2)[0]);
    List<String> entries = items(Files.readString(TESTS));

    assertThat(guarantees)
        .hasSizeGreaterThan(40)
        .zipSatisfy(
            entries,
            (guarantee, entry) -> assertThat(guarantee).startsWith(entry.split("\"", 3)[1]));
  }

  @Test
  void everyTestThatThePageNamesExists() throws IOException {
    String page = Files.readString(TESTS);
    Set<String> named = new TreeSet<>();
    TEST.matcher(page).results().forEach(result -> named.add(result.group(1)));
    assertThat(named).hasSizeGreaterThan(40);
    Set<String> there = new TreeSet<>();
    for (Path sources : Checkout.sources()) {
      there.addAll(classes(sources.resolve("test/java")));
    }
    assertThat(there).containsAll(named);
  }

  private static List<String> items(String page) {
    return ITEM.matcher(page)
        .results()
        .map(item -> MARKUP.matcher(item.group(1)).replaceAll("").replaceAll("\\s+", " "))
        .toList();
  }

  private static Set<String> classes(Path sources) throws IOException {
    try (Stream<Path> files = Files.walk(sources)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.endsWith(".java"))
          .map(name -> name.substring(0, name.length() - ".java".length()))
          .collect(Collectors.toSet());
    }
  }
}
