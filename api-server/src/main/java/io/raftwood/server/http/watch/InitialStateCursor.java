package io.raftwood.server.http.watch;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.change.Change;
import io.raftwood.change.ChangeKind;
import java.util.Optional;

/**
 * How much of the state was sent, in the order in which it is read: group after group; in each the
 * keys, then the tables of records, then the trees, each by name and their content by name.
 *
 * @param group that is being read; those before are done
 * @param part of the group
 * @param table up to here they are done, itself perhaps in part; empty = none
 * @param name up to here those of {@code table} are done; empty = none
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

  /** As far in a group that was split off this one. */
  InitialStateCursor forkedTo(String child) {
    return new InitialStateCursor(child, part, table, name, whole);
  }

  /** In the same group behind the record or entry {@code called}. */
  InitialStateCursor behind(Bytes called) {
    return new InitialStateCursor(group, part, table, called, false);
  }

  /** In the same group behind {@code record}. */
  InitialStateCursor of(Change record) {
    return new InitialStateCursor(
        group, Part.of(record.kind()), record.table(), record.name(), false);
  }

  /** In the same part before the first record or entry of {@code next}. */
  InitialStateCursor in(Bytes next) {
    return new InitialStateCursor(group, part, next, Bytes.EMPTY, false);
  }

  /** Behind all of the same table. */
  InitialStateCursor behindTable() {
    return new InitialStateCursor(group, part, table, Bytes.EMPTY, true);
  }

  /** Before the first of the next part; empty if the group is done. */
  Optional<InitialStateCursor> nextPart() {
    return part == Part.TREES
        ? Optional.empty()
        : Optional.of(
            new InitialStateCursor(
                group, Part.ALL[part.ordinal() + 1], Bytes.EMPTY, Bytes.EMPTY, true));
  }

  /** Whether what {@code change} is about was sent, so that the change must follow. */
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
