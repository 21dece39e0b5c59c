package io.raftwood.server.http.call;

import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import java.util.List;

/**
 * The parameter {@code db}. Only Redis' endpoints choose a database by it: an older node would
 * ignore it on the others, and use database 0. Methods throw {@link RequestRefusedException}.
 */
public final class DatabaseParameter {
  public static final String NAME = "db";

  /** The admin API has the second name. */
  public static final List<String> NAMES = List.of(NAME, "database");

  private DatabaseParameter() {}

  /** Refuses a query whose {@code db} is not the database of {@code call}. */
  public static void check(ApiExchange call, RawQuery query) {
    for (String name : NAMES) {
      if (query.repeats(name)) {
        throw new RequestRefusedException(Outcome.DUPLICATE_PARAMETER, name);
      }
      query.first(name).ifPresent(given -> check(call, given));
    }
  }

  /** Refuses {@code given} unless it is the number of the database of {@code call}. */
  public static void check(ApiExchange call, String given) {
    if (!given.equals(Integer.toString(call.database()))) {
      throw new RequestRefusedException(
          Outcome.WRONG_DATABASE,
          "the request is in database " + call.database() + ", use /db/N/ instead of db");
    }
  }
}
