package io.raftwood.tls;

import io.raftwood.concurrent.Daemons;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Ends connections whose peer would be refused in a new handshake: its authority was removed, or a
 * certificate of its chain has expired. TLS checks a chain once, and in a resumed session not at
 * all. Thread-safe.
 */
public final class OpenConnections {
  private static final ScheduledExecutorService TIMER = timer();

  /**
   * How many sweeps in a row spare a connection whose authority is missing. A file that is being
   * written may lack it for a moment, and that must not cut the nodes off from each other.
   */
  private static final int GRACE_SWEEPS = 3;

  private final Supplier<Authorities> authorities;
  private final Runnable onRefusal;
  private final Map<Connection, Trust> connections = new ConcurrentHashMap<>();
  private final AtomicBoolean sweepDue = new AtomicBoolean();

  private record Connection(
      X509Certificate[] chain,
      boolean ofClient,
      BooleanSupplier open,
      Consumer<CertificateException> close) {}

  /**
   * The result of a validation. It stands until the authorities change or the chain expires.
   *
   * @param failures how many validations have failed since
   */
  private record Trust(Authorities by, Instant until, int failures) {}

  OpenConnections(Supplier<Authorities> authorities, Runnable onRefusal) {
    this.authorities = authorities;
    this.onRefusal = onRefusal;
  }

  /**
   * Validates the peer's chain now, and keeps doing so while the connection is {@code open}.
   *
   * @param ofClient whether the peer is the client
   * @param close ends the connection; called once at most, on another thread
   * @throws CertificateException when the chain is not trusted now
   */
  public void follow(
      Certificate[] chain,
      boolean ofClient,
      BooleanSupplier open,
      Consumer<CertificateException> close)
      throws CertificateException {
    Connection connection =
        new Connection(
            Arrays.copyOf(chain, chain.length, X509Certificate[].class), ofClient, open, close);
    connections.put(connection, validate(connection, authorities.get(), Instant.now()));
    schedule();
  }

  private Trust validate(Connection connection, Authorities by, Instant now)
      throws CertificateException {
    try {
      // The key exchange as TLS 1.3 names it.
      if (connection.ofClient()) {
        by.pkix().checkClientTrusted(connection.chain(), "UNKNOWN");
      } else {
        by.pkix().checkServerTrusted(connection.chain(), "UNKNOWN");
      }
      return new Trust(by, by.validUntil(connection.chain(), now), 0);
    } catch (CertificateException e) {
      onRefusal.run();
      throw e;
    }
  }

  /** Forgets the connections that are closed, and closes those that are not trusted {@code now}. */
  synchronized void sweep(Instant now) {
    connections.keySet().removeIf(connection -> !connection.open().getAsBoolean());
    Authorities newest = authorities.get();
    connections.forEach((connection, trust) -> {
      boolean expired = now.isAfter(trust.until());
      if (trust.by().sameAs(newest) && !expired && trust.failures() == 0) {
        return;
      }
      try {
        connections.put(connection, validate(connection, newest, now));
      } catch (CertificateException e) {
        if (expired || trust.failures() == GRACE_SWEEPS) {
          connections.remove(connection);
          connection.close().accept(e);
        } else {
          connections.put(connection, new Trust(trust.by(), trust.until(), trust.failures() + 1));
        }
      }
    });
  }

  /** The timer runs only while there are connections, so nobody has to stop it. */
  private void schedule() {
    if (!connections.isEmpty() && sweepDue.compareAndSet(false, true)) {
      TIMER.schedule(this::tick, 1, TimeUnit.SECONDS);
    }
  }

  private void tick() {
    sweepDue.set(false);
    try {
      sweep(Instant.now());
    } finally {
      schedule();
    }
  }

  private static ScheduledExecutorService timer() {
    return new ScheduledThreadPoolExecutor(1, Daemons.named("tls-trust"));
  }
}
