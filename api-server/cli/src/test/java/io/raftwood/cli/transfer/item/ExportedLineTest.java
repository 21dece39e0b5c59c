package io.raftwood.cli.transfer.item;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.json.MalformedJsonException;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordItem;
import io.raftwood.kv.redis.BloomHeader;
import io.raftwood.kv.redis.DatabaseItem;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.kv.redis.ListIndex;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.kv.redis.ScoreValue;
import io.raftwood.kv.redis.StreamId;
import io.raftwood.kv.redis.StreamPart;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ExportedLineTest {
  @Test
  void whatIsExportedIsReadBack() {
    Random random = new Random(29);
    for (int i = 0; i < 3000; i++) {
      RecordItem item = item(random, i % 4);
      assertThat(ExportedLine.of(ItemLines.of(0, item)).record())
          .isEqualTo(
              new RecordItem(item.id(), item.version(), 0, item.expiryMillis(), item.value()));
    }
  }

  @Test
  void keysElementsAndRecordsKeepTheirDatabase() {
    Bytes inTable =
        new RecordItem(RecordId.member(Bytes.utf8("t"), Bytes.utf8("m")), 1, 2, 0, Bytes.EMPTY)
            .encode();
    Bytes key = new RecordItem(RecordId.key(Bytes.utf8("k")), 1, 2, 0, Bytes.utf8("v")).encode();
    Bytes member =
        new ElementItem(ObjectType.SET, Bytes.utf8("s"), 1, 2, 0, Bytes.utf8("m"), Bytes.EMPTY)
            .encode();
    assertThat(ItemLines.ofRecords(new DatabaseItem(15, key).encode()))
        .isEqualTo(
            "{\"kind\":\"key\",\"db\":15,\"key\":\"k\",\"version\":1,\"revision\":2,\"value\":\"v\"}");
    for (int database : new int[] {0, 1, 15}) {
      for (Bytes item : List.of(key, member, inTable)) {
        String line = ItemLines.ofRecords(new DatabaseItem(database, item).encode());
        assertThat(ExportedLine.of(line).database()).isEqualTo(database);
      }
    }
    for (String members :
        List.of(
            "'kind':'key','key':'k','value':'v','db':16",
            "'kind':'key','key':'k','value':'v','db':-1",
            "'kind':'member','table':'t','member':'m','db':16",
            "'kind':'library','code':'c','db':1")) {
      assertThatThrownBy(() -> ExportedLine.read("{" + members.replace('\'', '"') + "}"))
          .isInstanceOf(MalformedJsonException.class)
          .hasMessageContaining("db");
    }
  }

  private static RecordItem item(Random random, int kind) {
    Bytes table = Bytes.utf8("t:" + random.nextInt(100));
    Bytes name = bytes(random);
    long version = 1 + (random.nextLong() & Long.MAX_VALUE) % KvLimits.VERSION_MAX;
    long expires = random.nextBoolean() ? 0 : random.nextLong() & Long.MAX_VALUE;
    Bytes score = new ByteWriter(8).u64(random.nextLong()).toBytes();
    switch (kind) {
      case 0:
        Bytes value = random.nextInt(9) == 0 ? Bytes.EMPTY : bytes(random);
        return new RecordItem(RecordId.key(name), version, i64(random), expires, value);
      case 1:
        RecordId field = RecordId.field(table, name);
        return new RecordItem(field, version, i64(random), expires, bytes(random));
      case 2:
        return new RecordItem(RecordId.member(table, name), version, 0, expires, Bytes.EMPTY);
      default:
        return new RecordItem(RecordId.scored(table, name), version, 0, expires, score);
    }
  }

  @Test
  void elementsAreReadBackToo() {
    Random random = new Random(35);
    for (int i = 0; i < 3000; i++) {
      ObjectType type = ObjectType.values()[i % ObjectType.values().length];
      if (type == ObjectType.STREAM) {
        continue;
      }
      double score = i % 10 == 0 ? Double.NEGATIVE_INFINITY : random.nextGaussian() * 1e9;
      Bytes value =
          switch (type) {
            case HASH, LIST, STREAM -> bytes(random);
            case SET -> Bytes.EMPTY;
            case SORTED_SET -> ScoreValue.of(score);
            case JSON -> Bytes.utf8("{\"é\\n\":" + i + "}");
            case BLOOM ->
                new BloomHeader(0.01, 100, 2, i, 1, i)
                    .encode()
                    .concat(Bytes.wrap(new byte[BloomHeader.BLOCK_BYTES]));
          };
      Bytes element =
          switch (type) {
            case LIST -> ListIndex.of(i);
            case JSON -> Bytes.EMPTY;
            case BLOOM -> BloomHeader.blockName(i);
            default -> bytes(random);
          };
      ElementItem item = new ElementItem(type, bytes(random), 0, 0, i % 2 * i, element, value);
      assertThat(ExportedLine.of(ElementLines.of(0, item)).element()).isEqualTo(item);
    }
  }

  @Test
  void partsOfStreamsAreReadBackToo() {
    Bytes binary = Bytes.of(0xff, 0);
    StreamId id = new StreamId(-1, 7);
    for (StreamPart part :
        List.of(
            new StreamPart.Counters(StreamId.MAX, id, Long.MAX_VALUE),
            new StreamPart.Entry(id, List.of(binary, Bytes.EMPTY, binary, Bytes.utf8("\"]"))),
            new StreamPart.Group(Bytes.EMPTY, StreamId.MIN, StreamPart.UNKNOWN),
            new StreamPart.Group(binary, id, 3),
            new StreamPart.Consumer(binary, binary, 5),
            new StreamPart.Pending(binary, id, Bytes.EMPTY, 5, 0))) {
      ElementItem item =
          new ElementItem(ObjectType.STREAM, binary, 0, 0, 9, part.place().encode(), part.value());
      assertThat(ExportedLine.of(ElementLines.of(0, item)).element()).isEqualTo(item);
    }
  }

  @Test
  void anEntryOfAStreamNeedsAnIdAndFields() {
    String line = "{'kind':'stream-entry','key':'s','id':'%s','fields':%s}";
    String one = "[ {'name':'f','value':'v'} ]";
    assertThat(ExportedLine.of(line.formatted("1", one).replace('\'', '"')).element().value())
        .isEqualTo(Bytes.fromHex("0201660176"));
    for (String wrong :
        List.of(
            line.formatted("0-0", one),
            line.formatted("*", one),
            line.formatted("1", "[]"),
            line.formatted("1", "'['"),
            line.formatted("1", "['f','v']"),
            line.formatted("1", "[{'name':'f'}]"),
            line.formatted("1", "[{'name':'f','value':'v','ttl':1}]"))) {
      assertThatThrownBy(() -> ExportedLine.read(wrong.replace('\'', '"')))
          .isInstanceOf(MalformedJsonException.class);
    }
  }

  private static long i64(Random random) {
    return random.nextLong() & Long.MAX_VALUE;
  }

  /** Text or not. */
  private static Bytes bytes(Random random) {
    byte[] bytes = new byte[1 + random.nextInt(8)];
    random.nextBytes(bytes);
    return random.nextBoolean() ? Bytes.wrap(bytes) : Bytes.utf8(Bytes.wrap(bytes).toUtf8());
  }

  @Test
  void whatIsNotExactIsRefusedWithTheReason() {
    String key = "{'kind':'key','key':'k','value':'v'";
    String scored = "{'kind':'scored','table':'t','member':'m','score':";
    String[][] refusals = {
      {"{'key':'k'}", "it has no kind"},
      {"{'kind':'keys'}", "kind 'keys' is unknown"},
      {"{'kind':'key','value':'v'}", "there is no key"},
      {"{'kind':'key','key':null,'value':'v'}", "there is no key"},
      {"{'kind':'key','key':'','value':'v'}", "key is empty"},
      {"{'kind':'field','table':'t','field':'f','value':''}", "value is empty"},
      {"{'kind':'key','key':['k'],'value':'v'}", "key is not a string, number or boolean"},
      {"{'kind':'key','key':'k','keyBase64':'aw==','value':'v'}", "both key and keyBase64"},
      {"{'kind':'key','keyBase64':'?','value':'v'}", "keyBase64 is not base64"},
      {key + ",'ttl':60}", "a line of kind key has no member 'ttl'"},
      {key + ",'value':'w'}", "a member is given more than once"},
      {key + ",'version':0}", "version 0 is not an integer within 1..4294967295"},
      {key + ",'version':1.5}", "version 1.5 is not an integer within 1..4294967295"},
      {
        key + ",'expires':1e-999999999}",
        "expires 1e-999999999 is not an integer within 0..9223372036854775807"
      },
      {scored + "1.9}", "score 1.9 is not an integer within"},
      {"{'kind':'element','type':'tree','key':'l','element':'e'}", "type tree is unknown"},
      {"{'kind':'element','type':'list','key':'l','value':'v'}", "there is no index"},
      {"{'kind':'element','type':'list','key':'l','index':-1}", "index -1 is not an integer"},
      {"{'kind':'element','type':'hash','key':'h','element':'f'}", "there is no value"},
      {
        "{'kind':'element','type':'zset','key':'z','element':'m','score':'nan'}",
        "score nan is not a number"
      },
      {scored + "9223372036854775808}", "score 9223372036854775808 is not an integer within"},
      {scored + "1e999999999}", "score 1e999999999 is not an integer within"},
      {scored + "null}", "there is no score"},
      {"{'kind':'member','table':'a b','member':'m'}", "invalid table name 'a b'"},
      {"{'kind':'entry','tree':'t','keyBase64':'/w==','value':''}", "key is not UTF-8"}
    };
    for (String[] one : refusals) {
      assertThatThrownBy(() -> ExportedLine.read(one[0].replace('\'', '"')))
          .as(one[0])
          .isInstanceOf(MalformedJsonException.class)
          .hasMessageStartingWith(one[1]);
    }
  }

  @Test
  void valuesMayBeNumbersAsTheyAreWritten() {
    String line = "{\"kind\":\"key\",\"key\":7,\"value\":1.50,\"version\":\"3\",\"expires\":1e2}";
    assertThat(ExportedLine.of(line).record())
        .isEqualTo(new RecordItem(RecordId.key(Bytes.utf8("7")), 3, 0, 100, Bytes.utf8("1.50")));
  }
}
