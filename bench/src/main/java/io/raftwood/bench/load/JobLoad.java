package io.raftwood.bench.load;

/** A job queue on Redis commands, with a connection for each producer and each worker. */
public enum JobLoad {
  /** {@code LPUSH} to workers that wait in {@code BRPOP}. */
  LIST(4, 20),
  /** One job at a time, to one worker that waits in {@code BRPOP}. */
  LONE(1, 1),
  /** Like {@link #LIST}, but the workers begin when all jobs of a batch have been pushed. */
  BACKLOG(20, 20),
  /** {@code BLMOVE} to a list of the worker, and {@code LREM} when the job is done. */
  MOVE(4, 20),
  /** {@code XADD}, {@code XREADGROUP} and {@code XACK}. */
  STREAM(4, 20),
  /** Three calls of a Lua script for each job; idle workers wait in {@code BZPOPMIN}. */
  SCRIPT(8, 32);

  final int producers;
  final int workers;

  JobLoad(int producers, int workers) {
    this.producers = producers;
    this.workers = workers;
  }

  public int connections() {
    return producers + workers;
  }
}
