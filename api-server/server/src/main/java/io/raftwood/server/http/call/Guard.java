package io.raftwood.server.http.call;

import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * A safeguard of a write, with its common misspellings. Unknown parameters are ignored, so a write
 * with one of these names in place of the guard would execute unguarded. docs/api/outcomes.md lists
 * them.
 */
public enum Guard {
  /** The version that a record must have. */
  VERSION("ver", conditions()),
  /** The revision that a record must have. */
  REVISION("the header If-Match, or a condition of /txn", revisions()),
  /** The value that an entry or a property of a tree must have. */
  OLD_VALUE("old_value", conditions()),
  /** The key under which a write is done once. */
  IDEMPOTENCY_KEY(
      "the header Idempotency-Key, or idempotency-key in a line of a batch",
      Set.of("idempotencykey", "xidempotencykey", "idempotentkey", "idempotencytoken")),
  /** The databases that a user is confined to. */
  DATABASES("databases", Set.of("databases", "database", "db", "dbs")),
  /** The channels that a user is confined to. */
  CHANNELS("channels", Set.of("channels", "channel")),
  /** The rule that keeps a user's old password valid. */
  KEEP_OLD("rule=rotate", Set.of("keepold")),
  /** The flag that makes a batch atomic. */
  ATOMIC("atomic", Set.of("atomic", "atomically"));

  /** Bounded because the name is echoed in a header. */
  private static final int NAME_LENGTH_MAX = 32;

  private final String advice;

  @SuppressWarnings("ImmutableEnumChecker") // made by Set.of
  private final Set<String> spellings;

  Guard(String advice, Set<String> spellings) {
    this.advice = advice;
    this.spellings = spellings;
  }

  private static Set<String> revisions() {
    return Set.of("rev", "revision", "ifrev", "ifrevision", "modrevision", "etag", "ifnonematch");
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

  /** Whether {@code name} is a spelling of this guard, ignoring case, hyphens and underscores. */
  public boolean isMeantBy(String name) {
    return name.length() <= NAME_LENGTH_MAX
        && spellings.contains(name.replace("-", "").replace("_", "").toLowerCase(Locale.ROOT));
  }

  /**
   * Checks the parameter {@code names} of a write that lacks this guard.
   *
   * @throws RequestRefusedException when one of them is a misspelling of the guard
   */
  public void refuseMisspelled(List<String> names) {
    for (String name : names) {
      if (isMeantBy(name)) {
        throw new RequestRefusedException(Outcome.MISSPELLED_GUARD, name + ", use " + advice);
      }
    }
  }
}
