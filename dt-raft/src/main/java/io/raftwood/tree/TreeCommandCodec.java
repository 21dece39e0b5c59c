package io.raftwood.tree;

import static io.raftwood.tree.TreeFields.BOUNDS;
import static io.raftwood.tree.TreeFields.ENTRY;
import static io.raftwood.tree.TreeFields.FORMAT;
import static io.raftwood.tree.TreeFields.KEY;
import static io.raftwood.tree.TreeFields.NODE;
import static io.raftwood.tree.TreeFields.PROPERTY_NAME;
import static io.raftwood.tree.TreeFields.PROPERTY_VALUE;
import static io.raftwood.tree.TreeFields.TREE;
import static io.raftwood.tree.TreeFields.VALUE;
import static io.raftwood.tree.model.TreeLimits.LOAD_ENTRIES_MAX;
import static io.raftwood.tree.model.TreeLimits.PURGE_ROWS_MAX;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Fields;
import io.raftwood.bytes.Layout;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.bytes.Variants;
import io.raftwood.level.Feature;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.CorruptEntryException;
import io.raftwood.raft.Family;
import io.raftwood.tree.model.Fanout;
import io.raftwood.tree.model.NodeId;
import io.raftwood.tree.model.TreeCommand;
import io.raftwood.tree.model.TreeCommand.CasMetaProp;
import io.raftwood.tree.model.TreeCommand.Create;
import io.raftwood.tree.model.TreeCommand.DelRange;
import io.raftwood.tree.model.TreeCommand.Delete;
import io.raftwood.tree.model.TreeCommand.Drop;
import io.raftwood.tree.model.TreeCommand.Insert;
import io.raftwood.tree.model.TreeCommand.Load;
import io.raftwood.tree.model.TreeCommand.Purge;
import io.raftwood.tree.model.TreeCommand.Put;
import io.raftwood.tree.model.TreeCommand.SetCas;
import io.raftwood.tree.model.TreeEntry;
import io.raftwood.tree.model.TreeId;
import io.raftwood.tree.model.TreeLimits;
import java.util.List;
import java.util.Optional;

/**
 * The codec for commands of family {@link Family#TREE}, specified in {@code
 * docs/internals/formats}.
 */
public final class TreeCommandCodec {
  private static final int DROP = 2;
  private static final int DELETE = 4;
  private static final int PURGE = 8;
  private static final int PUT = 9;
  private static final int DEL_RANGE = 10;

  private static final Layout<Fanout> FANOUT =
      f -> {
        Fanout fanout = new Fanout(f.u16(Fanout::leafMax), f.u16(Fanout::innerMax));
        f.require(fanout.isValid(), "maximum of a node");
        return fanout;
      };

  private static final Layout<TreeCommand> LAYOUT =
      Variants.of(TreeCommand.class)
          .add(
              1,
              Create.class,
              f -> new Create(f.field(Create::tree, TREE), f.field(Create::fanout, FANOUT)))
          .add(DROP, Drop.class, f -> new Drop(f.field(Drop::tree, TREE)))
          .add(3, Insert.class, TreeCommandCodec::insert)
          .add(
              DELETE,
              Delete.class,
              f ->
                  new Delete(
                      f.field(Delete::tree, TREE),
                      f.field(Delete::key, KEY),
                      f.optional(Delete::expected, VALUE)))
          .add(5, SetCas.class, TreeCommandCodec::setCas)
          .add(6, CasMetaProp.class, TreeCommandCodec::casMetaProp)
          .add(7, Load.class, TreeCommandCodec::load)
          .add(PURGE, Purge.class, f -> new Purge(f.count(Purge::limit, 1, PURGE_ROWS_MAX)))
          .add(PUT, Put.class, TreeCommandCodec::put)
          .add(DEL_RANGE, DelRange.class, TreeCommandCodec::delRange)
          .exhaustive()
          .inFormat(FORMAT);

  private TreeCommandCodec() {}

  /** Throws {@link IllegalArgumentException} when the command breaks {@link TreeLimits}. */
  public static Bytes encode(TreeCommand command) {
    return LAYOUT.encode(command);
  }

  /** Throws {@link CorruptEntryException}, and nothing else, when the bytes are not a command. */
  public static TreeCommand decode(Bytes bytes) {
    try {
      return LAYOUT.decode(bytes);
    } catch (MalformedBytesException e) {
      throw new CorruptEntryException("tree command: " + e.getMessage(), e);
    }
  }

  /** Whether {@code bytes} are a command that only removes, as far as its tag says. */
  public static boolean removes(Bytes bytes) {
    int tag = TreeFields.tagOf(bytes);
    return tag == DROP || tag == DELETE || tag == PURGE || tag == DEL_RANGE;
  }

  /** The feature level that the command in {@code bytes} needs. */
  static int level(Bytes bytes) {
    return TreeFields.tagOf(bytes) >= PUT ? Feature.TREE_RANGES.level() : FeatureLevel.FIRST;
  }

  private static Put put(Fields<Put> f) {
    TreeId tree = f.field(Put::tree, TREE);
    Optional<Fanout> creation = f.optional(Put::creation, FANOUT);
    return new Put(tree, f.field(Put::key, KEY), f.field(Put::value, VALUE), creation);
  }

  private static DelRange delRange(Fields<DelRange> f) {
    return new DelRange(
        f.field(DelRange::tree, TREE),
        f.field(DelRange::bounds, BOUNDS),
        f.count(DelRange::limit, 1, TreeLimits.DELETE_ENTRIES_MAX),
        f.flag(DelRange::whole));
  }

  private static Insert insert(Fields<Insert> f) {
    TreeId tree = f.field(Insert::tree, TREE);
    Optional<Fanout> creation = f.optional(Insert::creation, FANOUT);
    return new Insert(tree, f.field(Insert::key, KEY), f.field(Insert::value, VALUE), creation);
  }

  private static SetCas setCas(Fields<SetCas> f) {
    TreeId tree = f.field(SetCas::tree, TREE);
    Optional<Fanout> creation = f.optional(SetCas::creation, FANOUT);
    Bytes key = f.field(SetCas::key, KEY);
    Optional<Bytes> expected = f.optional(SetCas::expected, VALUE);
    return new SetCas(tree, key, expected, f.field(SetCas::value, VALUE), creation);
  }

  private static CasMetaProp casMetaProp(Fields<CasMetaProp> f) {
    NodeId node = f.field(CasMetaProp::node, NODE);
    Bytes name = f.field(CasMetaProp::name, PROPERTY_NAME);
    f.require(!TreeLimits.isSystemProperty(name), "property name");
    Optional<Bytes> expected = f.optional(CasMetaProp::expected, PROPERTY_VALUE);
    return new CasMetaProp(node, name, expected, f.field(CasMetaProp::value, PROPERTY_VALUE));
  }

  private static Load load(Fields<Load> f) {
    TreeId tree = f.field(Load::tree, TREE);
    Optional<Fanout> creation = f.optional(Load::creation, FANOUT);
    List<TreeEntry> entries = f.list(Load::entries, ENTRY, LOAD_ENTRIES_MAX);
    long bytes = entries.stream().mapToLong(TreeEntry::bytes).sum();
    f.require(!entries.isEmpty() && bytes <= TreeLimits.LOAD_BYTES_MAX, "size of a load");
    return new Load(tree, entries, creation);
  }
}
