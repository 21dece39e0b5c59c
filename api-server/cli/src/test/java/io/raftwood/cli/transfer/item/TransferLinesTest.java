package io.raftwood.cli.transfer.item;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordItem;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.kv.redis.ScoreValue;
import io.raftwood.tree.model.Fanout;
import io.raftwood.tree.model.NodeId;
import io.raftwood.tree.model.TreeId;
import io.raftwood.tree.structure.DatabaseTreeItem;
import io.raftwood.tree.structure.TreeCounters;
import io.raftwood.tree.structure.TreeItem;
import org.junit.jupiter.api.Test;

class TransferLinesTest {
  @Test
  void recordsAreLines() {
    Bytes score = new ByteWriter(8).u64(-5).toBytes();
    Bytes table = Bytes.utf8("t");
    assertThat(
            ItemLines.of(
                0, new RecordItem(RecordId.key(Bytes.utf8("k\n")), 3, 7, 0, Bytes.of(0xff, 0))))
        .isEqualTo(
            "{\"kind\":\"key\",\"key\":\"k\\n\",\"version\":3,\"revision\":7,"
                + "\"valueBase64\":\"/wA=\"}");
    RecordId field = RecordId.field(table, Bytes.of(0xff));
    assertThat(ItemLines.of(0, new RecordItem(field, 1, 2, 99, Bytes.utf8("v"))))
        .isEqualTo(
            "{\"kind\":\"field\",\"table\":\"t\",\"fieldBase64\":\"/w==\",\"version\":1,"
                + "\"revision\":2,\"expires\":99,\"value\":\"v\"}");
    RecordId member = RecordId.member(table, Bytes.utf8("m"));
    assertThat(ItemLines.of(0, new RecordItem(member, 1, 2, 0, Bytes.EMPTY)))
        .isEqualTo(
            "{\"kind\":\"member\",\"table\":\"t\",\"member\":\"m\",\"version\":1,\"revision\":2}");
    RecordId scored = RecordId.scored(table, Bytes.utf8("m"));
    assertThat(ItemLines.of(0, new RecordItem(scored, 1, 2, 0, score))).endsWith(",\"score\":-5}");
  }

  @Test
  void elementsOfObjectsAreLines() {
    Bytes name = Bytes.utf8("user:1");
    Bytes element = Bytes.utf8("name");
    assertThat(
            ElementLines.of(
                0, new ElementItem(ObjectType.HASH, name, 1, 2, 99, element, Bytes.utf8("Ada"))))
        .isEqualTo(
            "{\"kind\":\"element\",\"type\":\"hash\",\"key\":\"user:1\",\"element\":\"name\","
                + "\"revision\":2,\"expires\":99,\"value\":\"Ada\"}");
    assertThat(
            ElementLines.of(
                0,
                new ElementItem(ObjectType.SORTED_SET, name, 1, 2, 0, element, ScoreValue.of(3.5))))
        .endsWith("\"revision\":2,\"score\":3.5}");
  }

  @Test
  void onlyTheFieldOfAHashHasAnExpiryOfItsOwn() {
    ElementItem item =
        new ElementItem(
            ObjectType.HASH, Bytes.utf8("h"), 0, 0, 99, Bytes.utf8("f"), Bytes.EMPTY, 77);
    String line = ElementLines.of(0, item);
    assertThat(line).contains("\"expires\":99,\"fieldExpires\":77");
    assertThat(ExportedLine.of(line).element()).isEqualTo(item);
    assertThatThrownBy(() -> ExportedLine.read(line.replace("hash", "set")))
        .hasMessageContaining("only a hash has fieldExpires");
  }

  @Test
  void structureIsSaidOnlyIfAskedFor() {
    NodeId root = new NodeId(1140, 1);
    TreeCounters counters = new TreeCounters(2, 0, 1, 1, 0);
    var tree =
        new DatabaseTreeItem(
            0, new TreeItem.Tree(root, false, TreeId.of("t"), new Fanout(4, 8), 5, counters));
    var leaf = new DatabaseTreeItem(0, new TreeItem.Leaf(root, Bytes.EMPTY, 1));
    var entry =
        new DatabaseTreeItem(0, new TreeItem.Entry(1140, Bytes.utf8("k"), 6, Bytes.utf8("v")));
    ItemLines plain = new ItemLines(false);
    assertThat(plain.of(tree))
        .contains(
            "{\"kind\":\"tree\",\"tree\":\"t\",\"root\":\"1140.1\",\"leafMax\":4,\"innerMax\":8,"
                + "\"revision\":5,\"entries\":1}");
    assertThat(plain.of(leaf)).isEmpty();
    assertThat(plain.of(entry))
        .contains(
            "{\"kind\":\"entry\",\"tree\":\"t\",\"key\":\"k\",\"version\":6,\"value\":\"v\"}");
    ItemLines whole = new ItemLines(true);
    assertThat(whole.of(tree).orElseThrow()).endsWith(",\"height\":1,\"nodes\":1,\"nextNode\":2}");
    assertThat(whole.of(leaf))
        .contains(
            "{\"kind\":\"leaf\",\"tree\":\"t\",\"node\":\"1140.1\",\"low\":\"\",\"count\":1}");
  }
}
