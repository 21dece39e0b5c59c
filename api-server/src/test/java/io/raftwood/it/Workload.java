package io.raftwood.it;

import java.time.Duration;

/** Clients on keys of their own, and the checks of what they saw. See {@link Workloads}. */
interface Workload {
  /** Starts the clients. They end when they are stopped or, with a fixed amount of work, done. */
  RunningClients start() throws Exception;

  /** How long the clients may take to end. */
  Duration limit();

  /** The part of a fixed amount of work that is done, from 0 to 1; 0 if it runs until stopped. */
  default double progress() {
    return 0;
  }

  /** Checks the outcome on a healthy, idle cluster. */
  void verify() throws Exception;
}
