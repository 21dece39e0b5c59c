package io.raftwood.bench.torture.cluster;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** What a node has logged from the byte {@code start} on. */
public record NodeLog(Path file, long start) {
  /** All matches, oldest first; none if there is no log. */
  public List<MatchResult> find(Pattern pattern) {
    try (SeekableByteChannel log = Files.newByteChannel(file)) {
      byte[] tail = Channels.newInputStream(log.position(start)).readAllBytes();
      return new String(tail, StandardCharsets.ISO_8859_1)
          .lines()
          .flatMap(line -> pattern.matcher(line).results().limit(1))
          .toList();
    } catch (IOException e) {
      return List.of();
    }
  }
}
