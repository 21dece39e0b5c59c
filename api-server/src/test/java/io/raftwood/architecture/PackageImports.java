package io.raftwood.architecture;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Who may import whom. Every package of Raftwood is a row; what a row does not name is forbidden.
 * The JDK is open to all, the package itself too.
 */
final class PackageImports extends ArchCondition<JavaClass> {
  private static final String ROOT = "io.raftwood.";

  /** Packages below {@link #ROOT} by their short names, libraries by a prefix with a dot. */
  private static final Map<String, List<String>> ALLOWED =
      Map.ofEntries(
          row("bytes"),
          row("memory"),
          row("storage", "bytes", "memory"),
          row("storage.log", "storage", "net.jpountz."),
          // slf4j-api: RocksDB's own log is handed to it.
          row("storage.rocksdb", "storage", "bytes", "memory", "org.rocksdb.", "org.slf4j."),
          row("change", "bytes", "memory"),
          row("lua"),
          row("lua.library", "lua"),
          row(
              "raft.apply",
              "bytes",
              "change",
              "memory",
              "raft",
              "raft.entry",
              "raft.failure",
              "raft.machine",
              "raft.transaction",
              "storage"),
          row("raft.entry", "bytes", "raft"),
          row("raft.failure"),
          row("raft.machine", "bytes", "change", "memory", "raft", "raft.transaction", "storage"),
          row("raft.queue", "bytes", "memory", "raft", "raft.entry", "raft.failure"),
          row(
              "raft.time",
              "bytes",
              "peer",
              "raft",
              "raft.apply",
              "raft.entry",
              "raft.failure",
              "raft.queue",
              "org.slf4j."),
          row("raft.transaction", "bytes", "raft", "raft.entry"),
          row("raft", "bytes"),
          row("peer", "bytes"),
          row("peer.tls", "peer", "tls", "io.netty.", "javax.net.ssl.", "org.slf4j."),
          row("tls", "javax.net.ssl.", "javax.security.auth.", "org.slf4j."),
          row(
              "raft.jraft.patch",
              "memory",
              "peer.tls",
              "raft",
              "com.alipay.",
              "com.google.protobuf.",
              "io.netty.",
              "org.slf4j."),
          row(
              "raft.jraft.log",
              "raft",
              "raft.jraft.patch",
              "storage",
              "storage.log",
              "com.alipay.",
              "com.google.protobuf.",
              "org.slf4j."),
          row(
              "raft.jraft.request",
              "bytes",
              "peer",
              "raft.jraft.patch",
              "raft.queue",
              "com.alipay.",
              "com.google.protobuf."),
          row(
              "raft.jraft.snapshot",
              "bytes",
              "raft",
              "raft.apply",
              "raft.entry",
              "raft.jraft.patch",
              "raft.queue",
              "storage",
              "com.alipay.",
              "com.google.protobuf.",
              "org.slf4j."),
          // protobuf: JRaft's messages; RocksDB: its exception tells damage.
          row(
              "raft.jraft",
              "bytes",
              "change",
              "memory",
              "peer",
              "peer.tls",
              "raft",
              "raft.apply",
              "raft.entry",
              "raft.failure",
              "raft.jraft.log",
              "raft.jraft.patch",
              "raft.jraft.request",
              "raft.jraft.snapshot",
              "raft.machine",
              "raft.queue",
              "raft.time",
              "storage",
              "com.alipay.",
              "com.google.protobuf.",
              "io.netty.",
              "io.netty.",
              "org.rocksdb.",
              "org.slf4j."),
          row(
              "backup",
              "bytes",
              "raft",
              "raft.apply",
              "raft.entry",
              "raft.failure",
              "raft.machine",
              "storage"),
          row("kv", "bytes", "raft", "raft.failure"),
          row("kv.compare", "bytes", "kv", "raft", "raft.failure"),
          row("kv.scan", "bytes", "kv", "raft", "raft.failure"),
          row(
              "kv.machine",
              "backup",
              "bytes",
              "change",
              "kv",
              "raft",
              "raft.apply",
              "raft.machine",
              "raft.transaction",
              "storage",
              "net.jpountz."),
          row("redis", "bytes", "kv", "raft", "raft.transaction"),
          row("pubsub", "bytes", "change", "kv", "raft", "raft.failure", "redis", "watch"),
          row(
              "pubsub.machine",
              "bytes",
              "change",
              "pubsub",
              "raft",
              "raft.machine",
              "redis",
              "storage"),
          row("redis.script", "bytes", "lua", "lua.library", "memory", "redis", "org.slf4j."),
          row("redis.syntax", "bytes", "kv", "raft", "redis", "redis.script"),
          row("redis.codec", "bytes", "kv", "raft", "redis"),
          row(
              "redis.blocking",
              "bytes",
              "kv",
              "peer",
              "raft",
              "raft.failure",
              "redis",
              "redis.codec",
              "redis.syntax",
              "routing",
              "org.slf4j."),
          row(
              "redis.store",
              "bytes",
              "kv",
              "kv.scan",
              "raft",
              "raft.failure",
              "raft.transaction",
              "redis",
              "redis.blocking",
              "redis.codec",
              "redis.syntax"),
          row(
              "redis.machine",
              "bytes",
              "change",
              "kv",
              "kv.machine",
              "raft",
              "raft.apply",
              "raft.machine",
              "raft.transaction",
              "redis",
              "redis.codec",
              "redis.script",
              "redis.syntax",
              "pubsub",
              "pubsub.machine",
              "lua",
              "memory",
              "storage"),
          row("cache", "raft", "raft.failure", "bytes"),
          row("cache.machine", "bytes", "cache", "change", "raft", "raft.machine", "storage"),
          row(
              "cluster.command",
              "bytes",
              "cluster",
              "cluster.formation",
              "cluster.user",
              "peer",
              "raft"),
          row("cluster.formation", "bytes", "cluster", "peer"),
          row(
              "cluster.machine",
              "bytes",
              "cluster",
              "cluster.command",
              "cluster.formation",
              "cluster.placement",
              "cluster.user",
              "peer",
              "raft",
              "raft.machine",
              "storage"),
          row("cluster.placement", "raft", "cluster", "cluster.command", "cluster.formation"),
          row(
              "cluster.growth",
              "bytes",
              "cluster",
              "cluster.command",
              "cluster.formation",
              "cluster.placement",
              "raft"),
          row("cluster.user", "bytes", "cluster", "javax.crypto."),
          // javax.crypto: hashes of passwords; at the edge also keyed hashes and RSA.
          row("cluster", "bytes", "peer", "raft"),
          row(
              "admin",
              "cluster.growth",
              "bytes",
              "cluster",
              "cluster.command",
              "cluster.placement",
              "cluster.user",
              "peer",
              "raft",
              "raft.failure"),
          row(
              "routing",
              "bytes",
              "kv",
              "peer",
              "raft",
              "raft.entry",
              "raft.failure",
              "raft.queue",
              "raft.transaction",
              "org.slf4j."),
          row(
              "watch",
              "bytes",
              "change",
              "cluster",
              "peer",
              "raft",
              "raft.apply",
              "raft.failure",
              "org.slf4j."),
          row(
              "membership.level",
              "admin",
              "bytes",
              "cluster",
              "cluster.command",
              "cluster.machine",
              "peer",
              "raft",
              "raft.entry",
              "raft.failure",
              "org.slf4j."),
          row(
              "membership.meta",
              "bytes",
              "cluster",
              "cluster.command",
              "cluster.formation",
              "cluster.machine",
              "cluster.user",
              "membership.level",
              "peer",
              "raft",
              "raft.failure"),
          row(
              "membership.report",
              "admin",
              "bytes",
              "cluster",
              "membership.meta",
              "peer",
              "raft",
              "org.slf4j."),
          row(
              "membership.join",
              "bytes",
              "cluster",
              "cluster.command",
              "cluster.formation",
              "membership.level",
              "membership.meta",
              "membership.report",
              "peer",
              "raft",
              "storage",
              "org.slf4j."),
          row(
              "membership.placement",
              "cluster.growth",
              "admin",
              "bytes",
              "cluster",
              "cluster.command",
              "cluster.placement",
              "membership.meta",
              "membership.report",
              "peer",
              "raft",
              "raft.apply",
              "raft.failure",
              "org.slf4j."),
          row(
              "membership.cache",
              "admin",
              "cluster",
              "cluster.command",
              "membership.join",
              "membership.meta",
              "membership.report",
              "raft",
              "storage",
              "org.slf4j."),
          row(
              "membership.check",
              "admin",
              "bytes",
              "cluster",
              "membership.meta",
              "membership.placement",
              "peer",
              "raft",
              "raft.apply",
              "raft.entry",
              "raft.failure"),
          row(
              "recovery",
              "bytes",
              "cluster",
              "cluster.command",
              "cluster.formation",
              "peer",
              "raft",
              "raft.entry",
              "raft.failure"),
          row("tree.model", "bytes", "raft"),
          row("tree.structure", "tree.model", "raft", "storage", "bytes"),
          row(
              "tree",
              "backup",
              "bytes",
              "change",
              "raft",
              "raft.apply",
              "raft.machine",
              "raft.transaction",
              "storage",
              "tree.model",
              "tree.structure"),
          row("json", "bytes", "com.alibaba.fastjson2."));

