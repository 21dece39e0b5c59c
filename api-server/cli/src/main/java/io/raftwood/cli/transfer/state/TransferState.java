package io.raftwood.cli.transfer.state;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONException;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.IoErrors;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.storage.PrivateFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * The checkpoint file of an import, replaced at each step and deleted at the end. Methods throw
 * {@link CommandFailedException}. Not thread-safe.
 *
 * @param file where it is kept
 */
public record TransferState(Path file) {
  /** The saved state; empty if there is none. */
  public JSONObject load() {
    if (!Files.exists(file)) {
      return new JSONObject();
    }
    try {
      JSONObject state = JSON.parseObject(Files.readString(file));
      return state == null ? new JSONObject() : state;
    } catch (FileSystemException e) {
      throw new CommandFailedException(ExitCode.FAILED, "cannot read " + IoErrors.describe(e));
    } catch (IOException | JSONException e) {
      throw new CommandFailedException(
          ExitCode.FAILED,
          file
              + " is not a valid state file: "
              + e.getMessage()
              + "; delete it to start from the beginning");
    }
  }

  public void save(JSONObject state) {
    save(state, false);
  }

  /** Like {@link #save(JSONObject)}, but synced, so that it survives a power loss. */
  public void saveDurably(JSONObject state) {
    save(state, true);
  }

  private void save(JSONObject state, boolean durably) {
    try {
      Path next = file.resolveSibling(file.getFileName() + ".next");
      PrivateFiles.write(next, JSON.toJSONString(state) + "\n");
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

  public void delete() {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      throw failure(e);
    }
  }

  private CommandFailedException failure(IOException e) {
    return new CommandFailedException(
        ExitCode.FAILED, "cannot write " + file + ": " + IoErrors.reason(e));
  }
}
