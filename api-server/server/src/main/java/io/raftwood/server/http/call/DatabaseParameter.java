package io.raftwood.server.http.call;

import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;

/**
 * The parameter {@code db}. Only Redis' endpoints choose a database by it: an older node would
 * ignore it on the others, and use database 0. Methods throw {@link RequestRefusedException}.
 */
public final class DatabaseParameter {
  public static final String NAME = "db";

  private DatabaseParameter() {}

  /** Refuses a query whose {@code db} is not the database of {@code call}. */
  public static void check(ApiExchange call, RawQuery query) {
    if (query.repeats(NAME)) {
      throw new RequestRefusedException(Outcome.DUPLICATE_PARAMETER, NAME);
    }
    query.first(NAME).ifPresent(given -> check(call, given));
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
