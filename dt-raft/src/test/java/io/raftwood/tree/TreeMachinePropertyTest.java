package io.raftwood.tree;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.ExtremeValues;
import io.raftwood.fixtures.MeteredGroup;
import io.raftwood.fixtures.MeteredGroup.Request;
import io.raftwood.raft.Family;
import io.raftwood.tree.model.Fanout;
import io.raftwood.tree.model.NodeId;
import io.raftwood.tree.model.TreeCommand;
import io.raftwood.tree.model.TreeId;
import io.raftwood.tree.model.TreeLimits;
import io.raftwood.tree.model.TreeQuery;
import io.raftwood.tree.structure.TreeCatalog;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Whatever the codecs take, the machine carries out: without an exception, within its bound. */
@Tag("compute")
class TreeMachinePropertyTest {
  /** The way down, and a split or merge on each level of it. */
  private static final int ROWS_PER_RECORD = 60;

  /** Entries of one tree: a request that walks over all of them breaks its bound. */
  private static final int BALLAST = 300;

  private static final Fanout SMALLEST = new Fanout(TreeLimits.FANOUT_MIN, TreeLimits.FANOUT_MIN);
  private static final Fanout WIDEST = new Fanout(TreeLimits.FANOUT_MIN, TreeLimits.FANOUT_MAX);

  private final MeteredGroup group = new MeteredGroup(List.of(new TreeMachine()), ROWS_PER_RECORD);
  private ExtremeValues values;

  @ParameterizedTest
  @MethodSource(ExtremeValues.SEEDS)
  void extremeRequestsStayWithinTheirBounds(long seed) {
    draw(
        new ExtremeValues(
            seed,
            TreeLimits.TREE_ID_BYTES_MAX,
            TreeLimits.KEY_BYTES_MAX,
            TreeLimits.PROPERTY_VALUE_BYTES_MAX,
            TreeLimits.VALUE_BYTES_MAX));
    group.atEachLevel(
        2,
        () -> {
          fill(TreeId.of("a"));
          for (int i = 0; i < 50; i++) {
            round();
          }
        });
  }

  private void draw(ExtremeValues drawn) {
    values = drawn;
    values.use(Fanout.class, () -> values.oneOf(List.of(SMALLEST, WIDEST)));
    values.use(TreeId.class, () -> values.oneIn(2) ? TreeId.of("a") : new TreeId(values.bytes()));
    values.use(NodeId.class, this::node);
  }

  private NodeId node() {
    long tree = TreeCatalog.find(group.view(), TreeId.of("a")).orElse(values.number());
    return new NodeId(values.oneIn(5) ? values.number() : tree, values.number());
  }

  private void fill(TreeId tree) {
    for (int i = 0; i < BALLAST; i++) {
      Bytes key = Bytes.utf8("ballast-" + i);
      run(request(new TreeCommand.Insert(tree, key, key, Optional.of(SMALLEST))));
    }
  }

  private void round() {
    for (int i = 0; i < 3; i++) {
      run(command());
      run(request(values.accepted(TreeQuery.class, TreeQueryCodec::encode)));
    }
    group.runTransaction(values, () -> values.oneIn(4) ? look() : command(), this::look);
  }

  private void run(Request request) {
    group.run(request).ifPresent(TreeResultCodec::decode);
  }

  /** Most drops are drawn again, or no tree would grow. */
  private Request command() {
    TreeCommand command = values.accepted(TreeCommand.class, TreeCommandCodec::encode);
    return command instanceof TreeCommand.Drop && !values.oneIn(10) ? command() : request(command);
  }

  private Request look() {
    return request(values.accepted(TreeQuery.Get.class, TreeQueryCodec::encode));
  }

  private static Request request(TreeCommand command) {
    long records = 1;
    if (command instanceof TreeCommand.Load load) {
      records += load.entries().size();
    } else if (command instanceof TreeCommand.Purge purge) {
      records += purge.limit();
    } else if (command instanceof TreeCommand.DelRange range) {
      records += range.limit();
    }
    return Request.command(command, Family.TREE.id(), TreeCommandCodec.encode(command), records);
  }

  private static Request request(TreeQuery query) {
    long records = 1;
    if (query instanceof TreeQuery.Range page) {
      records += page.limit();
    } else if (query instanceof TreeQuery.Count count) {
      records += count.limit();
    } else if (query instanceof TreeQuery.ListTrees page) {
      records += page.limit();
    }
    return Request.query(query, Family.TREE.id(), TreeQueryCodec.encode(query), records);
  }
}
