package io.raftwood.kv.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.object.PoppedKeys;
import io.raftwood.kv.row.Databases;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.kv.row.RowKeys;
import io.raftwood.kv.row.TreeSize;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.slot.SlotRange;
import io.raftwood.slot.SlotRule;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A query for one page of the search for a name that another slot rule would place in another
 * group.
 *
 * @param slots the group's; none in a search {@link #forTags}
 * @param rule the new one
 * @param from the first row to examine; empty at the start
 */
public record RuleCheck(SlotRange slots, SlotRule rule, Bytes from) {
  static final Layout<RuleCheck> LAYOUT =
      Layout.inFormat(
          1,
          f ->
              new RuleCheck(
                  f.field(RuleCheck::slots, SlotRange.LAYOUT),
                  f.field(RuleCheck::rule, SlotRule.LAYOUT),
                  f.sized(RuleCheck::from)));

  /** The one obstacle that goes away by itself. */
  public static final String TRIMMING = "it is still trimming after a split";

  private static final String MOVES = " would belong to another group";
  private static final Pattern MOVING_NAME = Pattern.compile("' of database (\\d+)" + MOVES + "$");

  private static final int PAGE_BYTES = 1 << 20;
  private static final int ROW_OVERHEAD = 64;
  private static final int SHOWN_BYTES = 64;

  /** Every name that a rule can move has a row in one of these; in ascending order. */
  private static final List<KeyRange> NAMES =
      Stream.of(
              RowKeys.POINTERS,
              Keyspace.SORTED_SET.range(),
              TreeSize.ROWS,
              ObjectKeys.heads(SlotRange.ALL),
              PoppedKeys.MARKS)
          .sorted(Comparator.comparing(KeyRange::from))
          .toList();

  /**
   * The result.
   *
   * @param obstacle what prevents the rule change; empty if this page has nothing
   * @param next where the next page begins; empty if the search is over
   */
  public record Page(String obstacle, Bytes next) {
    public static final Layout<Page> LAYOUT =
        Layout.inFormat(1, f -> new Page(f.text(Page::obstacle), f.sized(Page::next)));
  }

  /**
   * Searches instead for any name with a hash tag, outside the databases that {@code rule} pins.
   */
  public static RuleCheck forTags(SlotRule rule, Bytes from) {
    return new RuleCheck(new SlotRange(0, 0), rule.withHashTags(true), from);
  }

  /** The database of the name that {@code obstacle} is about, unless that is database 0. */
  public static Optional<Integer> databaseOf(String obstacle) {
    return MOVING_NAME
        .matcher(obstacle)
        .results()
        .map(found -> Integer.valueOf(found.group(1)))
        .findAny();
  }

  boolean isForTags() {
    return slots.isEmpty();
  }

  public Query toQuery() {
    return new Query(Family.SWEEP.id(), LAYOUT.encode(this));
  }

  /** A position is the number of a database, followed by the key of a row in it. */
  Page run(StorageView group, SlotRule present) {
    int first = from.isEmpty() ? 0 : from.at(0);
    List<Integer> left =
        Databases.used(group).stream()
            .filter(database -> database >= first)
            .filter(database ->
                isForTags() ? rule.pinOf(database).isEmpty() : canMove(database, present))
            .toList();
    if (left.isEmpty()) {
      return new Page("", Bytes.EMPTY);
    }
    // Foreign rows that the new rule gave back to the group would come to life again.
    if (!isForTags() && Sweeper.progress(group).filter(Sweeper.Progress::trimming).isPresent()) {
      return new Page(TRIMMING, Bytes.EMPTY);
    }
    int database = left.get(0);
    Optional<Page> page =
        isPinnedHere(database, rule)
            ? Optional.empty()
            : search(Databases.in(database, group), database);
    return page.orElseGet(
        () -> new Page("", left.size() > 1 ? Bytes.of(left.get(1)) : Bytes.EMPTY));
  }

  /** Whether the new rule can take a name of {@code database} from the group, or give it one. */
  private boolean canMove(int database, SlotRule present) {
    return present.pinOf(database).isPresent() && rule.pinOf(database).isPresent()
        ? isPinnedHere(database, present) != isPinnedHere(database, rule)
        : !present.in(database).equals(rule.in(database));
  }

  private boolean isPinnedHere(int database, SlotRule under) {
    return under.pinOf(database).stream().anyMatch(slots::contains);
  }

  /** Empty at the end of the database. */
  private Optional<Page> search(StorageView rows, int database) {
    Bytes first = from.isEmpty() ? from : from.slice(1);
    SlotRule within = rule.in(database);
    long bytes = 0;
    for (KeyRange range : NAMES) {
      try (StorageCursor cursor =
          rows.scan(range.from().compareTo(first) < 0 ? new KeyRange(first, range.to()) : range)) {
        while (cursor.next()) {
          Bytes row = cursor.key();
          if (bytes > PAGE_BYTES) {
            return Optional.of(new Page("", Bytes.of(database).concat(row)));
          }
          bytes += row.length() + ROW_OVERHEAD;
          Optional<String> moving = sought(cursor, within);
          if (moving.isPresent()) {
            return Optional.of(new Page(describe(moving.get(), database), Bytes.EMPTY));
          }
        }
      }
    }
    return Optional.empty();
  }

  /** Names the current row's key, table or tree, if it is sought. Only a pin moves a tree. */
  private Optional<String> sought(StorageCursor rows, SlotRule within) {
    Bytes row = rows.key();
    if (TreeSize.ROWS.contains(row)) {
      return isForTags() || slots.contains(TreeSize.placement(within, row))
          ? Optional.empty()
          : Optional.of(quoted("tree", TreeSize.decode(rows.value()).name()));
    }
    return named(row)
        .filter(id -> isSought(id, within))
        .map(id -> quoted(id.kind().inTable() ? "table" : "key", placingName(id)));
  }

  private static Optional<RecordId> named(Bytes row) {
    if (ObjectKeys.isHead(row)) {
      return Optional.of(RecordId.key(ObjectKeys.name(row)));
    }
    if (PoppedKeys.MARKS.contains(row)) {
      return Optional.of(RecordId.key(row.slice(PoppedKeys.MARKS.from().length())));
    }
    return row.at(0) == Keyspace.SORTED_SET.tag() && !RowKeys.isByMember(row)
        ? Optional.empty()
        : Optional.of(RowKeys.recordId(row));
  }

  private boolean isSought(RecordId id, SlotRule within) {
    return isForTags()
        ? within.tagOf(placingName(id)).isPresent()
        : !slots.contains(id.placement(within));
  }

  private static Bytes placingName(RecordId id) {
    return id.kind().inTable() ? id.table() : id.name();
  }

  private static String quoted(String noun, Bytes name) {
    String shown =
        name.slice(0, Math.min(SHOWN_BYTES, name.length())).toUtf8().replaceAll("[^ -~]", "?");
    return "the " + noun + " '" + shown + "'";
  }

  private String describe(String found, int database) {
    return found
        + (database == 0 ? "" : " of database " + database)
        + (isForTags() ? " has one" : MOVES);
  }
}
