package io.raftwood.kv.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.object.Measurement;
import io.raftwood.kv.row.Databases;
import io.raftwood.raft.Command;
import io.raftwood.raft.CorruptEntryException;
import io.raftwood.raft.Family;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.Machine;
import io.raftwood.raft.machine.Prefetch;
import io.raftwood.raft.machine.QueryContext;
import java.util.List;

/** Applies the {@link Measurement}s that a leader has logged. Stateless. */
public final class MeasurementMachine implements Machine {
  private static final int OBJECTS_MAX = 2000;

  private static final Layout<Batch> COMMAND =
      Layout.inFormat(
          1,
          f ->
              new Batch(
                  f.count(Batch::database, 0, KvLimits.DATABASES - 1),
                  f.list(Batch::objects, Measurement.LAYOUT, OBJECTS_MAX)));

  private record Batch(int database, List<Measurement> objects) {}

  /** The command for up to 2,000 {@code objects} of a database. */
  public static Command command(int database, List<Measurement> objects) {
    return Command.of(Family.MEASUREMENT.id(), COMMAND.encode(new Batch(database, objects)));
  }

  @Override
  public int family() {
    return Family.MEASUREMENT.id();
  }

  @Override
  public boolean adds(Bytes command) {
    return false;
  }

  @Override
  public Bytes apply(ApplyContext context, Bytes command) {
    Batch batch = decode(command);
    ApplyContext database = Databases.in(batch.database(), context);
    batch.objects().forEach(object -> object.apply(database));
    return Bytes.EMPTY;
  }

  private static Batch decode(Bytes command) {
    try {
      return COMMAND.decode(command);
    } catch (MalformedBytesException e) {
      throw new CorruptEntryException("measurement: " + e.getMessage(), e);
    }
  }

  @Override
  public Prefetch prefetch(Bytes command) {
    Batch batch = decode(command);
    return Prefetch.each(batch.objects(), (scratch, object) -> object.apply(scratch))
        .in(group -> Databases.in(batch.database(), group));
  }

  @Override
  public Bytes query(QueryContext context, Bytes query) {
    throw new MalformedBytesException("measurements have no queries");
  }
}
