package io.raftwood.server.http.call;

import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * What keeps a write from doing harm, and the names that people take for it. Unknown parameters are
 * ignored, so a write with one of these names in place of the guard would be done unguarded.
 * docs/api/outcomes.md lists them.
 */
public enum Guard {
  /** The version that a record must have. */
  VERSION("ver", conditions()),
  /** The value that an entry or a property of a tree must have. */
  OLD_VALUE("old_value", conditions()),
  /** The key under which a write is done once. */
  IDEMPOTENCY_KEY(
      "the header Idempotency-Key, or idempotency-key in a line of a batch",
      Set.of("idempotencykey", "xidempotencykey", "idempotentkey", "idempotencytoken")),
  /** That a batch is applied as one. */
  ATOMIC("atomic", Set.of("atomic", "atomically"));

  /** A name comes back in a header. */
  private static final int NAME_LENGTH_MAX = 32;

  private final String advice;

  @SuppressWarnings("ImmutableEnumChecker") // made by Set.of
  private final Set<String> spellings;

  Guard(String advice, Set<String> spellings) {
    this.advice = advice;
    this.spellings = spellings;
  }

  private static Set<String> conditions() {
    return Set.of(
        "ver",
        "vers",
        "version",
        "ifver",
        "ifversion",
        "expectedver",
        "expectedversion",
        "oldver",
        "oldversion",
        "prevversion",
        "oldval",
        "oldvalue",
        "prevvalue",
        "expectedvalue",
        "ifmatch",
        "if",
        "ifnot");
  }

  /** Whether {@code name} is taken for it: case, hyphens and underscores do not count. */
  public boolean isMeantBy(String name) {
    return name.length() <= NAME_LENGTH_MAX
        && spellings.contains(name.replace("-", "").replace("_", "").toLowerCase(Locale.ROOT));
  }

  /**
   * For a write that lacks this guard, and has parameters of these {@code names}.
   *
   * @throws RequestRefusedException when one of them means it
   */
  public void refuseMisspelled(List<String> names) {
    for (String name : names) {
      if (isMeantBy(name)) {
        throw new RequestRefusedException(Outcome.MISSPELLED_GUARD, name + ", use " + advice);
      }
    }
  }
}
