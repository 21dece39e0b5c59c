package io.raftwood.server.http.watch;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.change.Change;
import io.raftwood.change.ChangeKind;
import java.util.Optional;

/**
 * A position in a watch's initial state, which is read group by group: in each the keys, then the
 * tables, then the trees, all in name order.
 *
 * @param group the group being read; earlier ones are done
 * @param table the current table, perhaps sent in part; earlier ones are done; empty = none
 * @param name the last name sent of {@code table}; empty = none
 * @param whole whether all of {@code table} is done
 */
record InitialStateCursor(String group, Part part, Bytes table, Bytes name, boolean whole) {
  /** The parts of a group's state, in their order. */
  enum Part {
    KEYS,
    TABLES,
    TREES;

    private static final Part[] ALL = values();

    static Part of(ChangeKind kind) {
      switch (kind) {
        case KEY:
          return KEYS;
        case TREE:
          return TREES;
        default:
          return TABLES;
      }
    }
  }

  /** Before the first record of {@code group}. */
  static InitialStateCursor before(String group) {
    return new InitialStateCursor(group, Part.KEYS, Bytes.EMPTY, Bytes.EMPTY, false);
  }

  /** This position in {@code child}, a group that was split off this one. */
  InitialStateCursor forkedTo(String child) {
    return new InitialStateCursor(child, part, table, name, whole);
  }

  /** The position after the record or entry {@code called}. */
  InitialStateCursor behind(Bytes called) {
    return new InitialStateCursor(group, part, table, called, false);
  }

  /** The position after {@code record}. */
  InitialStateCursor of(Change record) {
    return new InitialStateCursor(
        group, Part.of(record.kind()), record.table(), record.name(), false);
  }

  /** The position at the start of the table or tree {@code next}. */
  InitialStateCursor in(Bytes next) {
    return new InitialStateCursor(group, part, next, Bytes.EMPTY, false);
  }

  /** The position after the current table. */
  InitialStateCursor behindTable() {
    return new InitialStateCursor(group, part, table, Bytes.EMPTY, true);
  }

  /** The start of the next part; empty if the group is done. */
  Optional<InitialStateCursor> nextPart() {
    return part == Part.TREES
        ? Optional.empty()
        : Optional.of(
            new InitialStateCursor(
                group, Part.ALL[part.ordinal() + 1], Bytes.EMPTY, Bytes.EMPTY, true));
  }

  /** Whether the record of {@code change} was already sent, so that the change must be sent too. */
  boolean covers(Change change) {
    int order = Part.of(change.kind()).compareTo(part);
    if (order == 0) {
      order = change.table().compareTo(table);
    }
    return order < 0 || order == 0 && (whole || change.name().compareTo(name) <= 0);
  }

  void write(ByteWriter out) {
    out.text(group).u8(part.ordinal()).sized(table).sized(name).u8(whole ? 1 : 0);
  }

  static InitialStateCursor read(ByteReader in) {
    String group = in.text();
    int part = in.u8();
    if (part >= Part.ALL.length) {
      throw new MalformedBytesException("no part of a state has the number " + part);
    }
    return new InitialStateCursor(group, Part.ALL[part], in.sized(), in.sized(), in.u8() == 1);
  }
}
