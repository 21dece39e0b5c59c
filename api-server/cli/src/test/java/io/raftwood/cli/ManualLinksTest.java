package io.raftwood.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.fixtures.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ManualLinksTest {
  private static final Path ROOT = Checkout.ROOT;
  private static final Path DOCS = ROOT.resolve("docs");
  private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```$");
  private static final Pattern LINK = Pattern.compile("\\]\\((?!http)([^)#\\s]*)#?([^)\\s]*)\\)");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");

  /** A path below docs, then an optional anchor, or a comma and the title of a section. */
  private static final Pattern CITATION =
      Pattern.compile("(?<![\\w/])(?:\\.\\./)*docs/([\\w./-]*\\w)(?:#([\\w-]+)|, \"?([A-Z].*))?");

  private static final List<String> CITING =
      List.of("api-server/test/former", "deploy", ".ci", "pom.xml", "raftwood");

  static List<Path> pages() throws IOException {
    List<Path> pages = new ArrayList<>();
    try (Stream<Path> top = Files.list(ROOT);
        Stream<Path> docs = Files.walk(DOCS);
        Stream<Path> deploy = Files.walk(ROOT.resolve("deploy"), 2)) {
      Stream.of(top, docs, deploy)
          .forEach(files -> files.filter(ManualLinksTest::isPage).forEach(pages::add));
    }
    return pages;
  }

  @ParameterizedTest
  @MethodSource("pages")
  void codeBlocksAreClosedAndLinksHaveTargets(Path page) throws IOException {
    String prose = prose(page);
    assertThat(prose.lines()).noneMatch(line -> line.strip().startsWith("```"));
    for (MatchResult link : LINK.matcher(prose).results().toList()) {
      Path target = target(page, link);
      assertThat(target).as("a link in %s", page).exists();
      if (!link.group(2).isEmpty()) {
        assertThat(anchors(target)).as("a link in %s to %s", page, target).contains(link.group(2));
      }
    }
  }

  /** The index links to each page, or to the README of its folder, which links to the page. */
  @Test
  void theIndexLeadsToEveryPage() throws IOException {
    Set<Path> reached = new HashSet<>(Set.of(DOCS.resolve("README.md")));
    Deque<Path> indexes = new ArrayDeque<>(reached);
    while (!indexes.isEmpty()) {
      Path index = indexes.remove();
      for (MatchResult link : LINK.matcher(prose(index)).results().toList()) {
        Path target = target(index, link);
        if (reached.add(target) && target.startsWith(DOCS) && target.endsWith("README.md")) {
          indexes.add(target);
        }
      }
    }
    assertThat(pages()).filteredOn(page -> page.startsWith(DOCS)).isSubsetOf(reached);
  }

  @Test
  void theManualIsShort() throws IOException {
    Pattern others =
        Pattern.compile(
            "[A-Z]+(?<!README)\\.md|docs/internals/.*"
                + "|docs/reference/(admin-api|command-line|configuration|metrics|outcomes)\\.md");
    long handwritten = 0;
    for (Path page : pages()) {
      handwritten += others.matcher(ROOT.relativize(page).toString()).matches() ? 0 : words(page);
    }
    assertThat(handwritten).isBetween(1L, 60_000L);
    assertThat(words(ROOT.resolve("README.md"))).isLessThanOrEqualTo(1_000);
    assertThat(words(DOCS.resolve("internals/architecture.md"))).isLessThanOrEqualTo(2_500);
  }

  private static long words(Path page) throws IOException {
    return Pattern.compile("\\S+").matcher(Files.readString(page)).results().count();
  }

  @Test
  void pagesAndSectionsThatSourcesCiteExist() throws IOException {
    List<String> dead = new ArrayList<>();
    int citations = 0;
    for (Path file : citingFiles()) {
      String text = Files.readString(file, ISO_8859_1);
      if (text.contains("docs/")) {
        for (MatchResult citation : CITATION.matcher(text).results().toList()) {
          citations++;
          if (!exists(citation)) {
            dead.add(file + ": " + citation.group());
          }
        }
      }
    }
    assertThat(citations).isPositive();
    assertThat(dead).isEmpty();
  }

  private static List<Path> citingFiles() throws IOException {
    List<Path> files = new ArrayList<>();
    List<Path> roots = new ArrayList<>(Checkout.sources());
    CITING.forEach(name -> roots.add(Checkout.path(name)));
    for (Path root : roots) {
      try (Stream<Path> all = Files.walk(root)) {
        all.filter(file -> Files.isRegularFile(file) && !isPage(file))
            .filter(file -> !file.startsWith(ROOT.resolve("deploy/dist/target")))
            .forEach(files::add);
      }
    }
    return files;
  }

  private static boolean exists(MatchResult citation) throws IOException {
    Path target = DOCS.resolve(citation.group(1));
    if (!Files.exists(target) || !isPage(target)) {
      return Files.exists(target);
    }
    if (citation.group(2) != null) {
      return anchors(target).contains(citation.group(2));
    }
    // The rest of the line goes on after the title, or ends within it.
    String rest = citation.group(3);
    return rest == null
        || headings(target).anyMatch(title -> rest.startsWith(title) || title.startsWith(rest));
  }

  private static boolean isPage(Path file) {
    return file.toString().endsWith(".md");
  }

  private static Path target(Path page, MatchResult link) {
    return link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1)).normalize();
  }

  private static String prose(Path page) throws IOException {
    return CODE_BLOCK.matcher(Files.readString(page)).replaceAll("");
  }

  private static Stream<String> headings(Path page) throws IOException {
    return HEADING.matcher(prose(page)).results().map(heading -> heading.group(1));
  }

  private static List<String> anchors(Path page) throws IOException {
    return headings(page)
        .map(heading -> heading.toLowerCase(Locale.ROOT))
        .map(heading -> heading.replaceAll("[^\\w\\- ]", "").replace(' ', '-'))
        .toList();
  }
}
