package io.raftwood.cli.transfer.item;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.backup.DatabaseLimits;
import io.raftwood.json.JsonWriter;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordItem;
import io.raftwood.kv.RecordKind;
import io.raftwood.kv.redis.DatabaseItem;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.tree.model.NodeId;
import io.raftwood.tree.structure.DatabaseTreeItem;
import io.raftwood.tree.structure.TreeItem;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The export format: one JSON object per item and line. Bytes that are not UTF-8 are base64, and
 * their name says so: {@code "value":"hello"}, but {@code "valueBase64":"/wA="}. Not thread-safe.
 */
public final class ItemLines {
  /** The first line of an export. */
  public static final String BEGIN = "{\"kind\":\"export\",\"part\":\"begin\"}";

  /** The last line, by which an import knows that the file is not cut short. */
  public static final String END = "{\"kind\":\"export\",\"part\":\"end\"}";

  /** {@code kind} of those two. */
  static final String EXPORT = "export";

  /** {@code kind} of a database's limit. */
  static final String LIMIT = "limit";

  /** {@code kind} of a tree node's property. */
  static final String PROPERTY = "property";

  /** {@code kind} of a key. */
  static final String KEY = "key";

  /** {@code kind} of a hash's field. */
  static final String FIELD = "field";

  /** {@code kind} of a set's member. */
  static final String MEMBER = "member";

  /** {@code kind} of a sorted set's member. */
  static final String SCORED = "scored";

  /** {@code kind} of a tree. */
  static final String TREE = "tree";

  /** {@code kind} of a tree's entry. */
  static final String ENTRY = "entry";

  /** {@code kind} of a library of functions. */
  static final String LIBRARY = "library";

  /** The member with the database of a line, unless that is 0. */
  public static final String DATABASE = "db";

  private static final List<String> STANDING_ALONE =
      Stream.of(KEY, FIELD, MEMBER, SCORED, ENTRY)
          .map(kind -> "{\"kind\":\"" + kind + "\"")
          .toList();

  private final boolean structure;

  /** The name of the tree whose items are being exported. */
  private Bytes treeName = Bytes.EMPTY;

  private int treeDatabase;

  /** With {@code structure}, tree nodes are exported too. */
  public ItemLines(boolean structure) {
    this.structure = structure;
  }

  /** The line of a database's limit. */
  public static String ofLimit(DatabaseLimits.Limit limit) {
    return begin(LIMIT, limit.database())
        .put("bytes", limit.bytes())
        .put("policy", limit.policy())
        .toString();
  }

  /** The line of an encoded record or element, of any database. */
  public static String ofRecords(Bytes bytes) {
    DatabaseItem whole = DatabaseItem.decode(bytes);
    Bytes item = whole.item();
    return ElementItem.isOne(item)
        ? ElementLines.of(whole.database(), ElementItem.decode(item))
        : of(whole.database(), RecordItem.decode(item));
  }

  /** The line of the library with this {@code text}. */
  public static String ofLibrary(Bytes text) {
    return begin(LIBRARY, 0).put("code", text).toString();
  }

  /** Whether {@code line} begins as that of a record or a tree's entry does in an export. */
  public static boolean standsAlone(String line) {
    return STANDING_ALONE.stream().anyMatch(line::startsWith);
  }

  /** The beginning of a line of {@code kind}. */
  static JsonWriter begin(String kind, int database) {
    JsonWriter line = new JsonWriter().put("kind", kind);
    return database == 0 ? line : line.put(DATABASE, database);
  }

  static String of(int database, RecordItem item) {
    RecordId id = item.id();
    JsonWriter line = begin(kind(id.kind()), database);
    if (id.kind().inTable()) {
      line.put("table", id.table());
    }
    line.put(name(id.kind()), id.name());
    line.put("version", item.version()).put("revision", item.modRevision());
    if (item.expiryMillis() != 0) {
      line.put("expires", item.expiryMillis());
    }
    if (id.kind() == RecordKind.SORTED_SET_MEMBER) {
      line.put("score", new ByteReader(item.value()).u64());
    } else if (id.kind() != RecordKind.SET_MEMBER) {
      line.put("value", item.value());
    }
    return line.toString();
  }

  private static String kind(RecordKind kind) {
    switch (kind) {
      case KEY:
        return KEY;
      case HASH_FIELD:
        return FIELD;
      case SET_MEMBER:
        return MEMBER;
      default:
        return SCORED;
    }
  }

  /** The JSON member that holds the name of a record of {@code kind}. */
  static String name(RecordKind kind) {
    return kind == RecordKind.SORTED_SET_MEMBER ? MEMBER : kind(kind);
  }

  /** The line of a tree item; empty if the item is not exported. */
  public Optional<String> of(DatabaseTreeItem whole) {
    TreeItem item = whole.item();
    if (item instanceof TreeItem.Tree tree) {
      treeDatabase = whole.database();
      treeName = tree.id().name();
      return tree.whole() ? Optional.empty() : Optional.of(line(tree));
    }
    if (item instanceof TreeItem.Entry entry) {
      JsonWriter line = start(ENTRY).put("key", entry.key());
      return Optional.of(
          line.put("version", entry.version()).put("value", entry.value()).toString());
    }
    if (item instanceof TreeItem.Property property) {
      JsonWriter line = start(PROPERTY, property.node()).put("name", property.name());
      return Optional.of(line.put("value", property.value()).toString());
    }
    return structure ? ofStructure(item).map(JsonWriter::toString) : Optional.empty();
  }

  private Optional<JsonWriter> ofStructure(TreeItem item) {
    if (item instanceof TreeItem.Leaf leaf) {
      return Optional.of(
          start("leaf", leaf.node()).put("low", leaf.low()).put("count", leaf.count()));
    }
    if (item instanceof TreeItem.Inner inner) {
      List<JsonWriter> children =
          inner.children().stream().map(child -> child(inner.node(), child)).toList();
      return Optional.of(
          start("inner", inner.node()).put("level", inner.level()).put("children", children));
    }

    return Optional.empty();
  }

  private static JsonWriter child(NodeId parent, TreeItem.Child child) {
    return new JsonWriter()
        .put("node", new NodeId(parent.tree(), child.node()).toString())
        .put("separator", child.separator());
  }

  private String line(TreeItem.Tree tree) {
    JsonWriter line = start(TREE).put("root", tree.root().toString());
    line.put("leafMax", tree.fanout().leafMax()).put("innerMax", tree.fanout().innerMax());
    line.put("revision", tree.created()).put("entries", tree.counters().entries());
    if (structure) {
      line.put("height", tree.counters().rootLevel() + 1);
      line.put("nodes", tree.counters().nodes()).put("nextNode", tree.counters().nextNode());
    }
    return line.toString();
  }

  private JsonWriter start(String kind, NodeId node) {
    return start(kind).put("node", node.toString());
  }

  private JsonWriter start(String kind) {
    return begin(kind, treeDatabase).put("tree", treeName);
  }
}
