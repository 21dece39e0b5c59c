package io.raftwood.redis.rdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.DecimalText;
import io.raftwood.kv.redis.StreamId;
import io.raftwood.kv.redis.StreamPart;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Writes a stream as Redis 7.0 does. Only the consumers of one group are kept in memory. */
final class StreamWriter implements ValueWriter {
  /** Redis' default sizes of a node, which is the unit of approximate trimming there. */
  private static final int NODE_ENTRIES = 100;

  private static final int NODE_BYTES = 4096;

  private final RdbVersion version;
  private final Optional<Path> spoolDirectory;
  private final Spool nodes;
  private final Spool groups;
  private final List<StreamPart.Entry> node = new ArrayList<>();
  private long nodeBytes;
  private long nodeCount;
  private long groupCount;
  private long length;
  private boolean disputed;
  private StreamId firstId = StreamId.MIN;
  private StreamPart.Counters counters = StreamPart.Counters.NONE;
  private Optional<GroupWriter> group = Optional.empty();

  StreamWriter(RdbVersion version, Optional<Path> spoolDirectory) {
    this.version = version;
    this.spoolDirectory = spoolDirectory;
    this.nodes = new Spool(spoolDirectory);
    this.groups = new Spool(spoolDirectory);
  }

  @Override
  public void add(RdbElement element) {
    StreamPart part = StreamPart.decode(element.name(), element.value());
    if (part instanceof StreamPart.Counters all) {
      counters = all;
    } else if (part instanceof StreamPart.Entry entry) {
      add(entry, element.value().length());
    } else if (part instanceof StreamPart.Group state) {
      begin(state);
    } else if (part instanceof StreamPart.Consumer consumer) {
      group.orElseThrow().consumers.put(consumer.name(), new Owner(consumer.seenMillis()));
    } else {
      group.orElseThrow().add((StreamPart.Pending) part);
    }
  }

  private void add(StreamPart.Entry entry, int bytes) {
    if (node.size() == NODE_ENTRIES || nodeBytes + bytes > NODE_BYTES) {
      endNode();
    }
    if (length++ == 0) {
      firstId = entry.id();
    }
    node.add(entry);
    nodeBytes += bytes;
  }

  private void endNode() {
    if (node.isEmpty()) {
      return;
    }
    StreamId base = node.get(0).id();
    List<Bytes> names = everySecond(node.get(0), 0);
    List<Bytes> packed = new ArrayList<>(numbers(node.size(), 0, names.size()));
    packed.addAll(names);
    packed.addAll(numbers(0));
    for (StreamPart.Entry entry : node) {
      int start = packed.size();
      long millis = entry.id().millis() - base.millis();
      long sequence = entry.id().sequence() - base.sequence();
      if (everySecond(entry, 0).equals(names)) {
        packed.addAll(numbers(RdbCodes.ENTRY_SAME_FIELDS, millis, sequence));
        packed.addAll(everySecond(entry, 1));
      } else {
        packed.addAll(numbers(0, millis, sequence, entry.fields().size() / 2));
        packed.addAll(entry.fields());
      }
      packed.addAll(numbers(packed.size() - start));
    }
    new RdbOutput(nodes).string(base.bytes()).string(PackedList.Listpack.encode(packed, version));
    disputed |= packed.stream().anyMatch(PackedList.Listpack::isDisputed);
    nodeCount++;
    node.clear();
    nodeBytes = 0;
  }

  private static List<Bytes> everySecond(StreamPart.Entry entry, int first) {
    List<Bytes> fields = entry.fields();
    return IntStream.range(0, fields.size() / 2).mapToObj(i -> fields.get(2 * i + first)).toList();
  }

  private static List<Bytes> numbers(long... numbers) {
    return LongStream.of(numbers).mapToObj(DecimalText::format).toList();
  }

  private void begin(StreamPart.Group state) {
    endGroup();
    // A client can set a higher count, which newer servers take for damage.
    long read = Math.min(state.entriesRead(), counters.entriesAdded());
    new RdbOutput(groups).string(state.name()).id(state.lastDelivered()).number(read);
    groupCount++;
    group =
        Optional.of(
            new GroupWriter(
                new Spool(spoolDirectory), new Spool(spoolDirectory), new LinkedHashMap<>()));
  }

  private void endGroup() {
    group.ifPresent(ended -> ended.moveTo(new RdbOutput(groups)));
    group = Optional.empty();
  }

  @Override
  public boolean isDisputed() {
    return disputed;
  }

  @Override
  public int encoding() {
    return RdbCodes.STREAM_COUNTERS;
  }

  @Override
  public void writeTo(RdbOutput out) {
    endNode();
    endGroup();
    nodes.moveTo(out.number(nodeCount));
    out.number(length).id(counters.lastId()).id(firstId).id(counters.maxDeletedId());
    groups.moveTo(out.number(counters.entriesAdded()).number(groupCount));
  }

  @Override
  public void close() {
    nodes.close();
    groups.close();
    group.ifPresent(GroupWriter::close);
  }

  /** A consumer, and the end of the chain of its pending entries. */
  private static final class Owner {
    private final long seenMillis;
    private long count;
    private long lastLink;

    Owner(long seenMillis) {
      this.seenMillis = seenMillis;
    }
  }

  /**
   * Writes a group's pending entries twice: by ID as they come, and then by consumer.
   *
   * @param links each has an ID, and the offset of the same consumer's previous link
   */
  private record GroupWriter(Spool pending, Spool links, Map<Bytes, Owner> consumers) {
    private static final int ID_BYTES = 16;
    private static final int LINK_BYTES = ID_BYTES + Long.BYTES;

    void add(StreamPart.Pending entry) {
      Bytes id = entry.id().bytes();
      new RdbOutput(pending).raw(id).little(entry.deliveredMillis()).number(entry.deliveries());
      Owner owner = consumers.get(entry.consumer());
      new RdbOutput(links).raw(id).little(owner.lastLink);
      owner.lastLink = links.size() - LINK_BYTES;
      owner.count++;
    }

    void moveTo(RdbOutput out) {
      pending.moveTo(out.number(links.size() / LINK_BYTES));
      out.number(consumers.size());
      consumers.forEach((name, owner) -> {
        out.string(name).little(owner.seenMillis).number(owner.count);
        long offset = owner.lastLink;
        for (long left = owner.count; left > 0; left--) {
          RdbInput link = links.input(offset, LINK_BYTES);
          out.raw(link.bytes(ID_BYTES, ID_BYTES).orElseThrow());
          offset = link.little(Long.BYTES);
        }
      });
      close();
    }

    void close() {
      pending.close();
      links.close();
    }
  }
}
