package io.raftwood.it.workload;

import io.raftwood.it.RunningClients;
import java.time.Duration;
import java.util.Optional;

/** Clients on keys of their own, and the checks of what they saw. See {@link Workloads}. */
public interface Workload {
  /** Starts the clients. They end when they are stopped or, with a fixed amount of work, done. */
  RunningClients start() throws Exception;

  /** How long the clients may take to end. */
  Duration limit();

  /** Its fixed amount of work; empty if it runs until it is stopped. */
  default Optional<Progress> progress() {
    return Optional.empty();
  }

  /** Checks the outcome on a healthy, idle cluster. */
  void verify() throws Exception;
}
