package io.raftwood.bench.torture.check;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The check that a backup is a point-in-time snapshot: it must hold a prefix of a chain of records,
 * each written after its predecessor was acknowledged.
 */
public final class BackupCheck {
  private static final String SERIES = "chain";

  private BackupCheck() {}

  /** The name of a record of the chain, counted from 0. */
  public static String link(int number) {
    return SlotNames.name(SERIES, number);
  }

  /** The violation, if any, in a backup that began after {@code acknowledged} records. */
  public static Optional<String> violation(byte[] backup, int acknowledged) {
    List<String> found =
        SlotNames.findIn(backup).stream()
            .filter(name -> name.startsWith(SlotNames.prefix(SERIES)))
            .toList();
    Set<String> distinct = Set.copyOf(found);
    if (distinct.size() < found.size()) {
      return Optional.of((found.size() - distinct.size()) + " records come twice");
    }
    return IntStream.range(0, Math.max(acknowledged, found.size()))
        .filter(number -> !distinct.contains(link(number)))
        .mapToObj(number ->
            "record %d is missing among %d; %d were acknowledged before the backup"
                .formatted(number, found.size(), acknowledged))
        .findFirst();
  }
}
