package io.raftwood.server.client.access;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.user.Login;
import io.raftwood.cluster.user.PasswordHash;
import io.raftwood.cluster.user.Users;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Tracks the use of old passwords, each of which is known by its salt. Thread-safe. */
public final class OldPasswords {
  private final Supplier<Users> users;
  private final LongSupplier nanos;
  private final Map<Bytes, Long> lastUsedNanos = new ConcurrentHashMap<>();
  private volatile Survey survey =
      salts -> CompletableFuture.completedFuture(useHere(salts, List.of()));

  /** Finds the use of passwords, in the order of their salts. */
  @FunctionalInterface
  public interface Survey {
    CompletableFuture<List<PasswordUse>> of(List<Bytes> salts);
  }

  OldPasswords(Supplier<Users> users, LongSupplier nanos) {
    this.users = users;
    this.nanos = nanos;
  }

  /** Notes that a client uses {@code login} now. */
  public void note(Login login) {
    if (login.usesOldPassword()
        && lastUsedNanos.put(login.password().orElseThrow().salt(), nanos.getAsLong()) == null) {
      lastUsedNanos.keySet().removeIf(this::isDropped);
    }
  }

  private boolean isDropped(Bytes salt) {
    return users.get().oldPasswords().stream().map(PasswordHash::salt).noneMatch(salt::equals);
  }

  /** The use at this node, whose open connections have the logins {@code connected}. */
  public List<PasswordUse> useHere(List<Bytes> salts, List<Login> connected) {
    Map<Bytes, Long> connections =
        connected.stream()
            .flatMap(login -> login.password().stream())
            .collect(Collectors.groupingBy(PasswordHash::salt, Collectors.counting()));
    return salts.stream()
        .map(salt ->
            new PasswordUse(connections.getOrDefault(salt, 0L), idleSeconds(salt), List.of()))
        .toList();
  }

  private Optional<Long> idleSeconds(Bytes salt) {
    return Optional.ofNullable(lastUsedNanos.get(salt))
        .map(last -> TimeUnit.NANOSECONDS.toSeconds(nanos.getAsLong() - last));
  }

  /** Extends {@link #useOf} to the Redis ports and the other nodes, which are set up later. */
  public void surveyBy(Survey cluster) {
    survey = cluster;
  }

  /** The use of each of {@code passwords}. */
  public CompletableFuture<List<PasswordUse>> useOf(List<PasswordHash> passwords) {
    return passwords.isEmpty()
        ? CompletableFuture.completedFuture(List.of())
        : survey.of(passwords.stream().map(PasswordHash::salt).toList());
  }
}
