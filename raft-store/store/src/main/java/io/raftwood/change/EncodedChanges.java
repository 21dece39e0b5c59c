package io.raftwood.change;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A sequence of changes in the ring's encoding, as sent between nodes.
 *
 * @param encoded specified in {@code docs/internals/formats}
 */
public record EncodedChanges(Bytes encoded) {
  public static final EncodedChanges NONE = new EncodedChanges(Bytes.EMPTY);

  /**
   * Reads changes.
   *
   * @throws MalformedBytesException when they are none that this version knows
   */
  public EncodedChanges {
    ByteBuffer changes = ByteBuffer.wrap(encoded.unsafeArray());
    int at = 0;
    while (at < encoded.length()) {
      at += ChangeLayout.checkedLength(changes, at);
    }
  }

  /** The changes, in their order. */
  public List<Change> decode() {
    List<Change> decoded = new ArrayList<>();
    ByteBuffer changes = buffer();
    for (int at = 0; at < encoded.length(); at += ChangeLayout.length(changes, at)) {
      decoded.add(ChangeLayout.read(changes, at));
    }
    return decoded;
  }

  /** The changes before {@code place}. */
  public EncodedChanges before(ChangePosition place) {
    ByteBuffer changes = buffer();
    int at = 0;
    while (at < encoded.length() && ChangeLayout.place(changes, at).compareTo(place) < 0) {
      at += ChangeLayout.length(changes, at);
    }
    return new EncodedChanges(encoded.slice(0, at));
  }

  /**
   * The position up to which commands and transactions are complete, for an unfiltered page.
   *
   * @param before the result for the preceding pages
   * @param next the position after this page
   */
  public ChangePosition wholeUpTo(ChangePosition before, ChangePosition next) {
    ByteBuffer changes = buffer();
    ChangePosition whole = before;
    boolean more = false;
    for (int at = 0; at < encoded.length(); at += ChangeLayout.length(changes, at)) {
      more = ChangeLayout.more(changes, at);
      whole = more ? whole : ChangeLayout.place(changes, at).following();
    }
    return more ? whole : next;
  }

  ByteBuffer buffer() {
    return ByteBuffer.wrap(encoded.unsafeArray());
  }
}
