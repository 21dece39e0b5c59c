package io.raftwood.raft.jraft.patch;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.core.NodeImpl;
import io.raftwood.fixtures.Checkout;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PatchedLibrariesTest {
  private static final Path SOURCES =
      Checkout.path("raft-store/store/src/main/java/io/raftwood/raft/jraft/patch");

  @TempDir Path directory;

  @Test
  void theLibrariesOfThisBuildFit() {
    assertThat(PatchedLibraries.problems()).isEmpty();
  }

  @Test
  void aSecondVersionAndAMissingLibraryAreNamed() throws IOException {
    try (URLClassLoader loader = new URLClassLoader(new URL[] {jraft("1.4.1"), jraft("2")}, null)) {
      assertThat(PatchedLibraries.versionProblems(loader))
          .containsExactly(
              "this build needs jraft-core 1.4.1, the class path has 1.4.1 and 2",
              "this build needs bolt 1.6.12, the class path has none");
    }
  }

  private URL jraft(String version) throws IOException {
    Path root = directory.resolve(version);
    Path home = Files.createDirectories(root.resolve("META-INF/maven/com.alipay.sofa/jraft-core"));
    Files.writeString(home.resolve("pom.properties"), "version=" + version);
    return root.toUri().toURL();
  }

  @Test
  void aMissingFieldIsNamed() {
    assertThat(PatchedLibraries.memberProblems(List.of(Outdated.class)))
        .containsExactly("the patch Outdated does not fit: NodeImpl has no field renamed");
  }

  private static final class Outdated {
    static {
      new PrivateField<Long>(NodeImpl.class, "renamed");
    }
  }

  @Test
  void everyPatchThatReflectsIsCheckedAndEveryClassIsOnThePage() throws IOException {
    String page = Files.readString(Checkout.path("docs/internals/jraft-patches.md"));
    List<String> reflecting = new ArrayList<>();
    try (Stream<Path> files = Files.list(SOURCES)) {
      for (Path file : files.filter(one -> !one.endsWith("package-info.java")).toList()) {
        String name = file.getFileName().toString().replace(".java", "");
        assertThat(page).contains("`" + name + "`");
        String source = Files.readString(file);
        if (source.contains("new PrivateField<") || source.contains("setAccessible")) {
          reflecting.add(name);
        }
      }
    }
    reflecting.remove("PrivateField");
    assertThat(PatchedLibraries.reflecting())
        .extracting(Class::getSimpleName)
        .containsExactlyInAnyOrderElementsOf(reflecting);
  }
}
