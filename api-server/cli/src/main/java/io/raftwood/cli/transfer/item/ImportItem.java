package io.raftwood.cli.transfer.item;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.PrintableBytes;
import io.raftwood.cli.backup.DatabaseLimits;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordItem;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.tree.model.NodeId;
import io.raftwood.tree.structure.TreeCatalog;
import java.util.Optional;

/** What a line of an export, or an item of a backup, adds to a cluster. */
public sealed interface ImportItem {
  /** Adds it to the data; that does nothing for an item that is about other items. */
  default void giveTo(Sink sink) {}

  /** Its key, record or tree, for people. */
  String label();

  /** Whether it and {@code previous} are elements of one object. */
  default boolean continues(ImportItem previous) {
    return false;
  }

  default boolean isExpiredAt(long millis) {
    return false;
  }

  static ImportItem of(int database, RecordItem item) {
    return item.id().kind().inTable() ? new TableRecord(item) : new StringKey(database, item);
  }

  /** Takes items of every kind. */
  interface Sink extends ItemSink {
    void tree(Bytes name);

    void entry(TreeEntry entry);

    void property(TreeProperty property);

    void library(Bytes text);
  }

  /** A part of a key that Redis clients see. */
  sealed interface OfKey extends ImportItem {
    int database();

    Bytes name();

    /** Its size without the key's name. */
    long bytes();

    OfKey in(int otherDatabase);

    @Override
    default String label() {
      return "database " + database() + ", key " + PrintableBytes.escaped(name());
    }
  }

  /** A Redis string, which in database 0 is also a key of hustdb. */
  record StringKey(int database, RecordItem item) implements OfKey {
    @Override
    public Bytes name() {
      return item.id().name();
    }

    @Override
    public long bytes() {
      return item.value().length();
    }

    @Override
    public OfKey in(int otherDatabase) {
      return new StringKey(otherDatabase, item);
    }

    @Override
    public boolean isExpiredAt(long millis) {
      return item.isExpiredAt(millis);
    }

    @Override
    public void giveTo(Sink sink) {
      sink.record(database, item);
    }
  }

  /** An element of an object. */
  record Element(int database, ElementItem item) implements OfKey {
    @Override
    public Bytes name() {
      return item.object();
    }

    @Override
    public long bytes() {
      return (long) item.value().length() + item.element().length();
    }

    @Override
    public OfKey in(int otherDatabase) {
      return new Element(otherDatabase, item);
    }

    @Override
    public boolean continues(ImportItem previous) {
      return previous instanceof Element other
          && other.database == database
          && other.name().equals(name());
    }

    @Override
    public boolean isExpiredAt(long millis) {
      return item.isExpiredAt(millis);
    }

    @Override
    public void giveTo(Sink sink) {
      sink.element(database, item);
    }
  }

  /** A field or member of one of hustdb's tables. */
  record TableRecord(RecordItem item) implements ImportItem {
    @Override
    public String label() {
      RecordId id = item.id();
      return "table %s, %s %s"
          .formatted(
              PrintableBytes.escaped(id.table()),
              ItemLines.name(id.kind()),
              PrintableBytes.escaped(id.name()));
    }

    @Override
    public boolean isExpiredAt(long millis) {
      return item.isExpiredAt(millis);
    }

    @Override
    public void giveTo(Sink sink) {
      sink.record(0, item);
    }
  }

  /** A library of functions. */
  record LibraryText(Bytes text) implements ImportItem {
    @Override
    public String label() {
      return "a library";
    }

    @Override
    public void giveTo(Sink sink) {
      sink.library(text);
    }
  }

  /** The first or the last line of an export. */
  record Boundary(boolean begins) implements ImportItem {
    @Override
    public String label() {
      return begins ? ItemLines.BEGIN : ItemLines.END;
    }
  }

  /** The limit of a database. It comes before the keys. */
  record SizeLimit(DatabaseLimits.Limit limit) implements ImportItem {
    @Override
    public String label() {
      return limit.label();
    }
  }

  /** A part of a tree. */
  sealed interface OfTree extends ImportItem {
    Bytes tree();

    @Override
    default String label() {
      return "tree " + PrintableBytes.escaped(tree());
    }
  }

  /** Comes before the tree's entries. */
  record TreeStart(Bytes tree) implements OfTree {
    @Override
    public void giveTo(Sink sink) {
      sink.tree(tree);
    }
  }

  /** A key of a tree. */
  record TreeEntry(Bytes tree, Bytes key, Bytes value) implements OfTree {
    @Override
    public String label() {
      return OfTree.super.label() + ", key " + PrintableBytes.escaped(key);
    }

    @Override
    public void giveTo(Sink sink) {
      sink.entry(this);
    }
  }

  /** A property of a tree's root, or of another of its nodes. */
  record TreeProperty(Bytes tree, boolean ofRoot, Bytes name, Bytes value) implements OfTree {
    public static boolean isRoot(NodeId node) {
      return node.equals(TreeCatalog.rootOf(node.tree()));
    }

    @Override
    public String label() {
      return OfTree.super.label() + ", property " + PrintableBytes.escaped(name);
    }

    /** Why it cannot be imported, if so. */
    public Optional<String> gap() {
      return ofRoot
          ? Optional.empty()
          : Optional.of(
              label()
                  + " of nodes below the root: an imported tree has other nodes; only 'backup restore' keeps them");
    }

    @Override
    public void giveTo(Sink sink) {
      sink.property(this);
    }
  }
}
