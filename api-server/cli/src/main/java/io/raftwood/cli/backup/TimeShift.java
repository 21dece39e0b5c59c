package io.raftwood.cli.backup;

import com.alibaba.fastjson2.JSONObject;
import io.raftwood.backup.ArchivePage;
import io.raftwood.bytes.Bytes;
import io.raftwood.kv.RecordItem;
import io.raftwood.kv.redis.DatabaseItem;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.kv.redis.StreamPart;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Moves the times in a backup back by the lead that each group's replicated time had, so that
 * remaining TTLs, and the idle times in streams, stay what they were.
 *
 * @param leads in milliseconds, by group
 */
record TimeShift(Map<String, Long> leads) {
  /** Moves nothing. */
  static final TimeShift NONE = new TimeShift(Map.of());

  /** The shift for a backup. A creation time in the future is clamped to {@code now}. */
  static TimeShift of(Manifest manifest, Instant now) {
    Instant created = Instant.parse(manifest.json().getString("created"));
    long wall = Math.min(created.toEpochMilli(), now.toEpochMilli());
    return new TimeShift(
        manifest.views().stream()
            .collect(
                Collectors.toMap(
                    view -> view.getString("group"), view -> Math.max(0, clock(view) - wall))));
  }

  /** The latest replicated time in the backup, after the shift. */
  long clockMillis(Manifest manifest) {
    return manifest.views().stream()
        .mapToLong(view -> clock(view) - lead(view.getString("group")))
        .max()
        .orElse(0);
  }

  private static long clock(JSONObject view) {
    return view.getLongValue("clockMillis");
  }

  private long lead(String group) {
    return leads.isEmpty() ? 0 : leads.get(group);
  }

  /** A page of {@code part} with its times moved. Trees have none. */
  Bytes page(Manifest.Part part, Bytes payload) {
    long lead = lead(part.group());
    if (lead == 0 || !part.hasRecords()) {
      return payload;
    }
    return ArchivePage.encodeItems(
        ArchivePage.decodeItems(payload).stream()
            .map(DatabaseItem::decode)
            .map(item -> new DatabaseItem(item.database(), item(item.item(), lead)).encode())
            .toList());
  }

  private static Bytes item(Bytes bytes, long lead) {
    if (ElementItem.isOne(bytes)) {
      ElementItem item = ElementItem.decode(bytes);
      return new ElementItem(
              item.type(),
              item.object(),
              item.created(),
              item.modRevision(),
              earlier(item.expiryMillis(), lead),
              item.element(),
              switch (item.type()) {
                case HASH, SET, SORTED_SET, LIST, JSON, BLOOM -> item.value();
                case STREAM -> streamValue(item, lead);
              },
              earlier(item.fieldExpiryMillis(), lead))
          .encode();
    }
    RecordItem item = RecordItem.decode(bytes);
    long expiry = earlier(item.expiryMillis(), lead);
    return new RecordItem(item.id(), item.version(), item.modRevision(), expiry, item.value())
        .encode();
  }

  /** Shifts the times in a stream, but not its IDs, which clients have stored. */
  private static Bytes streamValue(ElementItem item, long lead) {
    StreamPart part = StreamPart.decode(item.element(), item.value());
    if (part instanceof StreamPart.Consumer consumer) {
      long seen = earlier(consumer.seenMillis(), lead);
      return new StreamPart.Consumer(consumer.group(), consumer.name(), seen).value();
    }
    if (part instanceof StreamPart.Pending entry) {
      long delivered = earlier(entry.deliveredMillis(), lead);
      return new StreamPart.Pending(
              entry.group(), entry.id(), entry.consumer(), delivered, entry.deliveries())
          .value();
    }
    return item.value();
  }

  /** Keeps 0, which means never, and shifts no other time to 0. */
  private static long earlier(long millis, long lead) {
    return millis == 0 ? 0 : Math.max(1, millis - lead);
  }
}
