package io.raftwood.cli.transfer;

import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.backup.ClusterSummary;
import io.raftwood.cli.backup.PartialFile;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.transfer.state.TransferState;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.Optional;

/**
 * The output of an export, and its resume point. A file is written under a temporary name and
 * renamed when it is complete. Not thread-safe.
 */
final class ExportFile implements AutoCloseable {
  private static final int BUFFER_BYTES = 1 << 16;

  /** Marks a saved position whose lines are in the temporary file. */
  private static final String BESIDE = "beside";

  private final OutputStream out;
  private final Optional<Target> target;
  private final JSONObject begun;
  private long bytes;
  private long lines;
  private Optional<ResumePoint> last = Optional.empty();

  /** The output file with its temporary name and its progress file. */
  private record Target(Path file, Path partial, TransferState state, FileChannel channel) {}

  /**
   * The position from which an export resumes.
   *
   * @param after the cursor within the family's items; empty = the beginning
   * @param tree number and name of the tree that the cursor is in
   */
  record ResumePoint(String group, int family, Bytes after, Optional<Map.Entry<Long, Bytes>> tree) {
    static ResumePoint beginning(String group) {
      return new ResumePoint(group, 1, Bytes.EMPTY, Optional.empty());
    }
  }

  private ExportFile(OutputStream out, Optional<Target> target, JSONObject begun) {
    this.out = new BufferedOutputStream(out, BUFFER_BYTES);
    this.target = target;
    this.begun = begun;
    this.bytes = begun.getLongValue("bytes");
    this.lines = begun.getLongValue("lines");
  }

  /** Writes to a stream, which is left open. Such an export cannot be resumed. */
  static ExportFile to(OutputStream stream) {
    return new ExportFile(stream, Optional.empty(), new JSONObject());
  }

  /**
   * Writes to {@code file}, which must not exist. If {@code resumes}, it appends to an earlier
   * run's output for {@code cluster}, unless a group has split since.
   */
  static ExportFile to(Path file, ClusterSummary cluster, boolean resumes) throws IOException {
    Path partial = PartialFile.of(file);
    TransferState state = new TransferState(file.resolveSibling(file.getFileName() + ".progress"));
    JSONObject begun = state.load();
    if (!begun.isEmpty() && !begun.containsKey(BESIDE) && Files.exists(file)) {
      // Without the mark, an older build saved the position and wrote under the final name.
      Files.move(file, partial, StandardCopyOption.REPLACE_EXISTING);
    }
    if (Files.exists(file)) {
      throw new CommandFailedException(
          ExitCode.FAILED, file + " already exists: choose another name");
    }
    FileChannel channel = PartialFile.open(partial);
    if (!resumes || !isOf(begun, cluster) || channel.size() < begun.getLongValue("bytes")) {
      state.delete();
      begun = new JSONObject();
    }
    long bytes = begun.getLongValue("bytes");
    channel.truncate(bytes);
    channel.position(bytes);
    Target target = new Target(file, partial, state, channel);
    return new ExportFile(Channels.newOutputStream(channel), Optional.of(target), begun);
  }

  private static boolean isOf(JSONObject begun, ClusterSummary cluster) {
    return cluster.id().equals(begun.getString("cluster"))
        && begun.getIntValue("groups", cluster.groups().size()) == cluster.groups().size()
        && cluster.groups().stream()
            .anyMatch(group -> group.name().equals(begun.getString("group")));
  }

  /** Where the last run of this export stopped. */
  Optional<ResumePoint> begun() {
    if (begun.isEmpty()) {
      return Optional.empty();
    }
    Optional<Map.Entry<Long, Bytes>> tree =
        begun.containsKey("tree")
            ? Optional.of(
                Map.entry(begun.getLongValue("tree"), Bytes.fromHex(begun.getString("treeName"))))
            : Optional.empty();
    return Optional.of(
        new ResumePoint(
            begun.getString("group"),
            begun.getIntValue("family"),
            Bytes.fromHex(begun.getString("after")),
            tree));
  }

  /** The last place reached in {@code group} by this run. */
  Optional<ResumePoint> last(String group) {
    return last.filter(place -> place.group().equals(group));
  }

  static CommandFailedException cannotStartOver() {
    return new CommandFailedException(
        ExitCode.UNAVAILABLE,
        "the export is incomplete, and standard output cannot start over: run it again");
  }

  /** For an export that has no lines and no resume points. */
  OutputStream stream() {
    return out;
  }

  void line(String text) {
    try {
      byte[] line = (text + "\n").getBytes(StandardCharsets.UTF_8);
      out.write(line);
      bytes += line.length;
      lines++;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Saves {@code place} as the resume point; all lines before it must have been written. */
  void reached(ClusterSummary cluster, ResumePoint place) {
    last = Optional.of(place);
    if (target.isEmpty()) {
      return;
    }
    try {
      out.flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    JSONObject reached = new JSONObject();
    reached.put(BESIDE, true);
    reached.put("cluster", cluster.id());
    reached.put("groups", cluster.groups().size());
    reached.put("group", place.group);
    reached.put("family", place.family);
    reached.put("after", place.after.toHex());
    place.tree.ifPresent(tree -> {
      reached.put("tree", tree.getKey());
      reached.put("treeName", tree.getValue().toHex());
    });
    reached.put("bytes", bytes);
    reached.put("lines", lines);
    target.get().state.save(reached);
  }

  long lines() {
    return lines;
  }

  /** Syncs and renames the file, and deletes the progress file. */
  void done() throws IOException {
    out.flush();
    if (target.isPresent()) {
      Target whole = target.get();
      whole.channel.force(true);
      Files.move(whole.partial, whole.file, StandardCopyOption.ATOMIC_MOVE);
      whole.state.delete();
    }
  }

  /** Deletes the temporary file unless there is a resume point. */
  @Override
  public void close() throws IOException {
    out.flush();
    if (target.isPresent()) {
      try (out) {
        if (!Files.exists(target.get().state.file())) {
          Files.deleteIfExists(target.get().partial);
        }
      }
    }
  }
}
