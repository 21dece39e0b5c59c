package io.raftwood.it.former;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.apply.EntryApplier;
import io.raftwood.redis.machine.SampleLog;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** The files in which a log is kept, with what the release of its level has made of it. */
record Recording(Path directory, int level) {
  private static final long SEED = 20261230;
  private static final int CALLS_OF_EACH_KIND = 800;

  /** For {@code former/record-outcomes}: takes "log" or "outcomes", the directory and the level. */
  public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
    System.out.println(
        arguments[0]
            + " by "
            + EntryApplier.class.getProtectionDomain().getCodeSource().getLocation());
    Recording recording = new Recording(Path.of(arguments[1]), Integer.parseInt(arguments[2]));
    if (arguments[0].equals("log")) {
      recording.writeLog();
    } else {
      recording.writeOutcomes();
    }
  }

  List<Bytes> log() throws IOException {
    try (var in =
        new DataInputStream(
            new BufferedInputStream(new GZIPInputStream(Files.newInputStream(file("log.gz")))))) {
      List<Bytes> entries = new ArrayList<>();
      for (int left = in.readInt(); left > 0; left--) {
        entries.add(Bytes.wrap(in.readNBytes(in.readInt())));
      }
      return entries;
    }
  }

  /** The {@linkplain Replay.Outcome#digest digest} of each entry's outcome. */
  List<String> digests() throws IOException {
    try (var in = new GZIPInputStream(Files.newInputStream(file("digests.gz")))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
    }
  }

  Map<String, String> constants() throws IOException {
    return Files.readAllLines(file("constants.txt")).stream()
        .map(line -> line.split("=", 2))
        .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
  }

  private void writeLog() throws IOException {
    List<Bytes> entries = SampleLog.entries(level, SEED, CALLS_OF_EACH_KIND);
    try (DataOutputStream out = create("log.gz")) {
      out.writeInt(entries.size());
      for (Bytes entry : entries) {
        out.writeInt(entry.length());
        out.write(entry.unsafeArray());
      }
    }
  }

  private void writeOutcomes() throws IOException, ReflectiveOperationException {
    Iterator<Replay.Outcome> outcomes = Replay.outcomes(level, log());
    try (DataOutputStream out = create("digests.gz")) {
      while (outcomes.hasNext()) {
        out.writeBytes(outcomes.next().digest() + "\n");
      }
    }
    Files.write(
        file("constants.txt"),
        FrozenConstants.at(level).entrySet().stream().map(Object::toString).toList());
  }

  private DataOutputStream create(String name) throws IOException {
    return new DataOutputStream(
        new BufferedOutputStream(new GZIPOutputStream(Files.newOutputStream(file(name)))));
  }

  private Path file(String name) {
    return directory.resolve("level-" + level + "-" + name);
  }
}
