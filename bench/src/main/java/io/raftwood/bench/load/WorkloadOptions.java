package io.raftwood.bench.load;

import io.raftwood.bench.wire.Dialect;
import io.raftwood.bench.wire.LoadMix;
import io.raftwood.bench.wire.RequestShape;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that define the workload. */
final class WorkloadOptions {
  @Option(
      names = "--mix",
      defaultValue = "50/50",
      converter = MixConverter.class,
      description = {
        "put, get, or PUTS/GETS in percent (default: 50/50);",
        "get2, hset, zadd, cache-put, cache-get;",
        "range: a range scan of 100 records with a common prefix, with values;",
        "put-range: nine puts per range scan;",
        "batch: requests of 50 puts each, as JSON; batch-binary: the same in the binary format;",
        "txn: one condition and two puts in a transaction;",
        "tree-insert, tree-get or tree-seek: on the tree 'bench', which is loaded with the keys"
      })
  private LoadMix mix;

  @Option(
      names = "--consistency",
      description = "read consistency: linearizable, lease or local (default: the server's)")
  private Optional<String> consistency;

  @Option(names = "--keys", defaultValue = "20000", description = "number of distinct keys (20000)")
  private int keys;

  @Option(
      names = "--distribution",
      defaultValue = "uniform",
      description = "key distribution: uniform or zipf (uniform)")
  private KeyDistribution distribution;

  @Option(names = "--value-bytes", defaultValue = "100", description = "value size in bytes (100)")
  private int valueBytes;

  @Option(names = "--seed", defaultValue = "1", description = "random seed for keys and values (1)")
  private long seed;

  @Option(names = "--database", defaultValue = "0", description = "the database, 0..15 (0)")
  private int database;

  @Option(names = "--no-preload", description = "skip the preload: the keys already exist")
  private boolean withoutPreload;

  /**
   * What the options say, for Raftwood.
   *
   * @throws IllegalArgumentException when a value is out of its range
   */
  LoadPlan.Workload workload() {
    return new LoadPlan.Workload(
        mix,
        new RequestShape(consistency, keys, valueBytes, seed, 1, Optional.empty(), database),
        distribution,
        mix.needsKeys() && !withoutPreload,
        Dialect.HUSTDB);
  }
}
