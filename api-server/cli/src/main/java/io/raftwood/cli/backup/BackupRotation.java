package io.raftwood.cli.backup;

import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** {@code raftwood backup rotate}: a directory of the newest backups, named by their time. */
final class BackupRotation {
  private static final DateTimeFormatter NAME =
      DateTimeFormatter.ofPattern("'raftwood-'yyyyMMdd'T'HHmmss'Z.backup'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);
  private static final Pattern OWN =
      Pattern.compile("raftwood-[0-9]{8}T[0-9]{6}Z\\.backup(\\.partial)?");

  private BackupRotation() {}

  static Path file(Path directory, Instant time) {
    return directory.resolve(NAME.format(time));
  }

  /**
   * Returns the exit code of {@code save}. No backup is deleted unless that has succeeded, and none
   * of another cluster: it may be all that is left of that one.
   */
  static int run(Path directory, Instant now, int keep, ToIntFunction<Path> save)
      throws IOException {
    // What a killed run has left may take the space that this one needs.
    for (Path file : newestFirst(directory)) {
      if (isPartial(file) && PartialFile.useOf(file) == PartialFile.Use.ABANDONED) {
        Files.deleteIfExists(file);
      }
    }
    Path newest = file(directory, now);
    int code = save.applyAsInt(newest);
    if (code != ExitCode.OK) {
      return code;
    }
    Optional<String> cluster = clusterOf(newest);
    int kept = 1;
    for (Path file : newestFirst(directory)) {
      if (file.compareTo(newest) < 0
          && (isPartial(file)
              ? PartialFile.useOf(file) != PartialFile.Use.WRITTEN
              : cluster.isPresent() && clusterOf(file).equals(cluster) && ++kept > keep)) {
        Files.deleteIfExists(file);
      }
    }
    return code;
  }

  /** The ID of the cluster that {@code file} is a backup of; empty if it does not tell. */
  static Optional<String> clusterOf(Path file) {
    try (BackupReader reader = new BackupReader(file)) {
      return Optional.ofNullable(reader.manifest().json().getJSONObject("cluster"))
          .map(map -> map.getString("id"));
    } catch (IOException | CommandFailedException e) {
      return Optional.empty();
    }
  }

  private static boolean isPartial(Path file) {
    return file.toString().endsWith(PartialFile.SUFFIX);
  }

  private static List<Path> newestFirst(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      // The save says what is wrong.
      return List.of();
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(file -> OWN.matcher(file.getFileName().toString()).matches())
          .sorted(Comparator.reverseOrder())
          .toList();
    }
  }
}
