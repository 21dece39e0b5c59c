package io.raftwood.bench.torture.workload;

import io.raftwood.bench.torture.check.CheckResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * A workload: clients for one kind of data, and their checks. Call {@link #prepare}, run any number
 * of clients concurrently, and, once they have stopped and the cluster has healed, call {@link
 * #finish}, {@link #check} and {@link #keep}.
 */
public interface Workload {
  /** The name on the command line and in reports. */
  String name();

  /**
   * Creates the clients' data on a healthy cluster.
   *
   * @throws IOException if that cannot be done
   */
  default void prepare(Endpoints endpoints) throws IOException {}

  /** The number of clients if this is the only workload. */
  default int clientsAlone() {
    return 5;
  }

  /** The databases that so many {@code clients} want in all groups, without their default pins. */
  default List<Integer> spreadDatabases(int clients) {
    return List.of();
  }

  /** A client; {@code number} is unique within the workload. */
  Client client(Endpoints endpoints, int number);

  /**
   * Completes what clients left half done, and reads all data through every node.
   *
   * @throws IOException if the cluster does not respond
   */
  void finish(Endpoints endpoints) throws IOException;

  /** Runs the checks, which may take up to their time limits. */
  List<CheckResult> check();

  /** Writes what was recorded into files of {@code directory}. */
  void keep(Path directory) throws IOException;

  /** One client of a workload, for one thread. */
  interface Client extends AutoCloseable {
    /**
     * Performs one operation; false if it had no definite response, and the caller should back off.
     */
    boolean step();

    @Override
    void close();
  }
}