  PackageImports() {
    super("import only what PackageImports lists for their package");
  }

  static Map.Entry<String, List<String>> row(String name, String... allowed) {
    return Map.entry(name, List.of(allowed));
  }

  @Override
  public void check(JavaClass type, ConditionEvents events) {
    String own = shortName(type.getPackageName());
    List<String> allowed =
        Stream.of(ALLOWED, ServerImports.ALLOWED, CliImports.ALLOWED, BenchImports.ALLOWED)
            .filter(module -> module.containsKey(own))
            .map(module -> module.get(own))
            .findFirst()
            .orElse(null);
    if (allowed == null) {
      String message = type.getName() + " is in a package that PackageImports does not list";
      events.add(SimpleConditionEvent.violated(type, message));
      return;
    }
    for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
      JavaClass target = dependency.getTargetClass().getBaseComponentType();
      if (!isAllowed(type.getPackageName(), target, allowed)) {
        events.add(SimpleConditionEvent.violated(dependency, dependency.getDescription()));
      }
    }
  }

  private static boolean isAllowed(String own, JavaClass target, List<String> allowed) {
    String name = target.getPackageName();
    if (name.equals(own) || name.isEmpty() || name.startsWith("java.")) {
      return true;
    }
    if (name.startsWith(ROOT)) {
      return allowed.contains(shortName(name));
    }
    return allowed.stream()
        .anyMatch(prefix -> prefix.endsWith(".") && (name + ".").startsWith(prefix));
  }

  private static String shortName(String packageName) {
    return packageName.startsWith(ROOT) ? packageName.substring(ROOT.length()) : packageName;
  }
}
