package io.raftwood.server.http.hustdb;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.DecimalText;
import io.raftwood.kv.Folders;
import io.raftwood.kv.KvResult.Ranged;
import io.raftwood.kv.RecordKind;
import io.raftwood.kv.scan.ClusterRangeScan.Named;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.http.call.Reply;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * Responses of {@code range}, written straight to bytes. Records have the form of {@link
 * ListingJson}, their revision and, if they expire, the seconds that they have left.
 */
final class RangeJson {
  private static final byte[] START = ascii("{\"records\":[");
  private static final byte[] FIRST = ascii("{\"key\":\"");
  private static final byte[] FURTHER = ascii(",{\"key\":\"");
  private static final byte[] VALUE = ascii("\",\"val\":\"");
  private static final byte[] VERSION = ascii("\",\"ver\":");
  private static final byte[] REVISION = ascii(",\"rev\":");
  private static final byte[] FOLDER = ascii("\",\"folder\":true}");
  private static final byte[] TTL = ascii(",\"ttl\":");
  private static final byte[] CURSOR = ascii("],\"cursor\":");

  private static final long MILLIS = 1000;

  private final ByteWriter json;

  private final Base64Text base64 = new Base64Text();

  private RangeJson(int capacity) {
    json = new ByteWriter(capacity);
  }

  /** A page; {@code cursor} is JSON. */
  static Bytes page(List<Named> records, Optional<Folders> folders, String cursor) {
    // The size is exact without folders; an inexact one costs another copy of the page.
    int bytes = START.length + CURSOR.length + cursor.length() + (records.isEmpty() ? 1 : 0);
    for (Named named : records) {
      bytes += length(named);
    }
    RangeJson page = new RangeJson(bytes);
    page.json.raw(START);
    byte[] start = FIRST;
    for (Named named : records) {
      Bytes name = named.record().name();
      page.json.raw(start);
      page.base64.write(name, page.json);
      if (folders.isPresent() && folders.get().of(name).isPresent()) {
        page.json.raw(FOLDER);
      } else {
        page.behindName(named.record(), named.kind());
      }
      start = FURTHER;
    }
    return page.json.raw(CURSOR).raw(ascii(cursor)).u8('}').toBytes();
  }

  /** A number of records; {@code cursor} is JSON. */
  static Bytes count(long count, String cursor) {
    return Bytes.utf8("{\"count\":" + count + ",\"cursor\":" + cursor + "}");
  }

  /** The response of {@code delrange}; {@code cursor} is JSON. */
  static Reply deleted(long count, String cursor) {
    Bytes json = Bytes.utf8("{\"deleted\":" + count + ",\"cursor\":" + cursor + "}");
    return Reply.body(Outcome.OK, json, "application/json");
  }

  /** The size of a record's JSON, with its comma and its closing brace. */
  private static int length(Named named) {
    Ranged record = named.record();
    int bytes = FURTHER.length + Base64Text.length(record.name()) + VERSION.length + 1;
    if (record.value().isPresent()) {
      Bytes value = record.value().get();
      bytes += VALUE.length + (isPlain(named.kind()) ? value.length() : Base64Text.length(value));
    }
    int ttl = record.millisLeft() > 0 ? TTL.length + DecimalText.length(secondsLeft(record)) : 0;
    int revision = REVISION.length + DecimalText.length(record.modRevision());
    return bytes + DecimalText.length(record.version()) + revision + ttl;
  }

  private void behindName(Ranged record, RecordKind kind) {
    if (record.value().isPresent()) {
      json.raw(VALUE);
      value(record.value().get(), kind);
    }
    json.raw(VERSION).raw(DecimalText.format(record.version()));
    json.raw(REVISION).raw(DecimalText.format(record.modRevision()));
    if (record.millisLeft() > 0) {
      json.raw(TTL).raw(DecimalText.format(secondsLeft(record)));
    }
    json.u8('}');
  }

  private static long secondsLeft(Ranged record) {
    return (record.millisLeft() + MILLIS - 1) / MILLIS;
  }

  private static boolean isPlain(RecordKind kind) {
    return kind == RecordKind.SORTED_SET_MEMBER;
  }

  private void value(Bytes value, RecordKind kind) {
    if (isPlain(kind)) {
      json.raw(value);
    } else {
      base64.write(value, json);
    }
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }
}
