package io.raftwood.kv.object;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.row.Catalogues;
import io.raftwood.raft.machine.ApplyContext;
import java.util.Optional;

/**
 * What a leader has found out about an object that is not measured.
 *
 * @param number with {@code restarts}, tells the object and its count from later ones of that name
 * @param uncounted its bytes at any moment, less those that its head has counted by then
 */
public record Measurement(Bytes name, long number, long restarts, long uncounted) {
  public static final Layout<Measurement> LAYOUT =
      f ->
          new Measurement(
              f.sized(Measurement::name, 1, KvLimits.KEY_BYTES_MAX),
              f.varint(Measurement::number),
              f.varint(Measurement::restarts),
              f.varint(Measurement::uncounted));

  /** Completes the object's count if it still lacks this. To clients that is no write. */
  public void apply(ApplyContext database) {
    Optional<ObjectRow> old = Heads.find(database.batch(), name).filter(this::isOf);
    if (old.isPresent() && !database.ownership().isForeign(name)) {
      ByteCount count = old.get().count();
      ObjectRow next = old.get().with(count.measuredAs(count.bytes() + uncounted));
      Catalogues.changeObjects(database, name, next.figures(name).minus(old.get().figures(name)));
      Heads.put(database.batch(), name, next);
    }
  }

  private boolean isOf(ObjectRow head) {
    return head.number() == number
        && !head.count().measured()
        && head.count().restarts() == restarts;
  }
}
