package io.raftwood.bench.load;

import io.raftwood.bench.wire.Dialect;
import io.raftwood.bench.wire.LoadMix;
import io.raftwood.bench.wire.RequestShape;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that say what the requests are. */
final class WorkloadOptions {
  @Option(
      names = "--mix",
      defaultValue = "50/50",
      converter = MixConverter.class,
      description = {
        "put, get, or PUTS/GETS in percent (default: 50/50);",
        "get2, hset, zadd, cache-put, cache-get;",
        "range: the hundred records whose keys begin alike, with values;",
        "put-range: nine puts to one range;",
        "batch: requests of 50 puts each, as JSON; batch-binary: the same in the binary form;",
        "txn: a look at a record, then puts of two as one;",
        "tree-insert, tree-get or tree-seek: on the tree 'bench', which is loaded with the keys"
      })
  private LoadMix mix;

  @Option(
      names = "--consistency",
      description = "of the gets: linearizable, lease or local (default: the server's)")
  private Optional<String> consistency;

  @Option(names = "--keys", defaultValue = "20000", description = "different keys (20000)")
  private int keys;

  @Option(
      names = "--distribution",
      defaultValue = "uniform",
      description = "of the keys: uniform, or zipf: a few often, most seldom (uniform)")
  private KeyDistribution distribution;

  @Option(names = "--value-bytes", defaultValue = "100", description = "size of a value (100)")
  private int valueBytes;

  @Option(
      names = "--seed",
      defaultValue = "1",
      description = "of keys and values; the same seed draws the same keys again (1)")
  private long seed;

  @Option(names = "--no-preload", description = "keys are there: neither put nor load them first")
  private boolean withoutPreload;

  /**
   * What the options say, for Raftwood.
   *
   * @throws IllegalArgumentException when a value is out of its range
   */
  LoadPlan.Workload workload() {
    return new LoadPlan.Workload(
        mix,
        new RequestShape(consistency, keys, valueBytes, seed),
        distribution,
        mix.needsKeys() && !withoutPreload,
        Dialect.HUSTDB);
  }
}
