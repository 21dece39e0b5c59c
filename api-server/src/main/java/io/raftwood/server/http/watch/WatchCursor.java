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
import java.util.zip.CRC32C;

/**
 * Where a watcher stands: everything before was sent. Clients keep it as text that means nothing to
 * them; every node of the cluster takes it.
 *
 * @param groups where it stands in each group that it has looked at; few
 * @param state how much of the state was sent; empty = all, or none was wanted
 */
record WatchCursor(List<InGroup> groups, Optional<InitialStateCursor> state) {
  private static final int FORMAT = 1;
  private static final int GROUPS_MAX = 1024;
  private static final int NO_STATE = 0;

  /** More than the numbers of the head, of a group or of the state take. */
  private static final int NUMBERS_BYTES = 18;

  private static final Base64.Encoder TEXT = Base64.getUrlEncoder().withoutPadding();

  /** The beginning. */
  static final WatchCursor NOWHERE = new WatchCursor(List.of(), Optional.empty());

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

  /** This with another place in {@code group}. */
  WatchCursor with(String group, ChangePosition place) {
    InGroup moved = new InGroup(group, place);
    if (groups.size() == 1 && groups.get(0).group().equals(group)) {
      return new WatchCursor(List.of(moved), state);
    }
    List<InGroup> changed = new ArrayList<>(groups);
    changed.removeIf(one -> one.group().equals(group));
    changed.add(moved);
    return new WatchCursor(changed, state);
  }

  /** This with so much of the state sent. */
  WatchCursor with(Optional<InitialStateCursor> sent) {
    return new WatchCursor(groups, sent);
  }

  /** Whether it is behind {@code older} by so many revisions in any group. */
  boolean isAheadOf(WatchCursor older, long revisions) {
    for (InGroup one : groups) {
      long before = older.in(one.group()).map(ChangePosition::revision).orElse(0L);
      if (one.place().revision() - before >= revisions) {
        return true;
      }
    }
    return false;
  }

  /** At most so long is its {@link #text}. */
  int textBytesMax() {
    int bytes = NUMBERS_BYTES;
    for (InGroup one : groups) {
      bytes += one.group().length() + NUMBERS_BYTES;
    }
    if (state.isPresent()) {
      InitialStateCursor sent = state.get();
      bytes += sent.group().length() + sent.table().length() + sent.name().length() + NUMBERS_BYTES;
    }
    return bytes / 3 * 4;
  }

  /** What cursors have of the id of a cluster. */
  static int mark(String cluster) {
    return checksum(Bytes.utf8(cluster));
  }

  /**
   * As text, URL-safe.
   *
   * @param cluster the {@link #mark} of the cluster
   * @param selection what is watched; the cursor is of no use for anything else
   */
  String text(int cluster, Bytes selection) {
    ByteWriter body = new ByteWriter().u8(FORMAT).u32(cluster);
    body.varint(groups.size());
    for (InGroup one : groups) {
      body.text(one.group()).varint(one.place().revision()).varint(one.place().number());
    }
    if (state.isPresent()) {
      state.get().write(body.u8(1));
    } else {
      body.u8(NO_STATE);
    }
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
    Optional<InitialStateCursor> state =
        in.u8() == NO_STATE ? Optional.empty() : Optional.of(InitialStateCursor.read(in));
    in.expectEnd();
    return ours ? Optional.of(new WatchCursor(groups, state)) : Optional.empty();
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
