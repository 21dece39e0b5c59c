package io.raftwood.server.http.watch;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.change.Change;
import io.raftwood.change.ChangeKind;
import io.raftwood.change.EventName;
import io.raftwood.change.KeyEvent;
import io.raftwood.kv.redis.ObjectType;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Set;

/**
 * A change as JSON, written straight to bytes. Fields have the names and encodings of {@code
 * range}.
 */
final class ChangeJson {
  private static final byte[] PUT = ascii("{\"op\":\"put\",\"kind\":\"");
  private static final byte[] DEL = ascii("{\"op\":\"del\",\"kind\":\"");
  private static final byte[] TABLE = ascii("\",\"tb\":\"");
  private static final byte[] KEY = ascii("\",\"key\":\"");
  private static final byte[] VALUE = ascii("\",\"val\":\"");
  private static final byte[] WHY = ascii("\",\"why\":\"");
  private static final byte[] VERSION = ascii(",\"ver\":");
  private static final byte[] TTL = ascii(",\"ttl\":");
  private static final byte[] MORE = ascii(",\"more\":true");
  private static final byte[] TYPE = ascii("\",\"type\":\"");
  private static final byte[] EVENT = ascii("\",\"event\":\"");
  private static final byte[] DATABASE = ascii("\",\"db\":");

  /** The events after which the key is not there. */
  private static final Set<EventName> REMOVALS =
      Set.of(
          EventName.DEL,
          EventName.EXPIRED,
          EventName.EVICTED,
          EventName.FLUSHED,
          EventName.RENAME_FROM,
          EventName.MOVE_FROM);

  /** Field names, numbers and keywords of the longest line, rounded up. */
  private static final int FIXED_BYTES = 192;

  /** The longest escape of a byte in a table's name. */
  private static final int ESCAPE_BYTES = 6;

  private static final long MILLIS = 1000;
  private static final Base64.Encoder BASE64 = Base64.getEncoder();

  private ChangeJson() {}

  /** Writes {@code change} without the closing brace. */
  static void write(ByteWriter out, Change change, boolean withValue) {
    if (change.kind() == ChangeKind.OBJECT) {
      writeEvent(out, KeyEvent.of(change));
    } else {
      writeRecord(out, change, withValue);
    }
    if (change.more()) {
      out.raw(MORE);
    }
  }

  private static void writeEvent(ByteWriter out, KeyEvent event) {
    boolean removes = REMOVALS.contains(event.name());
    out.raw(removes ? DEL : PUT).raw(ascii(name(ChangeKind.OBJECT)));
    out.raw(KEY).raw(base64(event.key()));
    out.raw(TYPE).raw(ascii(ObjectType.of(event.type()).map(ObjectType::token).orElse("string")));
    out.raw(EVENT).raw(ascii(event.name().text()));
    if (removes) {
      boolean byServer = event.name() == EventName.EXPIRED || event.name() == EventName.EVICTED;
      out.raw(WHY).raw(ascii(byServer ? event.name().text() : "deleted"));
    }
    out.raw(DATABASE).raw(ascii(Integer.toString(event.database())));
  }

  private static void writeRecord(ByteWriter out, Change change, boolean withValue) {
    boolean put = change.type().isPut();
    out.raw(put ? PUT : DEL).raw(ascii(name(change.kind())));
    if (!change.table().isEmpty()) {
      out.raw(TABLE);
      text(out, change.table());
    }
    if (!change.whole()) {
      out.raw(KEY).raw(base64(change.name()));
    }
    if (put && withValue && change.value().isPresent()) {
      out.raw(VALUE);
      value(out, change);
    }
    if (!put || change.whole()) {
      out.raw(WHY).raw(ascii(why(change)));
    }
    numbers(out.u8('"'), change);
  }

  /** An upper bound on the size of the line for {@code change}. */
  static int bytesMax(Change change) {
    int encoded = change.name().length() + change.value().map(Bytes::length).orElse(0);
    return FIXED_BYTES + encoded / 3 * 4 + ESCAPE_BYTES * change.table().length();
  }

  /**
   * {@code out} or a copy with space for {@code bytes}: a large line must not double the buffer.
   */
  static ByteWriter withCapacity(ByteWriter out, int bytes) {
    return bytes <= Change.VALUE_BYTES_MAX
        ? out
        : new ByteWriter(out.length() + bytes).raw(out.toBytes());
  }

  private static void numbers(ByteWriter out, Change change) {
    if (change.version() > 0 && change.kind() != ChangeKind.TREE) {
      out.raw(VERSION).raw(ascii(Long.toString(change.version())));
    }
    if (change.type().isPut() && change.expiryMillis() > 0) {
      long left = Math.max(0, change.expiryMillis() - change.timeMillis());
      out.raw(TTL).raw(ascii(Long.toString((left + MILLIS - 1) / MILLIS)));
    }
  }

  /** What clients call {@code kind}. */
  static String name(ChangeKind kind) {
    switch (kind) {
      case KEY:
        return "key";
      case HASH_FIELD:
        return "hash";
      case SET_MEMBER:
        return "set";
      case SORTED_SET_MEMBER:
        return "zset";
      case TREE:
        return "tree";
      case OBJECT:
        return "object";
      default:
        return "cache";
    }
  }

  private static String why(Change change) {
    switch (change.type()) {
      case PUT:
        return "restored";
      case EXPIRED:
        return "expired";
      case EVICTED:
        return "evicted";
      default:
        return change.whole() ? "dropped" : "deleted";
    }
  }

  /** Encodes the value as other responses do: base64, except for a score. */
  private static void value(ByteWriter out, Change change) {
    Bytes value = change.value().orElseThrow();
    if (change.kind() == ChangeKind.SORTED_SET_MEMBER) {
      out.raw(value);
    } else {
      out.raw(base64(value));
    }
  }

  /** Escapes {@code name} for JSON: a tree's name can be any text. */
  private static void text(ByteWriter out, Bytes name) {
    for (int at = 0; at < name.length(); at++) {
      int next = name.at(at);
      if (next < ' ') {
        out.raw(ascii("\\u%04x".formatted(next)));
        continue;
      }
      if (next == '"' || next == '\\') {
        out.u8('\\');
      }
      out.u8(next);
    }
  }

  private static byte[] base64(Bytes bytes) {
    return BASE64.encode(bytes.unsafeArray());
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }
}
