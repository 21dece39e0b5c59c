package io.raftwood.cli.admin;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.TextLines;
import io.raftwood.cli.command.CommandGroup;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.StandardStreams;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code raftwood admin table show|apply}. */
@Command(
    name = "table",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = "Shows and sets hustdb's slot table: the two masters of each range of slots.",
    footerHeading = "%nExamples:%n",
    footer = {
      "  raftwood admin table show > table.json",
      "  raftwood admin table apply table.json --wait"
    })
final class TableCommand extends CommandGroup {
  private static final int FILE_BYTES_MAX = 16 << 20;

  private final StandardStreams streams;

  /** Reads a table from {@code streams} when the file is {@code -}. */
  TableCommand(StandardStreams streams) {
    this.streams = streams;
  }

  @Command(
      name = "show",
      mixinStandardHelpOptions = true,
      description = "Prints the table as get_table does.")
  int show(@Mixin AdminOptions options) {
    String table = new PlacementClient(streams, spec, options).text("/admin/table");
    spec.commandLine().getOut().println(table.strip());
    return ExitCode.OK;
  }

  @Command(
      name = "apply",
      mixinStandardHelpOptions = true,
      description = {
        "Applies a slot table, as set_table does.",
        "Accepts the plain, increase and decrease formats, and moves replicas to match. A group"
            + " is split where its hosts differ."
      })
  int apply(
      @Parameters(paramLabel = "FILE", description = "- = standard input") Path file,
      @Mixin EndHistoryOption history,
      @Mixin WaitOptions wait,
      @Mixin AdminOptions options) {
    return new PlacementClient(streams, spec, options)
        .change(history.addTo("/admin/table/apply"), Bytes.wrap(content(file)), wait);
  }

  private byte[] content(Path file) {
    try (TextLines lines =
        file.toString().equals("-")
            ? new TextLines(streams.in(), "standard input", FILE_BYTES_MAX)
            : TextLines.of(file, FILE_BYTES_MAX)) {
      return lines.rest().strip().getBytes(StandardCharsets.UTF_8);
    }
  }
}
