package io.raftwood.cluster.growth;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Tells an operator what splits would do to applications, and what to do about it. Pure. */
public record GrowthAdvice(Survey survey) {
  /** A smaller database is no burden for a group, whatever its share. */
  private static final long LARGE_BYTES = 64 << 20;

  /**
   * Why a split at {@code cut} is refused, with a remedy for each kind of {@code broken} request.
   */
  String refusal(int cut, List<SeenRequest> broken) {
    return ("a split at slot %d would break requests that use keys on both sides: %s. %s."
            + " Or use --force, and let them fail")
        .formatted(
            cut,
            SeenRequest.describe(broken),
            broken.stream().map(this::remedy).distinct().collect(Collectors.joining(". ")));
  }

  private String remedy(SeenRequest request) {
    if (request.databases().equals(List.of(0))) {
      return "Database 0 cannot be pinned: move the application to another database ('raftwood"
          + " export --database 0', 'raftwood import --to-database N', and /db/N/ in the URL of"
          + " HTTP clients), or give such keys a common hash tag ('raftwood admin hash-tags');"
          + " then run"
          + " 'raftwood admin guard clear --database 0'";
    }
    int database = request.databases().get(request.databases().size() - 1);
    List<SeenRequest> across = survey.guard().acrossDatabases(database);
    if (!across.isEmpty()) {
      return remedyAcross(request.isPinnable() ? across.get(0) : request);
    }
    if (survey.census().of(database).size() > 1) {
      return ("Database %d has data in several groups, and a pin moves none: export it, empty it,"
              + " pin it and import it again")
          .formatted(database);
    }
    return "Pin the database first: 'raftwood admin databases pin " + database + "'";
  }

  private static String remedyAcross(SeenRequest request) {
    return "Stop using databases %s in one request and run 'raftwood admin guard clear --database %d'%s"
        .formatted(
            joined(request.databases()),
            request.databases().get(request.databases().size() - 1),
            request.databases().contains(0)
                ? ""
                : ", or pin them to one slot ('raftwood admin databases pin N --slot SLOT')");
  }

  /** What the operator should know before the splits, if the survey has their pins. */
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    survey.guard().warning().ifPresent(warnings::add);
    Map<Integer, Integer> pins = survey.map().sharding().rule().pins();
    List<Integer> used =
        survey.census().usages().stream().map(DatabaseUsage::database).distinct().sorted().toList();
    List<Integer> scattered = used.stream().filter(n -> n != 0 && !pins.containsKey(n)).toList();
    if (survey.map().dataGroups().size() == 1 && !scattered.isEmpty()) {
      warnings.add(
          "these databases will be spread over the groups, and can then be pinned only by"
              + " reloading them: "
              + joined(scattered));
    }
    long total = used.stream().mapToLong(survey::databaseBytes).sum();
    for (int database : used) {
      long bytes = survey.databaseBytes(database);
      if (pins.containsKey(database) && bytes > Math.max(LARGE_BYTES, total / 2)) {
        warnings.add(
            "database %d has %d %% of the databases' data, and its pin keeps it in one group"
                .formatted(database, 100 * bytes / total));
      }
    }
    return warnings;
  }

  static String joined(List<Integer> databases) {
    return databases.stream().map(String::valueOf).collect(Collectors.joining(", "));
  }
}
