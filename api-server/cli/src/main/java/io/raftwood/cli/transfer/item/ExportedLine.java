package io.raftwood.cli.transfer.item;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.PrintableBytes;
import io.raftwood.cli.backup.DatabaseLimits;
import io.raftwood.json.JsonMember;
import io.raftwood.json.JsonObjectText;
import io.raftwood.json.MalformedJsonException;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordItem;
import io.raftwood.kv.RecordKind;
import io.raftwood.kv.object.Documents;
import io.raftwood.kv.redis.DatabaseLimit;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.kv.redis.EvictionPolicy;
import io.raftwood.kv.redis.ListIndex;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.kv.redis.StreamPart;
import io.raftwood.redis.script.Script;
import io.raftwood.tree.model.NodeId;
import io.raftwood.tree.model.TreeLimits;
import java.math.BigDecimal;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A parsed export line, which may also be hand-written. Its content is taken exactly or rejected:
 * methods throw {@link MalformedJsonException} with the reason.
 */
public final class ExportedLine {
  private static final String BASE64_SUFFIX = "Base64";
  private static final int DIGITS_MAX = 64;

  /** The members allowed in a line of each kind. */
  private static final Map<String, Set<String>> MEMBERS =
      Map.ofEntries(
          members(ItemLines.EXPORT, "part"),
          inDatabase(ItemLines.LIMIT, "bytes", "policy"),
          inDatabase(ItemLines.KEY, "key", "version", "revision", "expires", "value"),
          inDatabase(ItemLines.FIELD, "table", "field", "version", "revision", "expires", "value"),
          inDatabase(ItemLines.MEMBER, "table", "member", "version", "revision", "expires"),
          inDatabase(
              ItemLines.SCORED, "table", "member", "version", "revision", "expires", "score"),
          inDatabase(
              ItemLines.TREE,
              "tree",
              "root",
              "leafMax",
              "innerMax",
              "revision",
              "entries",
              "height",
              "nodes",
              "nextNode"),
          inDatabase(ItemLines.ENTRY, "tree", "key", "version", "value"),
          inDatabase(ItemLines.PROPERTY, "tree", "node", "name", "value"),
          members(ItemLines.LIBRARY, "code"),
          inDatabase(
              ElementLines.ELEMENT,
              "type",
              "key",
              "element",
              "index",
              "revision",
              "expires",
              ElementLines.FIELD_EXPIRES,
              "value",
              "score"));

  /** An import builds the nodes of a tree anew, from its entries. */
  private static final Set<String> PASSED_OVER = Set.of("leaf", "inner");

  private final String kind;
  private final Map<String, JsonMember> members;

  private ExportedLine(String kind, Map<String, JsonMember> members) {
    this.kind = kind;
    this.members = members;
  }

  private static Map.Entry<String, Set<String>> members(String kind, String... names) {
    return Map.entry(kind, Set.of(names));
  }

  private static Map.Entry<String, Set<String>> inDatabase(String kind, String... names) {
    return members(
        kind,
        Stream.concat(Stream.of(names), Stream.of(ItemLines.DATABASE)).toArray(String[]::new));
  }

  /** Parses a line into its item, if it has one that is imported. */
  public static Optional<ImportItem> read(String text) {
    return of(text).brought();
  }

  /** Parses a line, and rejects unknown members. */
  static ExportedLine of(String text) {
    Map<String, JsonMember> members = JsonMember.byName(JsonObjectText.members(text));
    JsonMember kind = members.remove("kind");
    if (kind == null) {
      throw new MalformedJsonException("it has no kind");
    }
    ExportedLine line = new ExportedLine(kind.text(), members);
    if (!PASSED_OVER.contains(line.kind)) {
      line.requireKnown();
    }
    return line;
  }

  private Optional<ImportItem> brought() {
    return PASSED_OVER.contains(kind) ? Optional.empty() : Optional.of(item());
  }

  private ImportItem item() {
    return switch (kind) {
      case ItemLines.EXPORT -> boundary();
      case ItemLines.LIMIT -> limit();
      case ItemLines.TREE -> new ImportItem.TreeStart(database(), tree());
      case ItemLines.ENTRY ->
          new ImportItem.TreeEntry(
              database(),
              tree(),
              text("key", 1, TreeLimits.KEY_BYTES_MAX),
              text("value", 0, TreeLimits.VALUE_BYTES_MAX));
      case ItemLines.PROPERTY -> property();
      case ItemLines.LIBRARY -> new ImportItem.LibraryText(bytes("code", 1, Script.MAX_BYTES));
      default ->
          kind.equals(ElementLines.ELEMENT) || StreamLines.MEMBERS.containsKey(kind)
              ? new ImportItem.Element(database(), element())
              : ImportItem.of(database(), record());
    };
  }

  private ImportItem boundary() {
    String part = said("part").orElse("");
    if (!part.equals("begin") && !part.equals("end")) {
      throw new MalformedJsonException("part is not begin or end");
    }
    return new ImportItem.Boundary(part.equals("begin"));
  }

