package io.raftwood.server.http.hustdb;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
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
  private static final String KEY = "{\"key\":\"";
  private static final String VALUE = "\",\"val\":\"";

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
    List<String> ends = records.stream().map(record -> end(record, namesTables)).toList();
    // The size must be exact, or the whole page is copied once more at the end.
    int bytes = start.length() + Math.max(0, records.size() - 1) + end.length();
    for (int at = 0; at < records.size(); at++) {
      bytes += contentLength(records.get(at)) + ends.get(at).length();
    }
    ByteWriter json = new ByteWriter(bytes).raw(ascii(start));
    Base64Text base64 = new Base64Text();
    for (int at = 0; at < records.size(); at++) {
      if (at > 0) {
        json.u8(',');
      }
      content(records.get(at), base64, json);
      json.raw(ascii(ends.get(at)));
    }
    return json.raw(ascii(end)).toBytes();
  }

  private static int contentLength(Listed record) {
    int valueBytes =
        record
            .value()
            .map(value ->
                VALUE.length() + (isPlain(record) ? value.length() : Base64Text.length(value)))
            .orElse(0);
    return KEY.length() + Base64Text.length(record.id().name()) + valueBytes;
  }

  private static void content(Listed record, Base64Text base64, ByteWriter json) {
    base64.write(record.id().name(), json.raw(ascii(KEY)));
    if (record.value().isPresent()) {
      json.raw(ascii(VALUE));
      if (isPlain(record)) {
        json.raw(record.value().get());
      } else {
        base64.write(record.value().get(), json);
      }
    }
  }

  private static boolean isPlain(Listed record) {
    return record.id().kind() == RecordKind.SORTED_SET_MEMBER;
  }

  /** What follows an element's key and value; one character for each byte. */
  private static String end(Listed record, boolean namesTables) {
    RecordKind kind = record.id().kind();
    String version = "\",\"ver\":" + record.version();
    if (!namesTables || !kind.inTable()) {
      return version + "}";
    }
    String table = new String(record.id().table().unsafeArray(), StandardCharsets.ISO_8859_1);
    return version + ",\"tb\":\"" + table + "\",\"ty\":\"" + kind.letter() + "\"}";
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }
}
