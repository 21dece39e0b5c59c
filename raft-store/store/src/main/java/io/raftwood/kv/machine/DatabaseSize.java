package io.raftwood.kv.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.kv.object.SizeSurvey;
import io.raftwood.kv.row.Databases;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.slot.Ownership;
import io.raftwood.storage.StorageView;
import java.util.ArrayList;
import java.util.List;

/**
 * What one group has of a database.
 *
 * @param keys strings and objects, expired ones until they are purged
 * @param bytes of names and values, with the {@link Databases#keptBytes}. A sample gives those of
 *     objects that are not measured
 */
public record DatabaseSize(int database, long keys, long bytes) {
  /** Asks a group for the sizes of the databases that it has data of. */
  public static final Query QUERY = new Query(Family.SWEEP.id(), Bytes.of(2));

  private static final Layout<DatabaseSize> ONE =
      f ->
          new DatabaseSize(
              f.u8(DatabaseSize::database),
              f.counter(DatabaseSize::keys),
              f.counter(DatabaseSize::bytes));

  /** The result of {@link #QUERY}. */
  public static final Layout<List<DatabaseSize>> RESULT =
      Layout.inFormat(1, f -> f.list(sizes -> sizes, ONE));

  private static final int DENSITY = 64;

  /** The work of one step in all databases together. */
  private static final int STEP_WORK = 32_768;

  /** Further steps search for the large objects that the count of elements points to. */
  private static final int STEPS_MAX = 10;

  /** The databases of which {@code group} has keys, or tables or trees that count. */
  public static List<DatabaseSize> of(StorageView group, Ownership ownership) {
    List<Integer> used =
        Databases.used(group).stream()
            .filter(database ->
                Databases.size(database, group) > 0 || Databases.keptBytes(database, group) > 0)
            .toList();
    List<DatabaseSize> sizes = new ArrayList<>();
    for (int database : used) {
      StorageView rows = Databases.in(database, group);
      SizeSurvey survey = new SizeSurvey(DENSITY);
      long step = STEP_WORK / used.size();
      long work = 0;
      do {
        work += survey.advance(rows, ownership.in(database), step);
      } while (work < STEPS_MAX * step && !survey.isComplete() && !survey.isRepresentative(rows));
      long bytes = survey.bytes(rows, true) + Databases.keptBytes(database, group);
      sizes.add(new DatabaseSize(database, Databases.size(database, group), bytes));
    }
    return sizes;
  }
}
