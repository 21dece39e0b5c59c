package io.raftwood.architecture;

import static io.raftwood.architecture.PackageImports.row;

import java.util.List;
import java.util.Map;

/** The rows of {@link PackageImports} for the module {@code bench}. */
final class BenchImports {
  static final Map<String, List<String>> ALLOWED =
      Map.ofEntries(
          row("bench"),
          row("bench.floor", "bench.process", "io.undertow.", "org.rocksdb."),
          row("bench.wire"),
          row("bench.json"),
          row("bench.history", "bench.json"),
          row("bench.process"),
          row("bench.client", "bench.history", "bench.json", "bench.process", "javax.net.ssl."),
          row(
              "bench.load",
              "bench.floor",
              "bench.json",
              "bench.plot",
              "bench.process",
              "bench.client",
              "bench.wire",
              "javax.net.ssl.",
              "org.HdrHistogram.",
              "picocli."),
          row("bench.plot"),
          row(
              "bench.servers",
              "bench.client",
              "bench.load",
              "bench.wire",
              "javax.net.ssl.",
              "picocli."),
          row(
              "bench.watch",
              "bench.servers",
              "bench.client",
              "bench.json",
              "bench.load",
              "bench.wire",
              "picocli."),
          row(
              "bench.compare",
              "bench.servers",
              "bench.load",
              "bench.floor",
              "bench.wire",
              "bench.json",
              "bench.plot",
              "picocli."),
          row(
              "bench.scale",
              "bench.servers",
              "bench.load",
              "bench.wire",
              "bench.json",
              "bench.plot",
              "picocli."),
          row(
              "bench.torture",
              "bench.torture.check",
              "bench.torture.cluster",
              "bench.torture.disk",
              "bench.torture.fault",
              "bench.torture.machine",
              "bench.torture.network",
              "bench.torture.report",
              "bench.torture.timeline",
              "bench.torture.workload",
              "picocli."),
          row("bench.torture.machine"),
          row("bench.torture.network", "bench.torture.machine"),
          row(
              "bench.torture.disk",
              "bench.torture.check",
              "bench.torture.machine",
              "bench.torture.timeline",
              "org.rocksdb."),
          row("bench.torture.timeline"),
          row("bench.torture.check", "bench.json"),
          row(
              "bench.torture.cluster",
              "bench.client",
              "bench.process",
              "bench.torture.check",
              "bench.torture.disk",
              "bench.torture.machine",
              "bench.torture.network",
              "bench.torture.timeline",
              "com.alibaba.fastjson2."),
          row(
              "bench.torture.fault",
              "bench.torture.check",
              "bench.torture.cluster",
              "bench.torture.disk",
              "bench.torture.network",
              "bench.torture.timeline"),
          row(
              "bench.torture.workload",
              "bench.client",
              "bench.history",
              "bench.torture.check",
              "bench.torture.timeline",
              "com.alibaba.fastjson2."),
          row("bench.torture.report", "bench.torture.check", "bench.torture.timeline"),
          row(
              "bench.micro",
              "kv",
              "tree",
              "tree.model",
              "tree.structure",
              "storage",
              "storage.rocksdb",
              "bytes",
              "org.openjdk.jmh."));

  private BenchImports() {}
}
