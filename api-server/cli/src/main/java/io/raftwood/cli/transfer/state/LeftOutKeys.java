package io.raftwood.cli.transfer.state;

import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.IoErrors;
import io.raftwood.bytes.PrintableBytes;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.Plural;
import io.raftwood.cli.transfer.item.ItemLines;
import io.raftwood.json.JsonWriter;
import io.raftwood.storage.PrivateFiles;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * The keys that an import had to skip, listed in a file of JSON lines, and counted by reason. The
 * file is locked, which keeps a second import from using the same state file. Methods throw {@link
 * CommandFailedException}. Not thread-safe.
 */
public final class LeftOutKeys implements AutoCloseable {
  private static final int SHOWN_BYTES = 60;

  private final Path file;
  private final FileChannel channel;
  private final StringBuilder unwritten = new StringBuilder();
  private JSONObject reasons = new JSONObject();

  /** Opens and locks the list next to the file {@code state}. */
  public LeftOutKeys(Path state) {
    file = state.resolveSibling(state.getFileName() + ".left-out");
    try {
      channel = PrivateFiles.open(file, StandardOpenOption.APPEND);
      if (channel.tryLock() == null) {
        channel.close();
        throw new CommandFailedException(
            ExitCode.FAILED, "another import is using " + state + ": give each its own --state");
      }
    } catch (IOException e) {
      throw failure(e);
    }
  }

  public static String counted(long keys) {
    return Plural.of(keys, "key");
  }

  /** Rolls back to the state that {@link #keepIn} saved in {@code position}, which may be empty. */
  public void goOn(JSONObject position) {
    reasons = position.isEmpty() ? new JSONObject() : position.getJSONObject("leftOut");
    try {
      channel.truncate(position.getLongValue("leftOutBytes"));
    } catch (IOException e) {
      throw failure(e);
    }
  }

  public void add(int database, Bytes name, String why) {
    JsonWriter line = new JsonWriter();
    if (database != 0) {
      line.put(ItemLines.DATABASE, database);
    }
    unwritten.append(line.put("key", name).put("why", why)).append('\n');
    if (!reasons.containsKey(why)) {
      String first = PrintableBytes.escaped(name.slice(0, Math.min(name.length(), SHOWN_BYTES)));
      reasons.put(why, JSONObject.of("first", name.length() > SHOWN_BYTES ? first + "..." : first));
    }
    reasons.getJSONObject(why).put("keys", count(why) + 1);
  }

  public void keepIn(JSONObject position) {
    try {
      Channels.newOutputStream(channel).write(Bytes.utf8(unwritten.toString()).unsafeArray());
      if (!unwritten.isEmpty()) {
        channel.force(false);
      }
      unwritten.setLength(0);
      position.put("leftOut", reasons);
      position.put("leftOutBytes", channel.size());
    } catch (IOException e) {
      throw failure(e);
    }
  }

  public long count() {
    return reasons.keySet().stream().mapToLong(this::count).sum();
  }

  private long count(String why) {
    return reasons.getJSONObject(why).getLongValue("keys");
  }

  /** A line for each reason, for people. */
  public List<String> summary() {
    List<String> lines = new ArrayList<>();
    for (String why : new TreeSet<>(reasons.keySet())) {
      String first = reasons.getJSONObject(why).getString("first");
      lines.add(
          "%s ('%s'%s): %s"
              .formatted(counted(count(why)), first, count(why) > 1 ? ", ..." : "", why));
    }
    if (!lines.isEmpty()) {
      lines.add("their names are in " + file);
    }
    return lines;
  }

  @Override
  public void close() {
    try (channel) {
      if (channel.size() == 0) {
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      throw failure(e);
    }
  }

  private CommandFailedException failure(IOException e) {
    return new CommandFailedException(
        ExitCode.FAILED, "cannot write " + file + ": " + IoErrors.reason(e));
  }
}
