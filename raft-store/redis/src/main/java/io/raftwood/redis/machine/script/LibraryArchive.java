package io.raftwood.redis.machine.script;

import io.raftwood.backup.Archive;
import io.raftwood.backup.Archive.Landing;
import io.raftwood.backup.ArchivePage;
import io.raftwood.backup.RestoreRule;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.raft.Family;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.machine.command.RefusedException;
import io.raftwood.redis.script.Library;
import io.raftwood.redis.script.Script;
import io.raftwood.slot.SlotRule;
import io.raftwood.storage.StorageView;
import java.util.List;
import java.util.Optional;

/** The backup archive of libraries. An item is the text of one, and belongs to the first group. */
public final class LibraryArchive implements Archive {
  private static final Layout<Bytes> ITEM = Layout.inFormat(1, Layout.sized(0, Script.MAX_BYTES));

  public static Bytes item(Bytes text) {
    return ITEM.encode(text);
  }

  /** Throws {@link MalformedBytesException} unless it is an item. */
  public static Bytes text(Bytes item) {
    return ITEM.decode(item);
  }

  @Override
  public int family() {
    return Family.REDIS.id();
  }

  /** One page has them all: they are bounded. */
  @Override
  public ArchivePage page(StorageView view, Bytes after, int bytesMax) {
    StoredLibraries stored = new StoredLibraries(view);
    return new ArchivePage(
        stored.names().stream().map(name -> item(stored.text(name))).toList(), Optional.empty());
  }

  @Override
  public long count(StorageView view) {
    return new StoredLibraries(view).totals().libraries();
  }

  @Override
  public int slotOf(Bytes item, SlotRule rule) {
    text(item);
    return 0;
  }

  @Override
  public boolean allows(RestoreRule rule) {
    return rule == RestoreRule.RESTORE || rule.isOfWholeKeys();
  }

  /** A restore keeps a library that a client has loaded, which is newer. */
  @Override
  public Landing put(ApplyContext context, RestoreRule rule, Bytes item) {
    Bytes text = text(item);
    try {
      boolean exists = new StoredLibraries(context.batch()).find(Library.nameOf(text)).isPresent();
      if (exists && rule != RestoreRule.REPLACE) {
        return Landing.KEPT;
      }
      Library library = Library.load(text, Library.budget());
      StoredLibraries.change(
          context, List.of(), List.of(new StoredLibraries.Loaded(library, text)));
      return exists ? Landing.REPLACED : Landing.WRITTEN;
    } catch (RedisSyntaxException | RefusedException e) {
      return Landing.REFUSED;
    }
  }
}
