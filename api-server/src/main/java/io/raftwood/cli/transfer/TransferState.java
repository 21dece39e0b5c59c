package io.raftwood.cli.transfer;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONException;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * How far an export or import has come, in a file of its own that is replaced at each step and goes
 * with the last one. Methods throw {@link CommandFailedException}. For one thread.
 *
 * @param file where it is kept
 */
record TransferState(Path file) {
  /** What was kept; empty if nothing was. */
  JSONObject load() {
    if (!Files.exists(file)) {
      return new JSONObject();
    }
    try {
      JSONObject state = JSON.parseObject(Files.readString(file));
      return state == null ? new JSONObject() : state;
    } catch (IOException | JSONException e) {
      throw new CommandFailedException(
          ExitCode.FAILED,
          file
              + " is not a valid state file: "
              + e.getMessage()
              + "; delete it to start from the beginning");
    }
  }

  /** Keeps {@code state}. */
  void save(JSONObject state) {
    save(state, false);
  }

  /** The same, and a loss of power does not bring back an earlier one. */
  void saveDurably(JSONObject state) {
    save(state, true);
  }

  private void save(JSONObject state, boolean durably) {
    try {
      Path next = file.resolveSibling(file.getFileName() + ".next");
      Files.writeString(next, JSON.toJSONString(state) + "\n");
      if (durably) {
        sync(next);
      }
      Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
      if (durably) {
        sync(file.toAbsolutePath().getParent());
      }
    } catch (IOException e) {
      throw failure(e);
    }
  }

  private static void sync(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path)) {
      channel.force(true);
    }
  }

  /** All is done. */
  void delete() {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      throw failure(e);
    }
  }

  private CommandFailedException failure(IOException e) {
    return new CommandFailedException(ExitCode.FAILED, "cannot write " + file + ": " + e);
  }
}
