package io.raftwood.cli.transfer.file;

import io.raftwood.bytes.Sha256;
import io.raftwood.bytes.TextLines;
import io.raftwood.bytes.UnreadableTextException;
import io.raftwood.cli.backup.TransferProgress;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.transfer.item.ExportedLine;
import io.raftwood.cli.transfer.item.ImportItem;
import io.raftwood.cli.transfer.item.ItemLines;
import io.raftwood.cli.transfer.source.ImportInput;
import io.raftwood.json.MalformedJsonException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** The lines that {@code raftwood export} writes. */
final class ExportLines implements ImportFile {
  /** Fits the largest value with every byte written as a six-character JSON escape. */
  private static final int LINE_BYTES_MAX = 7 * (32 << 20);

  private final ImportInput input;
  private final MessageDigest read = Sha256.newDigest();
  private TextLines lines;
  private ExportOrder order;

  ExportLines(ImportInput input) {
    this.input = input;
    this.order = new ExportOrder(input);
    this.lines = new TextLines(input.content(), input.name(), LINE_BYTES_MAX);
  }

  @Override
  public String places() {
    return "lines";
  }

  @Override
  public boolean isRedisAlone() {
    return false;
  }

  @Override
  public String digest() {
    try {
      return HexFormat.of().formatHex(((MessageDigest) read.clone()).digest());
    } catch (CloneNotSupportedException e) {
      throw new IllegalStateException("Java's own SHA-256 can be cloned", e);
    }
  }

  @Override
  public boolean beginsWith(long count, String digest) throws IOException {
    seek(count);
    return digest().equals(digest);
  }

  /** Reads the whole file, which must be repeatable, and refuses it unless it is in order. */
  void check(TransferProgress pace) throws IOException {
    pace.expect(input.size());
    try {
      seek(0);
      forEachLine(this::checkOrder, bytes -> pace.passed("checking", bytes, 1));
    } catch (InvalidLineException e) {
      if (order.lacksEnd() && !hasMore()) {
        throw new CommandFailedException(
            ExitCode.FAILED,
            e.getMessage() + "; the export is damaged or cut short, and nothing was imported");
      }
      // The import stops at this line too, and says what it has done by then.
    } finally {
      pace.end();
    }
    rewind();
  }

  private void checkOrder(String line) {
    if (ItemLines.standsAlone(line)) {
      order.endObject();
    } else {
      parse(line);
    }
  }

  private boolean hasMore() {
    try {
      return lines.next().isPresent();
    } catch (UnreadableTextException _) {
      return false;
    }
  }

  private void rewind() throws IOException {
    lines = new TextLines(input.again(), input.name(), LINE_BYTES_MAX);
    order = new ExportOrder(input);
    read.reset();
  }

  private void seek(long skipped) throws IOException {
    if (lines.lines() > skipped) {
      rewind();
    }
    Optional<String> line = Optional.of("");
    while (lines.lines() < skipped && line.isPresent()) {
      line = lines.next();
      line.ifPresent(this::skip);
    }
  }

  private void skip(String line) {
    count(line);
    if (input.isRepeatable()) {
      return;
    }
    try {
      // A pipe has had no check, so the order of its remaining lines depends on this one.
      parse(line);
    } catch (InvalidLineException e) {
      // No run has imported this line, as the digest will show.
    }
  }

  private void count(String line) {
    read.update(line.getBytes(StandardCharsets.UTF_8));
    read.update((byte) '\n');
  }

  @Override
  public void read(long skipped, Visitor visitor) throws IOException {
    seek(skipped);
    forEachLine(
        line -> {
          parse(line).ifPresent(item -> visitor.item(lines.lines(), item));
          count(line);
        },
        bytes -> visitor.passed(lines.lines(), bytes));
  }

  private void forEachLine(Consumer<String> action, LongConsumer passedBytes) {
    long bytes = lines.bytes();
    for (Optional<String> line = next(); line.isPresent(); line = next()) {
      action.accept(line.get());
      passedBytes.accept(lines.bytes() - bytes);
      bytes = lines.bytes();
    }
    order.end(lines.lines());
  }

  private Optional<String> next() {
    try {
      return lines.next();
    } catch (UnreadableTextException e) {
      throw new InvalidLineException(e.getMessage(), e);
    }
  }

  private Optional<ImportItem> parse(String text) {
    try {
      Optional<ImportItem> item = text.isBlank() ? Optional.empty() : ExportedLine.read(text);
      item.ifPresent(one -> order.next(lines.lines(), one));
      return item;
    } catch (MalformedJsonException e) {
      throw new InvalidLineException(
          "line " + lines.lines() + " is not a valid export line: " + e.getMessage(), e);
    }
  }
}
