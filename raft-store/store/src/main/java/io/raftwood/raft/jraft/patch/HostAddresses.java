package io.raftwood.raft.jraft.patch;

import io.netty.util.NetUtil;
import io.raftwood.concurrent.Daemons;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The last known addresses of the peers' host names. Bolt 1.6.12 looks a name up for each
 * connection, on a thread that may hold a replica's lock, and fails without DNS. Here each use
 * starts a lookup in the background, and one that fails changes nothing. Thread-safe.
 */
final class HostAddresses {
  static final HostAddresses OF_PEERS =
      new HostAddresses(
          InetAddress::getAllByName,
          Executors.newCachedThreadPool(Daemons.named("dns-lookup")),
          Duration.ofSeconds(1));

  private final Resolver resolver;
  private final Executor lookups;
  private final Duration patience;
  private final Map<String, Host> hosts = new ConcurrentHashMap<>();

  interface Resolver {
    InetAddress[] resolve(String host) throws UnknownHostException;
  }

  /** {@code patience} is how long a name's very first lookup is awaited. */
  HostAddresses(Resolver resolver, Executor lookups, Duration patience) {
    this.resolver = resolver;
    this.lookups = lookups;
    this.patience = patience;
  }

  /** The address to connect to; it still has its name, by which TLS checks the peer. */
  InetAddress of(String name) throws UnknownHostException {
    if (NetUtil.isValidIpV4Address(name) || NetUtil.isValidIpV6Address(name)) {
      return InetAddress.getByName(name);
    }
    Host host = lookUp(name);
    host.first.join();
    return host.addresses.stream()
        .findFirst()
        .orElseThrow(() -> new UnknownHostException(host.failure));
  }

  /** All known addresses of {@code name}. Never waits. */
  List<InetAddress> known(String name) {
    return lookUp(name).addresses;
  }

  private Host lookUp(String name) {
    Host host = hosts.computeIfAbsent(name, Host::new);
    if (host.busy.compareAndSet(false, true)) {
      lookups.execute(host::resolve);
    }
    return host;
  }

  private final class Host {
    final String name;
    final AtomicBoolean busy = new AtomicBoolean();
    final CompletableFuture<Void> first =
        new CompletableFuture<Void>()
            .completeOnTimeout(null, patience.toMillis(), TimeUnit.MILLISECONDS);
    volatile List<InetAddress> addresses = List.of();
    volatile String failure;

    Host(String name) {
      this.name = name;
      failure = name + ": no response from DNS yet";
    }

    void resolve() {
      try {
        addresses = List.of(resolver.resolve(name));
      } catch (UnknownHostException e) {
        failure = e.getMessage();
      } finally {
        busy.set(false);
        first.complete(null);
      }
    }
  }
}
