package io.raftwood.cli.transfer.file;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.cli.backup.TransferProgress;
import io.raftwood.cli.transfer.item.ItemLines;
import io.raftwood.cli.transfer.source.ImportInput;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The check before the first write. */
class ExportLinesTest {
  private static final String MEMBER =
      "{\"kind\":\"element\",\"type\":\"set\",\"key\":\"s\",\"element\":\"m\"}\n";
  private static final String KEY = "{\"kind\":\"key\",\"key\":\"k\",\"value\":\"v\"}\n";

  @TempDir Path directory;

  /** In Latin-1, so that a line can be invalid UTF-8. */
  private void check(String text) throws IOException {
    Path file = Files.writeString(directory.resolve("export"), text, StandardCharsets.ISO_8859_1);
    try (ImportInput input = new ImportInput(file.toString(), InputStream.nullInputStream())) {
      new ExportLines(input)
          .check(new TransferProgress(new PrintWriter(Writer.nullWriter()), false, 0));
    }
  }

  @Test
  void theLinesOfALongFileKeepTheirOrderAndNumbers() throws IOException {
    String begun = ItemLines.BEGIN + "\n" + MEMBER.repeat(20_000) + "\n" + KEY.repeat(20_000);

    check(begun + ItemLines.END);

    assertThatThrownBy(() -> check(begun)).hasMessageContaining("cut short after line 40002");
    assertThatThrownBy(() -> check(begun + MEMBER)).hasMessageContaining("line 40003 belongs to");
  }

  @ParameterizedTest
  @ValueSource(strings = {"{\"ki", "{\"kind\":\"key\",\"key\":\"k", "{\"key\":\"\u00c3"})
  void anExportThatIsCutWithinALineIsRefused(String rest) throws IOException {
    assertThatThrownBy(() -> check(ItemLines.BEGIN + "\n" + KEY + rest))
        .hasMessageContainingAll("line 3", "cut short", "nothing was imported");

    // Written by hand or by an earlier release, it has no end that could be missing.
    check(KEY + rest);
  }

  @ParameterizedTest
  @ValueSource(strings = {"{\n", "\u00ff\n"})
  void onlyTheLinesBeforeAnInvalidOneCount(String invalid) throws IOException {
    check(MEMBER + KEY + invalid + MEMBER);

    assertThatThrownBy(() -> check(MEMBER + KEY + MEMBER + invalid))
        .hasMessageContainingAll("line 3 belongs to", "nothing was imported");
  }
}
