package io.raftwood.cli.transfer.source;

import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.transfer.state.LeftOutKeys;
import io.raftwood.kv.KvLimits;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The databases of a Redis that are imported, and where their keys go.
 *
 * @param source the one that is read, or the first if {@code all} are
 * @param target the one that its keys go to
 * @param all whether each database is copied to the one of the same number
 */
public record DatabaseChoice(int source, int target, boolean all) {
  static final DatabaseChoice ALL = new DatabaseChoice(0, 0, true);

  /** Refuses {@code number}, the value of {@code option}, unless Raftwood has such a database. */
  public static void require(String option, int number) {
    if (number < 0 || number >= KvLimits.DATABASES) {
      throw CommandFailedException.usage(option + " must be 0 to " + (KvLimits.DATABASES - 1));
    }
  }

  /** Whether the keys of the source's {@code database} are imported. */
  public boolean includes(int database) {
    return all ? database < KvLimits.DATABASES : database == source;
  }

  /** The source's database whose keys go to {@code database}. */
  public int sourceOf(int database) {
    return all ? database : source;
  }

  /** The target's database for each of the source's, ascending. */
  public Map<Integer, Integer> mapping() {
    Map<Integer, Integer> mapping = new TreeMap<>(Map.of(source, target));
    IntStream.range(0, all ? KvLimits.DATABASES : 0).forEach(same -> mapping.put(same, same));
    return mapping;
  }

  /** The target's databases that get keys from {@code databases}, ascending; never none. */
  public List<Integer> targets(Map<Integer, Long> databases) {
    return all
        ? IntStream.range(0, KvLimits.DATABASES)
            .filter(database -> database == 0 || databases.containsKey(database))
            .boxed()
            .toList()
        : List.of(target);
  }

  /** How many keys are imported, given the number in each of the source's {@code databases}. */
  public long keys(Map<Integer, Long> databases) {
    return databases.keySet().stream().filter(this::includes).mapToLong(databases::get).sum();
  }

  /** Descriptions of those {@code databases} that are not imported. */
  public List<String> gaps(Map<Integer, Long> databases) {
    String advice =
        all
            ? "Raftwood has databases 0 to 15; import it separately, with --to-database"
            : "import each database separately, or give --all-databases";
    return databases.keySet().stream()
        .filter(number -> !includes(number))
        .map(number ->
            LeftOutKeys.counted(databases.get(number)) + " of database " + number + ": " + advice)
        .toList();
  }

  /** The suffix that identifies this choice in a state file; empty for the default. */
  public String description() {
    return all ? " all databases" : target == 0 ? "" : " to " + target;
  }
}
