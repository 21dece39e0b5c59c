package io.raftwood.it.former;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.raftwood.it.FormerBuild;
import io.raftwood.level.FeatureLevel;
import io.raftwood.level.LevelLimits;
import io.raftwood.redis.machine.SampleLog;
import java.io.File;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** At a released feature level, this build and the release make the same of each entry of a log. */
class FormerApplyIT {
  private static final long SEED = Long.getLong("raftwood.redis.seed", 20261230);
  private static final int CALLS = Integer.getInteger("raftwood.redis.calls", 8_000);

  /** The classes with the limits, prices and errors of apply. */
  private static final List<String> FROZEN =
      List.of(
          "kv.KvLimits",
          "kv.machine.Eviction",
          "kv.object.DatabaseFlush",
          "kv.object.PurgeBudget",
          "lua.Budget",
          "raft.TransactionMemory",
          "raft.WorkAccount",
          "raft.machine.EntryBudget",
          "raft.machine.MeteredBatch",
          "raft.machine.RowMemo",
          "raft.transaction.Transaction",
          "redis.LimitErrors",
          "redis.RedisErrors",
          "redis.RedisLimits",
          "redis.machine.ListingCommands",
          "redis.machine.command.FullDiskScript",
          "redis.machine.command.WorkLimit",
          "redis.machine.script.StoredScripts");

  @TempDir Path directory;

  @Test
  void resultsRefusalsPricesAndRowsAreThoseOfTheRelease() throws Exception {
    assertSameOutcomes(FormerBuild.upgradedInCi());
  }

  static Stream<FormerBuild> earlierReleases() {
    return FormerBuild.notInCi(FeatureLevel.RELEASE_1_0);
  }

  @ParameterizedTest
  @MethodSource("earlierReleases")
  @Tag("release")
  void theyAreAlsoThoseOfTheReleaseThatBroughtTheLevel(FormerBuild build) throws Exception {
    assertSameOutcomes(build);
  }

  /** A log that reached every limit would take minutes. A new level's value needs a new name. */
  @Test
  void constantsKeepTheirValues() throws Exception {
    List<URL> jars = new ArrayList<>();
    for (String entry : classPath(FormerBuild.upgradedInCi()).split(File.pathSeparator, 0)) {
      Path pattern = Path.of(entry);
      try (var files = Files.newDirectoryStream(pattern.getParent(), "" + pattern.getFileName())) {
        for (Path jar : files) {
          jars.add(jar.toUri().toURL());
        }
      }
    }
    try (var release =
        new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      for (String name : FROZEN) {
        Class<?> type = Class.forName("io.raftwood." + name);
        Map<String, String> ours = constants(type);
        Map<String, String> theirs = constants(release.loadClass(type.getName()));
        theirs.keySet().retainAll(ours.keySet());
        assertThat(theirs).as(type.getName()).isNotEmpty();
        assertThat(ours).as(type.getName()).containsAllEntriesOf(theirs);
      }
      Method limits = release.loadClass(LevelLimits.class.getName()).getMethod("of", int.class);
      int newest = FormerBuild.upgradedInCi().level;
      for (int level = FeatureLevel.RELEASE_1_0; level <= newest; level++) {
        assertThat(components(LevelLimits.of(level)))
            .containsAllEntriesOf(components(limits.invoke(null, level)));
      }
    }
  }

  private static Map<String, String> constants(Class<?> type) throws IllegalAccessException {
    Map<String, String> values = new TreeMap<>();
    for (Field field : type.getDeclaredFields()) {
      if (Modifier.isStatic(field.getModifiers())
          && (field.getType().isPrimitive() || field.getType().isRecord())) {
        field.setAccessible(true);
        values.put(field.getName(), field.get(null).toString());
      }
    }
    return values;
  }

  private static Map<String, Object> components(Object limits) throws ReflectiveOperationException {
    Map<String, Object> values = new TreeMap<>();
    for (RecordComponent component : limits.getClass().getRecordComponents()) {
      values.put(component.getName(), component.getAccessor().invoke(limits));
    }
    return values;
  }

  private String classPath(FormerBuild build) throws Exception {
    Optional<List<String>> options = build.javaOptions(directory);
    assumeTrue(options.isPresent(), "the history does not have the release");
    return options.get().get(options.get().indexOf("-cp") + 1);
  }

  private void assertSameOutcomes(FormerBuild build) throws Exception {
    // The release's classes come first, and the tests' own behind them.
    String classPath =
        classPath(build) + File.pathSeparator + System.getProperty("java.class.path");
    List<String> entries =
        SampleLog.entries(build.level, SEED, CALLS / 10).stream()
            .map(entry -> Base64.getEncoder().encodeToString(entry.unsafeArray()))
            .toList();
    Path log = Files.write(directory.resolve("log"), entries);
    Path outcomes = directory.resolve("outcomes");
    Path output = directory.resolve("output");
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();

    Process release =
        new ProcessBuilder(
                java,
                "-cp",
                classPath,
                Replay.class.getName(),
                "" + build.level,
                "" + log,
                "" + outcomes)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      List<String> ours = Replay.outcomes(build.level, entries);

      assertThat(release.waitFor()).as(Files.readString(output)).isZero();
      assertThat(output).content().contains(build.commit);
      List<String> theirs = Files.readAllLines(outcomes);
      assertThat(ours).hasSameSizeAs(theirs).hasSizeGreaterThan(CALLS / 4);
      for (int i = 0; i < ours.size(); i++) {
        assertThat(ours.get(i)).as("seed " + SEED).isEqualTo(theirs.get(i));
      }
    } finally {
      release.destroy();
    }
  }
}
