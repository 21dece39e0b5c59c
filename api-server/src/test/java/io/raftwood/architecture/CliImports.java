package io.raftwood.architecture;

import static io.raftwood.architecture.PackageImports.row;

import java.util.List;
import java.util.Map;

/** The rows of {@link PackageImports} for the command line: {@code cli} and below. */
final class CliImports {
  static final Map<String, List<String>> ALLOWED =
      Map.ofEntries(
          row(
              "cli.admin",
              "bytes",
              "cli.call",
              "cli.node",
              "recovery",
              "server.config",
              "server.log",
              "server.recovery",
              "tls",
              "com.alibaba.fastjson2.",
              "picocli."),
          row(
              "cli.dev",
              "bench.compare",
              "bench.load",
              "bench.process",
              "cli.admin",
              "cli.call",
              "cli.node",
              "server.config",
              "picocli."),
          row("cli.manual", "cli.call", "server.config", "picocli."),
          row("cli.node", "bytes", "cli.call", "server.config", "picocli."),
          row(
              "cli",
              "cli.admin",
              "cli.dev",
              "cli.manual",
              "cli.node",
              "server",
              "server.settings",
              "server.config",
              "server.log",
              "cli.call",
              "cli.kv",
              "cli.tree",
              "cli.backup",
              "cli.transfer",
              "cli.cluster",
              "bench.load",
              "bench.compare",
              "bench.scale",
              "bench.torture",
              "bench.torture.cluster",
              "bytes",
              "picocli.",
              // Line editing, history and completion of 'kv shell'.
              "org.jline.",
              "com.alibaba.fastjson2."),
          row(
              "cli.call",
              "server.config",
              "tls",
              "bytes",
              "javax.net.ssl.",
              "picocli.",
              "com.alibaba.fastjson2."),
          row(
              "cli.kv",
              "cli.call",
              "server.config",
              "json",
              "bytes",
              "picocli.",
              "com.alibaba.fastjson2."),
          row("cli.tree", "cli.call", "bytes", "picocli.", "com.alibaba.fastjson2."),
          row("cli.backup", "cli.call", "backup", "bytes", "picocli.", "com.alibaba.fastjson2."),
          row(
              "cli.transfer",
              "redis",
              "redis.syntax",
              "tls",
              "javax.net.ssl.",
              "json",
              "cli.call",
              "cli.backup",
              "backup",
              "kv",
              "tree.model",
              "tree.structure",
              "bytes",
              "picocli.",
              "com.alibaba.fastjson2."),
          row("cli.cluster", "cli.call", "server.config", "tls", "picocli."));

  private CliImports() {}
}
