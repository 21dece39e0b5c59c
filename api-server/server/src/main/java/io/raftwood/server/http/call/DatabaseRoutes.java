package io.raftwood.server.http.call;

import io.raftwood.server.client.Outcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the endpoint of a request, in the database that its path or its login names. Immutable,
 * thread-safe.
 */
public final class DatabaseRoutes {
  private static final String PREFIX = "/db/";

  private static final Set<OutcomeGroup> WITHOUT_DATA =
      Set.of(OutcomeGroup.SERVICE, OutcomeGroup.CONSOLE, OutcomeGroup.NONE);

  private final Routes plain;

  /** By the number of their database, as a path or a login has it. */
  private final Map<String, Routes> named = new HashMap<>();

  /**
   * Serves {@code plain} to requests that name no database.
   *
   * @param byDatabase what a request that names one can reach
   */
  public DatabaseRoutes(List<Route> plain, List<List<Route>> byDatabase) {
    this.plain = new Routes(plain);
    for (int database = 0; database < byDatabase.size(); database++) {
      int number = database;
      named.put(
          Integer.toString(number),
          new Routes(byDatabase.get(number).stream().map(route -> route.in(number)).toList()));
    }
  }

  /**
   * The endpoint for a decoded path; one that refuses if there is none.
   *
   * @param login the number of the database in the request's login
   */
  public Route find(String path, Optional<String> login) {
    int end = path.startsWith(PREFIX) ? path.indexOf('/', PREFIX.length()) : -1;
    Routes routes = end < 0 ? null : named.get(path.substring(PREFIX.length(), end));
    if (routes == null) {
      return login.isPresent() ? byLogin(path, login.get()) : plain.find(path);
    }
    Route route = routes.find(path.substring(end));
    return login.isEmpty() || routes.equals(named.get(login.get()))
        ? route
        : refusing(route, "the login and the path name different ones");
  }

  private Route byLogin(String path, String database) {
    Route other = plain.find(path);
    if (!named.containsKey(database)) {
      return refusing(other, "the login names none from 0 to 15");
    }
    Route route = named.get(database).find(path);
    if (route.database().isPresent()) {
      return route;
    }
    // Any other request, such as an import, could use another database.
    return WITHOUT_DATA.contains(other.family())
        ? other
        : refusing(other, "this endpoint takes no login with a database");
  }

  /** A copy of {@code route} that refuses the database of a request. */
  public static Route refusing(Route route, String why) {
    return route.refusing(Reply.of(Outcome.WRONG_DATABASE, why));
  }

  /** The endpoints of requests that name no database. */
  public Routes plain() {
    return plain;
  }

  /** The endpoints of requests that name {@code database}. */
  public Routes in(int database) {
    return named.get(Integer.toString(database));
  }
}
