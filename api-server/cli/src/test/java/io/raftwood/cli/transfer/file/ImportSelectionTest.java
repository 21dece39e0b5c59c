package io.raftwood.cli.transfer.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.cli.transfer.source.ImportInput;
import io.raftwood.cli.transfer.source.SourceOptions;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class ImportSelectionTest {

  @ParameterizedTest
  @CsvSource({
    "--from-database 3 --to-database 0, true",
    "--from-database 0, false",
    "--database 3 --to-database 0, false",
    "--database 0, false"
  })
  void whatMayBeOfHttpClientsMarksDatabase0(String options, boolean redisAlone) throws IOException {
    PartOptions part = new PartOptions();
    SourceOptions from = new SourceOptions(Map.of());
    new CommandLine(part).addMixin("from", from).parseArgs(options.split(" "));
    try (ImportInput input = new ImportInput("-", InputStream.nullInputStream())) {
      assertThat(part.selection(from).isRedisAlone(new ExportLines(input))).isEqualTo(redisAlone);
    }
  }
}
