package io.raftwood.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a start takes from the place of its file, and from the last start. */
class NodeStartConfigTest {
  private static final String SEEDS =
      "n1=127.0.0.1:8082/127.0.0.1:9082,n2=127.0.0.1:8083/127.0.0.1:9083";

  @TempDir private Path dir;

  @Test
  void everyRelativePathInAFileStartsAtThatFile() throws IOException {
    List<Setting<?>> paths =
        Settings.all().stream().filter(one -> one.range().startsWith("a path")).toList();
    Path file = dir.resolve("n1.yaml");
    Files.write(file, paths.stream().map(one -> one.key() + ": my/" + one.key()).toList());

    LoadedConfig loaded = load(file);

    assertThat(paths)
        .contains(NodeConfig.DATA_DIR, LogConfig.FILE)
        .allSatisfy(
            one -> assertThat(loaded.resolved(one).text()).isEqualTo(dir + "/my/" + one.key()));
  }

  @Test
  void soDoesTheDefaultDataDirectoryButNotAFlag() throws IOException {
    Path file = Files.writeString(dir.resolve("n1.yaml"), "");
    assertThat(load(file).config().node().dataDir()).isEqualTo(dir.resolve("data/server"));
    assertThat(load(file, "node.data-dir=x").config().node().dataDir()).isEqualTo(Path.of("x"));
  }

  @ParameterizedTest
  @CsvSource({
    "node.data-dir, old/identity",
    "auth.admin-password-file, old",
    "auth.app-password-file, old"
  })
  void dataBelowTheWorkingDirectoryIsNotMissed(String key, String entry) throws IOException {
    Path here = Path.of("").toAbsolutePath();
    Path relative = here.relativize(dir.resolve("old"));
    // So deep that the path leads elsewhere from there.
    Path home = Files.createDirectories(dir.resolve("d/".repeat(here.getNameCount())));
    Path file = Files.writeString(home.resolve("n1.yaml"), key + ": " + relative);
    load(file);

    Files.createDirectories(dir.resolve(entry).getParent());
    Files.createFile(dir.resolve(entry));

    assertThatExceptionOfType(ConfigException.class)
        .isThrownBy(() -> load(file))
        .withMessageContainingAll(key, "" + here.resolve(relative), "" + home.resolve(relative));
    load(file, key + "=" + relative);
    load(Files.writeString(file, key + ": " + dir.resolve("old")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "history.retention=1h",
        "history.max-bytes=50GiB",
        "history.retention=1h disk.alarm-free=100MiB disk.min-free=50MiB",
        "auth.enabled=true",
        "redis.allow-flush=false",
        "raft.time-step-max=0",
        "cluster.level-raise-delay=never",
        "cluster.level-raise-delay=7d"
      })
  void aProtectionStaysUntilItsDefaultIsSet(String flags) throws IOException {
    ServerConfig usual = start();
    ServerConfig first = start(flags.split(" "));
    assertThat(List.of(start(), start())).containsOnly(first).doesNotContain(usual);

    start(
        Stream.of(flags.split(" "))
            .map(flag -> Settings.find(flag.substring(0, flag.indexOf('='))).orElseThrow())
            .map(setting -> setting.key() + "=" + setting.defaultText())
            .toArray(String[]::new));
    assertThat(start()).isEqualTo(usual);
  }

  @Test
  void whatProtectsLessThanItsDefaultIsNotKept() throws IOException {
    ServerConfig usual = start();
    start(
        "redis.allow-flush=true",
        "cluster.level-raise-delay=1s",
        "history.max-bytes=1MiB",
        "disk.alarm-free=1GiB",
        "insecure=true");
    assertThat(start()).isEqualTo(usual);
  }

  @Test
  void theSeedsOfTheNextStartAreThoseOfTheFileAsItIsNow() throws IOException {
    Path file = Files.writeString(dir.resolve("n1.yaml"), "");
    LoadedConfig byFile = load(file);
    LoadedConfig byFlag = load(file, "cluster.initial-nodes=");
    assertThat(byFile.seedsOnlyItself()).isTrue();
    assertThat(load(file, "cluster.initial-nodes=" + SEEDS).seedsOnlyItself()).isFalse();

    Files.writeString(file, "cluster.initial-nodes: " + SEEDS);
    assertThat(byFile.seedsOnlyItself()).isFalse();
    assertThat(byFlag.seedsOnlyItself()).isTrue();

    Files.writeString(file, "cluster.initial-nodes: nonsense");
    assertThat(byFile.seedsOnlyItself()).isTrue();
  }

  private ServerConfig start(String... flags) throws IOException {
    LoadedConfig loaded =
        load(Files.writeString(dir.resolve("n1.yaml"), "node.data-dir: " + dir), flags);
    KeptSettings.write(loaded);
    return loaded.config();
  }

  private static LoadedConfig load(Path file, String... flags) {
    return ConfigLoader.loadNode(Optional.of(file), Map.of(), List.of(flags));
  }
}
