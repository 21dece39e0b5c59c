package io.raftwood.server.http.watch;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.change.ChangePosition;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * A watcher's position: everything before it was sent. Clients keep it as an opaque token that
 * every node of the cluster accepts.
 *
 * @param groups the position in each group that was read; few
 * @param states the progress of the initial state: in the group being read, then in those split off
 *     it meanwhile; none = complete, or not requested
 * @param slotEpoch up to which splits were followed. In database 0 it is encoded only together with
 *     a state: otherwise every group that the cursor lacks is new
 */
record WatchCursor(List<InGroup> groups, List<InitialStateCursor> states, int slotEpoch) {
  private static final int FORMAT = 1;
  private static final int GROUPS_MAX = 1024;
  private static final int NO_STATE = 0;
  private static final int ONE_STATE = 1;
  private static final int STATES_IN_EPOCH = 2;

  /** An upper bound on the encoded numbers of the header, of a group or of a state. */
  private static final int NUMBERS_BYTES = 18;

  private static final Base64.Encoder TEXT = Base64.getUrlEncoder().withoutPadding();

  /** The cursor of a watch that has read nothing yet. */
  static final WatchCursor NOWHERE = new WatchCursor(List.of(), List.of(), 0);

  /** A group by its full name, and the place up to which its changes were sent. */
  record InGroup(String group, ChangePosition place) {}

  /** The place in {@code group}, if it was looked at. */
  Optional<ChangePosition> in(String group) {
    for (InGroup one : groups) {
      if (one.group().equals(group)) {
        return Optional.of(one.place());
      }
    }
    return Optional.empty();
  }

  /** A copy with another position in {@code group}. */
  WatchCursor with(String group, ChangePosition place) {
    InGroup moved = new InGroup(group, place);
    if (groups.size() == 1 && groups.get(0).group().equals(group)) {
      return new WatchCursor(List.of(moved), states, slotEpoch);
    }
    List<InGroup> changed = new ArrayList<>(groups);
    changed.removeIf(one -> one.group().equals(group));
    changed.add(moved);
    return new WatchCursor(changed, states, slotEpoch);
  }

  /** A copy with new progress in the initial state being read; empty = that group is done. */
  WatchCursor with(Optional<InitialStateCursor> sent) {
    return new WatchCursor(
        groups, Stream.concat(sent.stream(), states.stream().skip(1)).toList(), slotEpoch);
  }

  /** The progress of the initial state in the group being read. */
  Optional<InitialStateCursor> state() {
    return states.isEmpty() ? Optional.empty() : Optional.of(states.get(0));
  }

  /** The progress of the initial state in {@code group}, if it was sent in part. */
  Optional<InitialStateCursor> stateOf(String group) {
    return states.stream().filter(sent -> sent.group().equals(group)).findFirst();
  }

  /** Whether this cursor is at least {@code revisions} ahead of {@code older} in any group. */
  boolean isAheadOf(WatchCursor older, long revisions) {
    for (InGroup one : groups) {
      long before = older.in(one.group()).map(ChangePosition::revision).orElse(0L);
      if (one.place().revision() - before >= revisions) {
        return true;
      }
    }
    return false;
  }

  /** An upper bound on the length of {@link #text}. */
  int textBytesMax() {
    int bytes = NUMBERS_BYTES;
    for (InGroup one : groups) {
      bytes += one.group().length() + NUMBERS_BYTES;
    }
    for (InitialStateCursor sent : states) {
      bytes += sent.group().length() + sent.table().length() + sent.name().length() + NUMBERS_BYTES;
    }
    return bytes / 3 * 4;
  }

  /** The checksum of a cluster ID, as cursors carry it. */
  static int mark(String cluster) {
    return checksum(Bytes.utf8(cluster));
  }

  /**
   * As text, URL-safe.
   *
   * @param cluster the {@link #mark} of the cluster
   * @param selection what is watched; the cursor is of no use for anything else
   * @param pinnable whether a pin can lead the watch to an old group, which must not pass for new
   */
  String text(int cluster, Bytes selection, boolean pinnable) {
    ByteWriter body = new ByteWriter().u8(FORMAT).u32(cluster);
    body.varint(groups.size());
    for (InGroup one : groups) {
      body.text(one.group()).varint(one.place().revision()).varint(one.place().number());
    }
    if (states.isEmpty() && (slotEpoch == 0 || !pinnable)) {
      body.u8(NO_STATE);
    } else if (slotEpoch == 0) {
      body.u8(ONE_STATE);
    } else {
      body.u8(STATES_IN_EPOCH).varint(slotEpoch).varint(states.size());
    }
    states.forEach(sent -> sent.write(body));
    Bytes bytes = body.toBytes();
    byte[] whole =
        new ByteWriter(Integer.BYTES + bytes.length())
            .u32(checksum(bytes, selection))
            .raw(bytes)
            .toBytes()
            .unsafeArray();
    return TEXT.encodeToString(whole);
  }

  /**
   * Reads what {@link #text} wrote.
   *
   * @return empty if it is of another cluster
   * @throws MalformedBytesException when it is no cursor, or was made for another selection
   */
  static Optional<WatchCursor> read(String text, int cluster, Bytes selection) {
    ByteReader reader = new ByteReader(decoded(text));
    int checksum = reader.u32();
    Bytes body = reader.rest();
    if (checksum != checksum(body, selection)) {
      throw new MalformedBytesException("not a cursor of this watch");
    }
    ByteReader in = new ByteReader(body);
    int format = in.u8();
    if (format != FORMAT) {
      throw new MalformedBytesException("a cursor of format " + format);
    }
    boolean ours = in.u32() == cluster;
    List<InGroup> groups = new ArrayList<>();
    for (int left = in.count(GROUPS_MAX); left > 0; left--) {
      groups.add(new InGroup(in.text(), place(in)));
    }
    WatchCursor cursor = readStates(groups, in);
    in.expectEnd();
    return ours ? Optional.of(cursor) : Optional.empty();
  }

  private static WatchCursor readStates(List<InGroup> groups, ByteReader in) {
    int form = in.u8();
    if (form != STATES_IN_EPOCH) {
      return new WatchCursor(
          groups, form == NO_STATE ? List.of() : List.of(InitialStateCursor.read(in)), 0);
    }
    int slotEpoch = in.count(Integer.MAX_VALUE);
    List<InitialStateCursor> states = new ArrayList<>();
    for (int left = in.count(GROUPS_MAX); left > 0; left--) {
      states.add(InitialStateCursor.read(in));
    }
    return new WatchCursor(groups, states, slotEpoch);
  }

  private static Bytes decoded(String text) {
    try {
      return Bytes.wrap(Base64.getUrlDecoder().decode(text));
    } catch (IllegalArgumentException e) {
      throw new MalformedBytesException("not base64");
    }
  }

  private static ChangePosition place(ByteReader in) {
    long revision = in.varint();
    int number = in.count(Integer.MAX_VALUE);
    if (revision < 0) {
      throw new MalformedBytesException("a negative revision");
    }
    return new ChangePosition(revision, number);
  }

  private static int checksum(Bytes... parts) {
    CRC32C crc = new CRC32C();
    for (Bytes part : parts) {
      crc.update(part.unsafeArray());
    }
    return (int) crc.getValue();
  }
}
