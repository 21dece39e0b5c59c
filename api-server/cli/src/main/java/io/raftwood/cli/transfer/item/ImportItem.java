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

  static OfDatabase of(int database, RecordItem item) {
    return item.id().kind().inTable()
        ? new TableRecord(database, item)
        : new StringKey(database, item);
  }

  /** Begins the label of a table or tree. Those of database 0 are named without it. */
  private static String place(int database) {
    return database == 0 ? "" : "database " + database + ", ";
  }

  /** Takes items of every kind. */
  interface Sink extends ItemSink {
    void tree(TreeStart start);

    void entry(TreeEntry entry);

    void property(TreeProperty property);

    void library(Bytes text);
  }

  /** A part of a key, a table or a tree. */
  sealed interface OfDatabase extends ImportItem {

    int database();

    /** Its size; for a part of a key, without the key's name. */
    long bytes();

    OfDatabase in(int otherDatabase);
  }

  /** A part of a key that Redis clients see. */
  sealed interface OfKey extends OfDatabase {

    Bytes name();

    @Override
    OfKey in(int otherDatabase);

    @Override
    default String label() {
      return "database " + database() + ", key " + PrintableBytes.escaped(name());
    }
  }

  /** A Redis string, which is also a key of hustdb. */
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
  record TableRecord(int database, RecordItem item) implements OfDatabase {

    /** Its table, for people. */
    public String table() {
      return place(database) + "table " + PrintableBytes.escaped(item.id().table());
    }

    @Override
    public String label() {
      RecordId id = item.id();
      return table() + ", " + ItemLines.name(id.kind()) + " " + PrintableBytes.escaped(id.name());
    }

    @Override
    public long bytes() {
      return (long) item.id().name().length() + item.value().length();
    }

    @Override
    public OfDatabase in(int otherDatabase) {
      return new TableRecord(otherDatabase, item);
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
  sealed interface OfTree extends OfDatabase {
    Bytes tree();

    @Override
    default String label() {
      return place(database()) + "tree " + PrintableBytes.escaped(tree());
    }
  }

  /** Comes before the tree's entries. */
  record TreeStart(int database, Bytes tree) implements OfTree {

    @Override
    public long bytes() {
      return tree.length();
    }

    @Override
    public OfDatabase in(int otherDatabase) {
      return new TreeStart(otherDatabase, tree);
    }

    @Override
    public void giveTo(Sink sink) {
      sink.tree(this);
    }
  }

  /** A key of a tree. */
  record TreeEntry(int database, Bytes tree, Bytes key, Bytes value) implements OfTree {

    @Override
    public long bytes() {
      return (long) key.length() + value.length();
    }

    @Override
    public OfDatabase in(int otherDatabase) {
      return new TreeEntry(otherDatabase, tree, key, value);
    }

    public boolean isInTreeOf(TreeEntry other) {
      return database == other.database && tree.equals(other.tree);
    }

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
  record TreeProperty(int database, Bytes tree, boolean ofRoot, Bytes name, Bytes value)
      implements OfTree {

    @Override
    public long bytes() {
      return (long) name.length() + value.length();
    }

    @Override
    public OfDatabase in(int otherDatabase) {
      return new TreeProperty(otherDatabase, tree, ofRoot, name, value);
    }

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