  private ImportItem limit() {
    long bytes = whole("bytes", 1, DatabaseLimit.BYTES_MAX).orElseThrow(() -> missing("bytes"));
    EvictionPolicy policy =
        said("policy").flatMap(EvictionPolicy::of).orElseThrow(() -> missing("known policy"));
    return new ImportItem.SizeLimit(new DatabaseLimits.Limit(database(), bytes, policy.token()));
  }

  private ImportItem property() {
    Optional<NodeId> node =
        said("node")
            .map(id ->
                NodeId.parse(id)
                    .orElseThrow(() -> new MalformedJsonException("node is not the ID of a node")));
    Bytes name = text("name", 1, TreeLimits.PROPERTY_NAME_BYTES_MAX);
    if (TreeLimits.isSystemProperty(name)) {
      throw new MalformedJsonException("a property that begins with sys. is read-only");
    }
    return new ImportItem.TreeProperty(
        database(),
        tree(),
        node.map(ImportItem.TreeProperty::isRoot).orElse(true),
        name,
        text("value", 0, TreeLimits.PROPERTY_VALUE_BYTES_MAX));
  }

  /** Rejects unknown members, which may be misspelled ones. */
  private void requireKnown() {
    Set<String> known = MEMBERS.getOrDefault(kind, StreamLines.MEMBERS.get(kind));
    if (known == null) {
      throw new MalformedJsonException("kind '" + PrintableBytes.escaped(kind) + "' is unknown");
    }
    requireOnly(known);
  }

  private void requireOnly(Set<String> known) {
    for (String name : members.keySet()) {
      String plain =
          name.endsWith(BASE64_SUFFIX)
              ? name.substring(0, name.length() - BASE64_SUFFIX.length())
              : name;
      if (!known.contains(plain)) {
        throw new MalformedJsonException(
            "a line of kind " + kind + " has no member '" + PrintableBytes.escaped(name) + "'");
      }
    }
  }

  int database() {
    return whole(ItemLines.DATABASE, 0, KvLimits.DATABASES - 1).orElse(0L).intValue();
  }

  private Bytes tree() {
    return text("tree", 1, TreeLimits.TREE_ID_BYTES_MAX);
  }

  /** The line as a record; not for tree lines. */
  RecordItem record() {
    RecordId id = id();
    long version = whole("version", 1, KvLimits.VERSION_MAX).orElse(1L);
    long expires = whole("expires", 0, Long.MAX_VALUE).orElse(0L);
    return new RecordItem(id, version, 0, expires, value(id.kind()));
  }

  /** The line as an element of a Redis object. */
  ElementItem element() {
    if (StreamLines.MEMBERS.containsKey(kind)) {
      return partOfStream();
    }
    String word = said("type").orElseThrow(() -> missing("type"));
    ObjectType type =
        ObjectType.of(word)
            .orElseThrow(() ->
                new MalformedJsonException("type " + PrintableBytes.escaped(word) + " is unknown"));
    Bytes key = bytes("key", 1, KvLimits.KEY_BYTES_MAX);
    Bytes element =
        switch (type) {
          case LIST ->
              ListIndex.of(whole("index", 0, ListIndex.MAX).orElseThrow(() -> missing("index")));
          case JSON -> Bytes.EMPTY;
          case HASH, SET, SORTED_SET, STREAM, BLOOM ->
              bytes("element", 0, KvLimits.ELEMENT_BYTES_MAX);
        };
    long expires = whole("expires", 0, Long.MAX_VALUE).orElse(0L);
    ElementItem item =
        new ElementItem(type, key, 0, 0, expires, element, value(type), fieldExpiry(type));
    return Optional.of(item)
        .filter(ElementItem::isInBounds)
        .flatMap(Documents::checked)
        .orElseThrow(() -> new MalformedJsonException("the value is not one of a " + type.token()));
  }

  private Bytes value(ObjectType type) {
    return switch (type) {
      case HASH, JSON, BLOOM -> bytes("value", 0, KvLimits.FIRST_VALUE_BYTES_MAX);
      case SET -> Bytes.EMPTY;
      case SORTED_SET -> ElementLines.score(said("score").orElseThrow(() -> missing("score")));
      case LIST -> bytes("value", 0, KvLimits.LIST_ELEMENT_BYTES_MAX);
      case STREAM -> throw new MalformedJsonException("a stream has lines of its own kinds");
    };
  }

  private long fieldExpiry(ObjectType type) {
    long millis = whole(ElementLines.FIELD_EXPIRES, 0, Long.MAX_VALUE).orElse(0L);
    if (millis != 0 && type != ObjectType.HASH) {
      throw new MalformedJsonException("only a hash has " + ElementLines.FIELD_EXPIRES);
    }
    return millis;
  }

