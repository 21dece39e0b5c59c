package io.raftwood.cli.kv;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.ReadOptions;
import io.raftwood.cli.client.Target;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.LimitOption;
import io.raftwood.cli.text.Cell;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options of the commands that list records of the whole cluster. */
final class ListOptions extends ReadOptions {

  @Option(
      names = "--prefix",
      paramLabel = "P",
      description = "Only names that begin with P (see --encoding; default: all).")
  private Optional<String> prefix = Optional.empty();

  @Option(
      names = "--from",
      paramLabel = "NAME",
      description = "Start at NAME, inclusive (default: the first name).")
  private Optional<String> from = Optional.empty();

  @Option(
      names = "--to",
      paramLabel = "NAME",
      description = "Stop before NAME (default: after the last name).")
  private Optional<String> to = Optional.empty();

  @Option(names = "--reverse", description = "List in descending order.")
  private boolean reverse;

  @Option(names = "--count", description = "Print only the count.")
  private boolean count;

  @Mixin private LimitOption limit;

  /**
   * Prints the selected records of {@code table}, or keys, or only their count.
   *
   * @param values whether values are wanted
   */
  int print(
      KvSession session,
      Target target,
      Optional<String> table,
      boolean values,
      Function<ListedRecord, List<Cell>> toRow) {
    Selection selection = new Selection(target, table, bounds(), reverse, this::withConsistency);
    SelectedPages pages = new SelectedPages(session::send, selection);
    if (count) {
      return session.total("count", pages.count());
    }
    int pageMax = values ? Listing.VALUE_PAGE_MAX : Listing.PAGE_MAX;
    long left = limit.most();
    while (left > 0 && pages.hasNext()) {
      List<ListedRecord> page = pages.next((int) Math.min(left, pageMax), values);
      page.forEach(record -> session.row(toRow.apply(record)));
      session.end();
      left -= page.size();
    }
    return ExitCode.OK;
  }

  /** The value of {@code --prefix}; empty without it. */
  Bytes prefix() {
    return bounds().getOrDefault("prefix", Bytes.EMPTY);
  }

  private Map<String, Bytes> bounds() {
    return Selection.bounds(this, prefix, from, to);
  }
}
