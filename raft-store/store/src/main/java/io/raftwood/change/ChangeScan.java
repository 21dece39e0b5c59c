package io.raftwood.change;

import io.raftwood.bytes.ByteWriter;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * A cursor over a ring's changes, from a position to the ring's end when the scan began. For one
 * thread.
 */
public final class ChangeScan {
  private final ChangePosition from;
  private final ChangePosition stop;
  private Optional<ChangeRing.Piece> piece;
  private ByteBuffer changes = ByteBuffer.allocate(0);
  private int at;
  private int nextAt;

  ChangeScan(Optional<ChangeRing.Piece> first, ChangePosition from, ChangePosition stop) {
    this.piece = first;
    this.from = from;
    this.stop = stop;
  }

  /** Goes to the next change; false if there is none. */
  public boolean next() {
    while (piece.isPresent()) {
      ChangeRing.Piece present = piece.get();
      // Read before the length: a piece that has a successor no longer grows.
      Optional<ChangeRing.Piece> following = present.next;
      if (nextAt >= present.length) {
        piece = following;
        nextAt = 0;
      } else {
        changes = present.changes;
        at = nextAt;
        nextAt += ChangeLayout.length(changes, at);
        ChangePosition place = place();
        if (place.compareTo(stop) >= 0) {
          piece = Optional.empty();
        } else if (place.compareTo(from) >= 0) {
          return true;
        }
      }
    }
    return false;
  }

  /** The position after this scan, where the next one begins. */
  public ChangePosition end() {
    return from.compareTo(stop) > 0 ? from : stop;
  }

  /** The position of the current change. */
  public ChangePosition place() {
    return ChangeLayout.place(changes, at);
  }

  public ChangeTarget subject() {
    return new ChangeTarget(
        ChangeLayout.kind(changes, at),
        ChangeLayout.table(changes, at),
        ChangeLayout.name(changes, at),
        ChangeLayout.database(changes, at));
  }

  /** How many bytes the current change takes. */
  public int bytes() {
    return nextAt - at;
  }

  public Change change() {
    return ChangeLayout.read(changes, at);
  }

  /** Whether the next change belongs to the same command or transaction as the current one. */
  public boolean more() {
    return ChangeLayout.more(changes, at);
  }

  /** The current change; it stays valid when the walk goes on. */
  public Stored current() {
    return new Stored(changes, at);
  }

  /** A reference to a change in the ring. */
  public static final class Stored {
    private final ByteBuffer changes;
    private final int at;

    private Stored(ByteBuffer changes, int at) {
      this.changes = changes;
      this.at = at;
    }

    /** The change, with {@code more} as its {@link Change#more}. */
    public Change change(boolean more) {
      return ChangeLayout.read(changes, at).withMore(more);
    }

    /** Writes the change in the form of {@link EncodedChanges}. */
    public void copyTo(ByteWriter out, boolean more) {
      byte[] copy = new byte[ChangeLayout.length(changes, at)];
      changes.get(at, copy);
      ChangeLayout.setMore(ByteBuffer.wrap(copy), 0, more);
      out.raw(copy);
    }
  }
}
