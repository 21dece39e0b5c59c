package io.raftwood.cli.transfer.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.backup.TransferProgress;
import io.raftwood.cli.transfer.source.ImportInput;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RdbFileTest {
  @Test
  void startsOverOnlyForKeysThatItHasPassed(@TempDir Path directory) throws IOException {
    String keys = "fe0000016100" + "fe0100016200" + "fe0000016300" + "fe0200016400";
    Bytes content = Bytes.utf8("REDIS0010").concat(Bytes.fromHex(keys + "ff" + "00".repeat(8)));
    Path path = Files.write(directory.resolve("dump.rdb"), content.unsafeArray());
    try (ImportInput input = new ImportInput(path.toString(), InputStream.nullInputStream());
        RdbFile file = new RdbFile(input, directory)) {
      file.check(new TransferProgress(new PrintWriter(Writer.nullWriter()), false, 0));
      assertThat(names(file, 0)).containsExactly("a", "c");
      assertThat(names(file, 1)).containsExactly("b");

      Files.writeString(path, "no header", StandardOpenOption.WRITE);
      assertThat(names(file, 2)).containsExactly("d");
    }
  }

  private static List<String> names(RdbFile file, int database) {
    List<String> names = new ArrayList<>();
    file.forEachKey(database, (key, reader) -> names.add(key.name().toUtf8()));
    return names;
  }
}
