package io.raftwood.server.http.hustdb;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.DecimalText;
import io.raftwood.kv.KvResult.Listed;
import io.raftwood.kv.RecordKind;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A page of a listing as the original writes it: a JSON array without blanks, of objects with
 * {@code key} (base64), {@code val} (base64; the plain score in decimal of a sorted set's member),
 * {@code ver}, {@code tb} and {@code ty}, in this order; what is absent is left out. Table names
 * need no escaping: the endpoints allow letters, digits, braces and {@code _:.} only.
 */
final class ListingJson {
  private static final byte[] KEY = ascii("{\"key\":\"");
  private static final byte[] VALUE = ascii("\",\"val\":\"");
  private static final byte[] VERSION = ascii("\",\"ver\":");
  private static final byte[] END = ascii("}");

  private ListingJson() {}

  /** Elements without {@code tb} and {@code ty}, for {@code hkeys smembers zrange*}. */
  static Bytes ofTable(List<Listed> records) {
    return write("[", records, false, "]");
  }

  /** The response of {@code keys}: table records have {@code tb} and {@code ty}. */
  static Bytes ofAllKinds(List<Listed> records) {
    return write("[", records, true, "]");
  }

  /** The response of {@code scan}; {@code cursor} is JSON. */
  static Bytes ofScan(List<Listed> records, String cursor) {
    return write("{\"records\":[", records, false, "],\"cursor\":" + cursor + "}");
  }

  private static Bytes write(String start, List<Listed> records, boolean namesTables, String end) {
    // The size must be exact, or the whole page is copied once more at the end.
    int bytes = start.length() + Math.max(0, records.size() - 1) + end.length();
    byte[][] ends = new byte[records.size()][];
    for (int at = 0; at < ends.length; at++) {
      ends[at] = end(records.get(at), namesTables);
      bytes += contentLength(records.get(at)) + ends[at].length;
    }
    ByteWriter json = new ByteWriter(bytes).raw(ascii(start));
    Base64Text base64 = new Base64Text();
    for (int at = 0; at < ends.length; at++) {
      if (at > 0) {
        json.u8(',');
      }
      content(records.get(at), base64, json);
      json.raw(ends[at]);
    }
    return json.raw(ascii(end)).toBytes();
  }

  private static int contentLength(Listed record) {
    int bytes = KEY.length + Base64Text.length(record.id().name());
    if (record.value().isPresent()) {
      Bytes value = record.value().get();
      bytes += VALUE.length + (isPlain(record) ? value.length() : Base64Text.length(value));
    }
    return bytes + VERSION.length + DecimalText.length(record.version());
  }

  private static void content(Listed record, Base64Text base64, ByteWriter json) {
    base64.write(record.id().name(), json.raw(KEY));
    if (record.value().isPresent()) {
      json.raw(VALUE);
      if (isPlain(record)) {
        json.raw(record.value().get());
      } else {
        base64.write(record.value().get(), json);
      }
    }
    json.raw(VERSION).raw(DecimalText.format(record.version()));
  }

  private static boolean isPlain(Listed record) {
    return record.id().kind() == RecordKind.SORTED_SET_MEMBER;
  }

  /** What follows an element's version. */
  private static byte[] end(Listed record, boolean namesTables) {
    RecordKind kind = record.id().kind();
    if (!namesTables || !kind.inTable()) {
      return END;
    }
    String table = new String(record.id().table().unsafeArray(), StandardCharsets.ISO_8859_1);
    return ascii(",\"tb\":\"" + table + "\",\"ty\":\"" + kind.letter() + "\"}");
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }
}
