package io.raftwood.watch;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.change.ChangeFilter;
import io.raftwood.change.ChangeKind;
import io.raftwood.change.ChangePosition;
import io.raftwood.kv.KvLimits;
import io.raftwood.raft.Query;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * A request between nodes for the changes of a group, specified in {@code docs/internals/formats}.
 * Tags are never reused: 1 read, 2 end, 3 query, 4 await.
 */
sealed interface ChangeRequest {
  int FORMAT = 1;
  int READ = 1;
  int END = 2;
  int QUERY = 3;
  int AWAIT = 4;

  String group();

  Bytes encode();

  /** The changes from {@code from} on; the page ends after the one that reaches the bytes. */
  record Read(String group, ChangePosition from, ChangeFilter filter, int bytesMax)
      implements ChangeRequest {
    @Override
    public Bytes encode() {
      ByteWriter out = head(READ, group);
      writePlace(out, from);
      out.u32(bytesMax).u8(kinds(filter.kinds()));
      out.u8(filter.table().isPresent() ? 1 : 0).sized(filter.table().orElse(Bytes.EMPTY));
      return out.u8(filter.database() << 1 | (filter.exact() ? 1 : 0)).raw(filter.name()).toBytes();
    }
  }

  /** Requests the position after the group's last change. */
  record End(String group) implements ChangeRequest {
    @Override
    public Bytes encode() {
      return head(END, group).toBytes();
    }
  }

  /** A long poll: like {@link End}, but waits for a change from {@code from} on, or a timeout. */
  record Await(String group, ChangePosition from) implements ChangeRequest {
    @Override
    public Bytes encode() {
      ByteWriter out = head(AWAIT, group);
      writePlace(out, from);
      return out.toBytes();
    }
  }

  /** Evaluates a query on a snapshot. */
  record Ask(String group, Query query) implements ChangeRequest {
    @Override
    public Bytes encode() {
      return head(QUERY, group).u8(query.family()).raw(query.payload()).toBytes();
    }
  }

  private static ByteWriter head(int tag, String group) {
    return new ByteWriter().u8(FORMAT).u8(tag).text(group);
  }

  /**
   * Reads a request.
   *
   * @throws MalformedBytesException when it is none that this version knows
   */
  static ChangeRequest decode(Bytes bytes) {
    ByteReader in = new ByteReader(bytes);
    int format = in.u8();
    int tag = in.u8();
    if (format != FORMAT || tag < READ || tag > AWAIT) {
      throw new MalformedBytesException(
          "a question about changes of format " + format + ", tag " + tag);
    }
    String group = in.text();
    switch (tag) {
      case READ:
        ChangePosition from = readPlace(in);
        int bytesMax = in.u32();
        return new Read(group, from, readFilter(in), bytesMax);
      case END:
        in.expectEnd();
        return new End(group);
      case AWAIT:
        Await await = new Await(group, readPlace(in));
        in.expectEnd();
        return await;
      default:
        return new Ask(group, new Query(in.u8(), in.rest()));
    }
  }

  static void writePlace(ByteWriter out, ChangePosition place) {
    out.u64(place.revision()).u32(place.number());
  }

  static ChangePosition readPlace(ByteReader in) {
    long revision = in.u64();
    int number = in.u32();
    if (revision < 0 || number < 0) {
      throw new MalformedBytesException("not a place: " + revision + ", " + number);
    }
    return new ChangePosition(revision, number);
  }

  static boolean readFlag(ByteReader in) {
    int flag = in.u8();
    if (flag > 1) {
      throw new MalformedBytesException("not a flag: " + flag);
    }
    return flag == 1;
  }

  private static ChangeFilter readFilter(ByteReader in) {
    Set<ChangeKind> kinds = kinds(in.u8());
    boolean ofTable = readFlag(in);
    Bytes table = in.sized();
    int flags = in.u8();
    int database = flags >> 1;
    if (database >= KvLimits.DATABASES) {
      throw new MalformedBytesException("no database has the number " + database);
    }
    boolean exact = (flags & 1) != 0;
    return new ChangeFilter(
        kinds, ofTable ? Optional.of(table) : Optional.empty(), in.rest(), exact, database);
  }

  private static int kinds(Set<ChangeKind> kinds) {
    return kinds.stream().mapToInt(kind -> 1 << kind.number()).sum();
  }

  private static Set<ChangeKind> kinds(int bits) {
    Set<ChangeKind> kinds = EnumSet.noneOf(ChangeKind.class);
    for (ChangeKind kind : ChangeKind.values()) {
      if ((bits & 1 << kind.number()) != 0) {
        kinds.add(kind);
      }
    }
    if (kinds.isEmpty() || kinds(kinds) != bits) {
      throw new MalformedBytesException("kinds of changes that this version does not know");
    }
    return kinds;
  }
}
