package io.raftwood.server.http.hustdb;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.kv.Folders;
import io.raftwood.kv.KvResult.Ranged;
import io.raftwood.kv.RangeWalk.Named;
import io.raftwood.kv.RecordKind;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * Answers of {@code range}, written straight to bytes. Records have the form of {@link ListingJson}
 * and, if they expire, the seconds that they have left.
 */
final class RangeJson {
  private static final byte[] START = ascii("{\"records\":[");
  private static final byte[] FIRST = ascii("{\"key\":\"");
  private static final byte[] FURTHER = ascii(",{\"key\":\"");
  private static final byte[] VALUE = ascii("\",\"val\":\"");
  private static final byte[] VERSION = ascii("\",\"ver\":");
  private static final byte[] FOLDER = ascii("\",\"folder\":true}");
  private static final byte[] TTL = ascii(",\"ttl\":");
  private static final byte[] CURSOR = ascii("],\"cursor\":");

  /** What a record has beside its name and value, at most. */
  private static final int ELEMENT_BYTES = 72;

  private static final long MILLIS = 1000;
  private static final Base64.Encoder BASE64 = Base64.getEncoder();

  private RangeJson() {}

  /** A page; {@code cursor} is JSON. */
  static Bytes page(List<Named> records, Optional<Folders> folders, String cursor) {
    int bytes = START.length + CURSOR.length + cursor.length() + 1;
    for (Named named : records) {
      bytes += ELEMENT_BYTES + named.record().bytes() / 3 * 4;
    }
    ByteWriter json = new ByteWriter(bytes).raw(START);
    byte[] start = FIRST;
    for (Named named : records) {
      Bytes name = named.record().name();
      if (folders.isPresent() && folders.get().of(name).isPresent()) {
        base64(json.raw(start), name);
        json.raw(FOLDER);
      } else {
        element(json.raw(start), named.record(), named.kind());
      }
      start = FURTHER;
    }
    return json.raw(CURSOR).raw(ascii(cursor)).u8('}').toBytes();
  }

  /** A number of records; {@code cursor} is JSON. */
  static Bytes count(long count, String cursor) {
    return Bytes.utf8("{\"count\":" + count + ",\"cursor\":" + cursor + "}");
  }

  private static void element(ByteWriter json, Ranged record, RecordKind kind) {
    base64(json, record.name());
    if (record.value().isPresent()) {
      json.raw(VALUE);
      value(json, record.value().get(), kind);
    }
    json.raw(VERSION).raw(ascii(Long.toString(record.version())));
    if (record.millisLeft() > 0) {
      long seconds = (record.millisLeft() + MILLIS - 1) / MILLIS;
      json.raw(TTL).raw(ascii(Long.toString(seconds)));
    }
    json.u8('}');
  }

  private static void value(ByteWriter json, Bytes value, RecordKind kind) {
    if (kind == RecordKind.SORTED_SET_MEMBER) {
      json.raw(value);
    } else {
      base64(json, value);
    }
  }

  private static void base64(ByteWriter json, Bytes bytes) {
    json.raw(BASE64.encode(bytes.unsafeArray()));
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }
}
