package io.raftwood.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSONObject;
import io.raftwood.backup.ArchivePage;
import io.raftwood.bytes.Bytes;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordItem;
import io.raftwood.kv.redis.DatabaseItem;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.kv.redis.StreamId;
import io.raftwood.kv.redis.StreamPart;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TimeShiftTest {
  private static final long CREATED = 1_700_000_000_000L;
  private static final long HOUR = 3_600_000;
  private static final Bytes NAME = Bytes.utf8("n");
  private static final Manifest MANIFEST =
      Manifest.of(
          JSONObject.of(
              "created",
              Instant.ofEpochMilli(CREATED).toString(),
              "groups",
              List.of(
                  JSONObject.of("group", "ahead", "clockMillis", CREATED + 8 * HOUR),
                  JSONObject.of("group", "behind", "clockMillis", CREATED - HOUR))),
          List.of());

  private final TimeShift shift = TimeShift.of(MANIFEST, Instant.ofEpochMilli(CREATED + HOUR));

  @Test
  void eachGroupLosesItsOwnLead() {
    assertThat(shift.leads()).isEqualTo(Map.of("ahead", 8 * HOUR, "behind", 0L));
    assertThat(shift.clockMillis(MANIFEST)).isEqualTo(CREATED);
    assertThat(TimeShift.NONE.clockMillis(MANIFEST)).isEqualTo(CREATED + 8 * HOUR);
    assertThat(shifted("behind", 1, page(CREATED))).isEqualTo(page(CREATED));
  }

  @Test
  void aBackupFromTheFutureLeadsFromNow() {
    TimeShift fromNow = TimeShift.of(MANIFEST, Instant.ofEpochMilli(CREATED - HOUR));

    assertThat(fromNow.clockMillis(MANIFEST)).isEqualTo(CREATED - HOUR);
  }

  @Test
  void expiryAndIdleTimesMoveAndNothingElse() {
    assertThat(shifted("ahead", 1, page(CREATED + 9 * HOUR))).isEqualTo(page(CREATED + HOUR));
    assertThat(shifted("ahead", 4, NAME)).as("trees").isEqualTo(NAME);
  }

  @Test
  void noRecordGainsOrLosesItsExpiry() {
    assertThat(shifted("ahead", 1, page(0))).isEqualTo(page(0));
    assertThat(shifted("ahead", 1, page(8 * HOUR))).isEqualTo(page(1));
  }

  private Bytes shifted(String group, int family, Bytes page) {
    return shift.page(new Manifest.Part(group, family, 0, 0, 0, 0, ""), page);
  }

  /** Items of every kind that has a time, all with the same one. */
  private static Bytes page(long time) {
    Bytes key = new RecordItem(RecordId.key(NAME), 2, 3, time, NAME).encode();
    StreamId id = new StreamId(CREATED, 0);
    return ArchivePage.encodeItems(
        List.of(
            key,
            new DatabaseItem(5, key).encode(),
            new ElementItem(ObjectType.HASH, NAME, 2, 3, time, NAME, NAME, time).encode(),
            stream(time, new StreamPart.Entry(id, List.of(NAME, NAME))),
            stream(time, new StreamPart.Consumer(NAME, NAME, time)),
            stream(time, new StreamPart.Pending(NAME, id, NAME, time, 4))));
  }

  private static Bytes stream(long expiry, StreamPart part) {
    Bytes place = part.place().encode();
    return new ElementItem(ObjectType.STREAM, NAME, 2, 3, expiry, place, part.value()).encode();
  }
}
