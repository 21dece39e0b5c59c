package io.raftwood.server.http;

import io.raftwood.server.client.settings.AccessSettings;
import io.raftwood.server.client.settings.HttpLimits;
import io.raftwood.server.client.settings.HttpSettings;
import io.raftwood.server.client.settings.HttpTimeouts;
import io.raftwood.server.client.settings.HttpsSettings;
import io.raftwood.server.client.settings.HustdbDialect;
import io.raftwood.server.client.settings.TreeSettings;
import io.raftwood.server.client.settings.WatchSettings;
import io.raftwood.tree.model.Fanout;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** The settings of a {@link TestServer}, which listens on a free port of the loopback address. */
public record TestHttpSettings(
    int ioThreads,
    HttpLimits limits,
    HttpTimeouts timeouts,
    HustdbDialect dialect,
    TreeSettings trees,
    AccessSettings access,
    Duration slow,
    Optional<HttpsSettings> https,
    WatchSettings watch) {

  TestHttpSettings() {
    this(
        2,
        HttpLimits.DEFAULT,
        HttpTimeouts.DEFAULT,
        HustdbDialect.DEFAULT,
        new TreeSettings(false, Fanout.DEFAULT),
        new AccessSettings(false, 600_000, Optional.empty()),
        Duration.ofSeconds(1),
        Optional.empty(),
        WatchSettings.DEFAULT);
  }

  public TestHttpSettings withIoThreads(int other) {
    return new TestHttpSettings(
        other, limits, timeouts, dialect, trees, access, slow, https, watch);
  }

  public TestHttpSettings with(HttpLimits other) {
    return new TestHttpSettings(
        ioThreads, other, timeouts, dialect, trees, access, slow, https, watch);
  }

  public TestHttpSettings with(HttpTimeouts other) {
    return new TestHttpSettings(
        ioThreads, limits, other, dialect, trees, access, slow, https, watch);
  }

  public TestHttpSettings with(HustdbDialect other) {
    return new TestHttpSettings(
        ioThreads, limits, timeouts, other, trees, access, slow, https, watch);
  }

  public TestHttpSettings with(TreeSettings other) {
    return new TestHttpSettings(
        ioThreads, limits, timeouts, dialect, other, access, slow, https, watch);
  }

  public TestHttpSettings with(AccessSettings other) {
    return new TestHttpSettings(
        ioThreads, limits, timeouts, dialect, trees, other, slow, https, watch);
  }

  public TestHttpSettings withSlow(Duration other) {
    return new TestHttpSettings(
        ioThreads, limits, timeouts, dialect, trees, access, other, https, watch);
  }

  public TestHttpSettings with(HttpsSettings other) {
    return new TestHttpSettings(
        ioThreads, limits, timeouts, dialect, trees, access, slow, Optional.of(other), watch);
  }

  public TestHttpSettings with(WatchSettings other) {
    return new TestHttpSettings(
        ioThreads, limits, timeouts, dialect, trees, access, slow, https, other);
  }

  public HttpSettings build() {
    return new HttpSettings(
        "127.0.0.1", 0, ioThreads, limits, timeouts, dialect, trees, access, slow, https, watch);
  }

  /** With passwords, and the token for the first user in {@code directory}. */
  public TestHttpSettings withSetupIn(Path directory) {
    return with(
        new AccessSettings(true, 1_000, Optional.empty(), Set.of(), Optional.of(directory)));
  }
}