  private ElementItem partOfStream() {
    Bytes key = bytes("key", 1, KvLimits.KEY_BYTES_MAX);
    long expires = whole("expires", 0, Long.MAX_VALUE).orElse(0L);
    StreamPart part = StreamLines.read(kind, this);
    return new ElementItem(
        ObjectType.STREAM, key, 0, 0, expires, part.place().encode(), part.value());
  }

  /** The objects in the array {@code name}, which have no other members than {@code known}. */
  List<ExportedLine> objects(String name, Set<String> known) {
    JsonMember array = Optional.ofNullable(members.get(name)).orElseThrow(() -> missing(name));
    List<ExportedLine> objects =
        JsonObjectText.objects(array).stream()
            .map(object -> new ExportedLine(kind, JsonMember.byName(object)))
            .toList();
    objects.forEach(object -> object.requireOnly(known));
    return objects;
  }

  private RecordId id() {
    switch (kind) {
      case ItemLines.KEY:
        return RecordId.key(name(RecordKind.KEY));
      case ItemLines.FIELD:
        return RecordId.field(table(), name(RecordKind.HASH_FIELD));
      case ItemLines.MEMBER:
        return RecordId.member(table(), name(RecordKind.SET_MEMBER));
      default:
        return RecordId.scored(table(), name(RecordKind.SORTED_SET_MEMBER));
    }
  }

  private Bytes name(RecordKind ofKind) {
    return bytes(ItemLines.name(ofKind), 1, KvLimits.nameBytesMax(ofKind));
  }

  private Bytes table() {
    Bytes table = bytes("table", 1, KvLimits.TABLE_BYTES_MAX);
    if (!KvLimits.isTable(table.toUtf8())) {
      throw new MalformedJsonException(
          "invalid table name '"
              + PrintableBytes.escaped(table)
              + "': a table's name has letters, digits, '_', ':', '.' and braces");
    }
    return table;
  }

  private Bytes value(RecordKind ofKind) {
    switch (ofKind) {
      case SET_MEMBER:
        return Bytes.EMPTY;
      case SORTED_SET_MEMBER:
        long score =
            whole("score", Long.MIN_VALUE, Long.MAX_VALUE).orElseThrow(() -> missing("score"));
        return new ByteWriter(Long.BYTES).u64(score).toBytes();
      default:
        return bytes("value", ofKind == RecordKind.KEY ? 0 : 1, KvLimits.VALUE_BYTES_MAX);
    }
  }

  private static MalformedJsonException missing(String name) {
    return new MalformedJsonException("there is no " + name);
  }

  /** The text of a member; empty if it is missing or null. */
  private Optional<String> said(String name) {
    return utf8(name).map(Bytes::toUtf8);
  }

  private Optional<Bytes> utf8(String name) {
    JsonMember member = members.get(name);
    if (member == null || member.kind() == JsonMember.Kind.NULL) {
      return Optional.empty();
    }
    if (member.kind() == JsonMember.Kind.NESTED) {
      throw new MalformedJsonException(name + " is not a string, number or boolean");
    }
    return Optional.of(member.utf8());
  }

  private Bytes text(String name, int least, int most) {
    Bytes bytes = bytes(name, least, most);
    if (bytes.text().isEmpty()) {
      throw new MalformedJsonException(name + " is not UTF-8, which trees require");
    }
    return bytes;
  }

  Bytes bytes(String name, int least, int most) {
    Optional<Bytes> plain = utf8(name);
    Optional<String> base64 = said(name + BASE64_SUFFIX);
    if (plain.isPresent() && base64.isPresent()) {
      throw new MalformedJsonException("both " + name + " and " + name + BASE64_SUFFIX);
    }
    Bytes bytes =
        plain.or(() -> base64.map(text -> decoded(name, text))).orElseThrow(() -> missing(name));
    if (bytes.length() < least) {
      throw new MalformedJsonException(name + " is empty");
    }
    if (bytes.length() > most) {
      throw new MalformedJsonException(name + " is longer than " + most + " bytes");
    }
    return bytes;
  }

  private static Bytes decoded(String name, String base64) {
    try {
      return Bytes.wrap(Base64.getDecoder().decode(base64));
    } catch (IllegalArgumentException e) {
      throw new MalformedJsonException(name + BASE64_SUFFIX + " is not base64");
    }
  }

  /** A whole number, however it is written: some programs say 3.0, or "3" in quotes. */
  Optional<Long> whole(String name, long least, long most) {
    return said(name)
        .map(text ->
            exactly(text)
                .filter(value -> value >= least && value <= most)
                .orElseThrow(() ->
                    new MalformedJsonException(
                        "%s %s is not an integer within %d..%d"
                            .formatted(name, PrintableBytes.escaped(text), least, most))));
  }

  private static Optional<Long> exactly(String number) {
    try {
      return number.length() > DIGITS_MAX
          ? Optional.empty()
          : Optional.of(new BigDecimal(number).longValueExact());
    } catch (ArithmeticException | NumberFormatException e) {
      return Optional.empty();
    }
  }
}
