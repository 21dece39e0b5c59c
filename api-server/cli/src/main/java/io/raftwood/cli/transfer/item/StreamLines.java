package io.raftwood.cli.transfer.item;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.bytes.PrintableBytes;
import io.raftwood.json.JsonWriter;
import io.raftwood.json.MalformedJsonException;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.kv.redis.StreamId;
import io.raftwood.kv.redis.StreamPart;
import io.raftwood.kv.redis.StreamPart.Consumer;
import io.raftwood.kv.redis.StreamPart.Counters;
import io.raftwood.kv.redis.StreamPart.Entry;
import io.raftwood.kv.redis.StreamPart.Group;
import io.raftwood.kv.redis.StreamPart.Pending;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The export lines of streams, with one line kind for each kind of part. Pure functions. */
final class StreamLines {
  private static final String PREFIX = "stream-";

  /** The members that a line of each kind may have. */
  static final Map<String, Set<String>> MEMBERS =
      Map.of(
          "stream-counters", members("lastId", "maxDeletedId", "entriesAdded"),
          "stream-entry", members("id", "fields"),
          "stream-group", members("group", "lastDeliveredId", "entriesRead"),
          "stream-consumer", members("group", "consumer", "seen"),
          "stream-pending", members("group", "id", "consumer", "delivered", "deliveries"));

  private StreamLines() {}

  private static Set<String> members(String... own) {
    return Stream.concat(
            Stream.of(own), Stream.of("key", "revision", "expires", ItemLines.DATABASE))
        .collect(Collectors.toUnmodifiableSet());
  }

  static String of(int database, ElementItem item) {
    StreamPart part = StreamPart.decode(item.element(), item.value());
    String kind = PREFIX + part.place().kind().name().toLowerCase(Locale.ROOT);
    JsonWriter line = ItemLines.begin(kind, database).put("key", item.object());
    line.put("revision", item.modRevision());
    if (item.expiryMillis() != 0) {
      line.put("expires", item.expiryMillis());
    }
    return write(part, line).toString();
  }

  private static JsonWriter write(StreamPart part, JsonWriter line) {
    if (part instanceof Counters counters) {
      line.put("lastId", counters.lastId().toString());
      line.put("maxDeletedId", counters.maxDeletedId().toString());
      return line.put("entriesAdded", counters.entriesAdded());
    }
    if (part instanceof Entry entry) {
      return line.put("id", entry.id().toString()).put("fields", fields(entry.fields()));
    }
    line.put("group", part.place().group());
    if (part instanceof Group group) {
      line.put("lastDeliveredId", group.lastDelivered().toString());
      long read = group.entriesRead();
      return read == StreamPart.UNKNOWN ? line : line.put("entriesRead", read);
    }
    if (part instanceof Consumer consumer) {
      return line.put("consumer", consumer.name()).put("seen", consumer.seenMillis());
    }
    Pending pending = (Pending) part;
    line.put("id", pending.id().toString()).put("consumer", pending.consumer());
    return line.put("delivered", pending.deliveredMillis()).put("deliveries", pending.deliveries());
  }

  /** An array, since names may repeat and need not be UTF-8. */
  private static List<JsonWriter> fields(List<Bytes> fields) {
    List<JsonWriter> objects = new ArrayList<>();
    for (int i = 0; i < fields.size(); i += 2) {
      objects.add(new JsonWriter().put("name", fields.get(i)).put("value", fields.get(i + 1)));
    }
    return objects;
  }

  /**
   * The part in a line whose {@code kind} is one of {@link #MEMBERS}.
   *
   * @throws MalformedJsonException if it is malformed
   */
  static StreamPart read(String kind, ExportedLine line) {
    try {
      return switch (StreamPart.Kind.valueOf(
          kind.substring(PREFIX.length()).toUpperCase(Locale.ROOT))) {
        case COUNTERS ->
            new Counters(
                id(line, "lastId"), id(line, "maxDeletedId"), count(line, "entriesAdded", 0));
        case ENTRY -> new Entry(id(line, "id"), fields(line));
        case GROUP ->
            new Group(
                name(line, "group"),
                id(line, "lastDeliveredId"),
                count(line, "entriesRead", StreamPart.UNKNOWN));
        case CONSUMER ->
            new Consumer(name(line, "group"), name(line, "consumer"), count(line, "seen", 0));
        case PENDING ->
            new Pending(
                name(line, "group"),
                id(line, "id"),
                name(line, "consumer"),
                count(line, "delivered", 0),
                count(line, "deliveries", 1));
      };
    } catch (MalformedBytesException e) {
      throw new MalformedJsonException("it is " + e.getMessage());
    }
  }

  private static List<Bytes> fields(ExportedLine line) {
    List<Bytes> fields = new ArrayList<>();
    for (ExportedLine field : line.objects("fields", Set.of("name", "value"))) {
      fields.add(field.bytes("name", 0, StreamPart.ENTRY_BYTES_MAX));
      fields.add(field.bytes("value", 0, StreamPart.ENTRY_BYTES_MAX));
    }
    return fields;
  }

  private static StreamId id(ExportedLine line, String member) {
    Bytes text = line.bytes(member, 1, StreamPart.NAME_BYTES_MAX);
    return StreamId.parse(text, 0)
        .orElseThrow(() ->
            new MalformedJsonException(
                member + " " + PrintableBytes.escaped(text) + " is not the ID of an entry"));
  }

  private static Bytes name(ExportedLine line, String member) {
    return line.bytes(member, 0, StreamPart.NAME_BYTES_MAX);
  }

  private static long count(ExportedLine line, String member, long otherwise) {
    return line.whole(member, 0, Long.MAX_VALUE).orElse(otherwise);
  }
}
