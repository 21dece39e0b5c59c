package io.raftwood.cli.transfer.file;

import io.raftwood.backup.RestoreCommand;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.transfer.cluster.ImportCounts;
import io.raftwood.cli.transfer.cluster.ImportRule;
import io.raftwood.cli.transfer.cluster.ImportSink;
import io.raftwood.cli.transfer.cluster.TargetKeys;
import io.raftwood.cli.transfer.item.ImportItem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Gives the selected items of a file to a sink. It holds an object back until its last element, so
 * that one command stores it. A larger object goes in pieces. Since the next run would keep a part
 * of it, it is noted on disk meanwhile. Methods throw {@link CommandFailedException}. Not
 * thread-safe.
 */
final class ItemWriter {
  private static final int PIECE_BYTES = 1 << 20;

  private final ImportSink sink;
  private final ImportSelection selection;
  private final TargetKeys target;
  private final UnfinishedKeys unfinished;
  private final LimitImport limits;
  private final List<ImportItem.Element> piece = new ArrayList<>();
  private long pieceBytes;

  /** The last element of the open object, as the file has it. */
  private Optional<ImportItem> open = Optional.empty();

  private Stage stage = Stage.UNDECIDED;

  /** What the earlier pieces of the open object came to. */
  private enum Stage {
    /** There were none, or they had expired. */
    UNDECIDED,
    BEGUN,
    SKIPPED
  }

  ItemWriter(
      ImportSink sink,
      ImportSelection selection,
      TargetKeys target,
      UnfinishedKeys unfinished,
      LimitImport limits) {
    this.limits = limits;
    this.sink = sink;
    this.selection = selection;
    this.target = target;
    this.unfinished = unfinished;
  }

  boolean isBetweenKeys() {
    return open.isEmpty();
  }

  /** Takes the file's next item. If that ends an object, {@code betweenKeys} runs before it. */
  void add(ImportItem read, Runnable betweenKeys) {
    if (open.isPresent() && !read.continues(open.get())) {
      endKey();
      betweenKeys.run();
    }
    Optional<ImportItem> selected = selection.select(read);
    if (selected.isEmpty()) {
      return;
    }
    if (open.isEmpty() && selected.get() instanceof ImportItem.OfKey key && unfinished.has(key)) {
      claim(key);
    }
    if (selected.get() instanceof ImportItem.Element element) {
      if (piece.size() == RestoreCommand.KEY_ITEMS_MAX
          || pieceBytes + element.bytes() > PIECE_BYTES) {
        sendPiece();
      }
      open = Optional.of(read);
      piece.add(element);
      pieceBytes += element.name().length() + element.bytes();
    } else if (selected.get() instanceof ImportItem.SizeLimit size) {
      limits.offer(size.limit());
    } else {
      selected.get().giveTo(sink);
    }
  }

  /** Takes over {@code key}, and removes what an interrupted import has left of it. */
  private void claim(ImportItem.OfKey key) {
    if (unfinished.claim(key)) {
      target.remove(key.database(), List.of(key.name()));
      unfinished.forget(key);
    }
  }

  /** Completes the import, after the last item. */
  void finish() {
    endKey();
    sink.flush();
    limits.finish(selection::fills, sink.gaps());
  }

  /** Completes the open object, if there is one. */
  private void endKey() {
    if (open.isEmpty()) {
      return;
    }
    if (stage == Stage.UNDECIDED) {
      sink.object(takePiece());
    } else {
      Optional<ImportItem.Element> key = piece.stream().findFirst();
      sendPiece();
      sink.flush();
      key.ifPresent(unfinished::forget);
    }
    unfinished.close();
    stage = Stage.UNDECIDED;
    open = Optional.empty();
  }

  private List<ImportItem.Element> takePiece() {
    List<ImportItem.Element> taken = List.copyOf(piece);
    piece.clear();
    pieceBytes = 0;
    return taken;
  }

  private void sendPiece() {
    List<ImportItem.Element> elements = takePiece();
    if (elements.isEmpty()) {
      return;
    }
    if (stage == Stage.UNDECIDED) {
      sink.flush();
      claim(elements.get(0));
      stage = begin(elements);
    } else if (stage == Stage.BEGUN) {
      sink.piece(elements);
    }
  }

  private boolean exists(ImportItem.OfKey key) {
    return !target.present(key.database(), List.of(key.name())).isEmpty();
  }

  private Stage begin(List<ImportItem.Element> elements) {
    ImportItem.Element first = elements.get(0);
    // A key that is to be kept must never be noted: the next run would remove it.
    if (sink.rule() == ImportRule.KEEP && exists(first)) {
      sink.count(new ImportCounts(0, 0, 1, 0, 0));
      return Stage.SKIPPED;
    }
    ImportCounts outcome = unfinished.begin(first, () -> sink.firstPiece(elements));
    if (outcome.expired() > 0) {
      return Stage.UNDECIDED;
    }
    sink.count(outcome);
    return outcome.written() > 0 ? Stage.BEGUN : Stage.SKIPPED;
  }
}
