package io.raftwood.server.http.hustdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.kv.row.Databases;
import io.raftwood.kv.scan.ScanCursor;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import java.util.Base64;
import java.util.Optional;

/**
 * The text form of scan cursors: URL-safe base64, valid only for one database, table and selection.
 *
 * @param table whose records are listed; empty = keys
 * @param selection which of them
 */
record CursorText(Bytes table, Bytes selection) {
  CursorText(int database, Bytes table, Bytes selection) {
    this(table, Databases.prefix(database).concat(selection));
  }

  /**
   * Reads a cursor.
   *
   * @throws RequestRefusedException when it is malformed or belongs to another listing
   */
  ScanCursor read(String text) {
    try {
      Bytes bytes = Bytes.wrap(Base64.getUrlDecoder().decode(text));
      return ScanCursor.decode(bytes, table, selection);
    } catch (IllegalArgumentException | MalformedBytesException e) {
      throw new RequestRefusedException(Outcome.MALFORMED_PARAMETER, "cursor");
    }
  }

  /** A cursor in JSON: a string, or {@code null} if nothing follows. */
  String json(Optional<ScanCursor> cursor) {
    return cursor
        .map(next -> next.encode(table, selection).unsafeArray())
        .map(bytes -> Base64.getUrlEncoder().withoutPadding().encodeToString(bytes))
        .map(text -> '"' + text + '"')
        .orElse("null");
  }
}
