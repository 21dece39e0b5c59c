package io.raftwood.cli.transfer.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alibaba.fastjson2.JSON;
import io.raftwood.cli.command.CommandFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TransferStateTest {
  @TempDir Path directory;

  @Test
  void aStateIsKeptReplacedAndGoes() throws IOException {
    TransferState state = new TransferState(directory.resolve("state"));
    assertThat(state.load()).isEmpty();
    state.save(JSON.parseObject("{\"bytes\":7}"));
    state.save(JSON.parseObject("{\"bytes\":8}"));
    assertThat(state.load().getLongValue("bytes")).isEqualTo(8);
    Files.writeString(state.file(), "no json");
    assertThatThrownBy(state::load)
        .isInstanceOf(CommandFailedException.class)
        .hasMessageContaining("delete it to start from the beginning");
    state.delete();
    state.delete();
    assertThat(state.load()).isEmpty();
  }
}
