package io.raftwood.server.client.access;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.user.Login;
import io.raftwood.cluster.user.PasswordHash;
import io.raftwood.cluster.user.UserRecord;
import io.raftwood.cluster.user.Users;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The password check for {@code Authorization} headers. A header that was verified before costs one
 * keyed hash; any other costs the slow password hash on {@link PasswordWork}, even for an unknown
 * user, so that timing reveals nothing. Repeated failures are throttled. Thread-safe; never blocks.
 */
public final class CredentialCheck {
  /** The capacity of the cache of verified headers. */
  private static final int REMEMBERED_MAX = 1024;

  private static final String MAC = "HmacSHA256";
  private static final CompletableFuture<Optional<Login>> NOBODY =
      CompletableFuture.completedFuture(Optional.empty());

  private final Supplier<Users> users;
  private final PasswordWork work;
  private final Supplier<PasswordHash> decoy;
  private final Mac mac;
  private final WrongPasswords wrong;
  private final OldPasswords old;
  private final PendingLogins tries = new PendingLogins();
  private final Map<Bytes, Verified> remembered = new ConcurrentHashMap<>();
  private final Map<Bytes, CompletableFuture<Optional<Login>>> inFlight = new ConcurrentHashMap<>();

  /**
   * A verified header.
   *
   * @param usersVersion the version of the user list in which {@code login} was valid
   */
  private record Verified(long usersVersion, Login login) {}

  /**
   * Checks against {@code users}.
   *
   * @param iterations what the check of an unknown user's password costs
   */
  public CredentialCheck(Supplier<Users> users, PasswordWork work, int iterations) {
    this(users, work, iterations, System::nanoTime);
  }

  CredentialCheck(Supplier<Users> users, PasswordWork work, int iterations, LongSupplier nanos) {
    this.wrong = new WrongPasswords(nanos);
    this.old = new OldPasswords(users, nanos);
    this.users = users;
    this.work = work;
    SecureRandom random = new SecureRandom();
    byte[] key = new byte[PasswordHash.HASH_BYTES];
    random.nextBytes(key);
    this.mac = keyed(new SecretKeySpec(key, MAC));
    this.decoy =
        () ->
            new PasswordHash(
                iterations,
                Bytes.wrap(new byte[PasswordHash.SALT_BYTES]),
                Bytes.wrap(new byte[PasswordHash.HASH_BYTES]));
  }

  private static Mac keyed(Key key) {
    try {
      Mac mac = Mac.getInstance(MAC);
      mac.init(key);
      return mac;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java has " + MAC, e);
    }
  }

  public OldPasswords oldPasswords() {
    return old;
  }

  /** The number of cached verified headers. */
  int remembered() {
    return remembered.size();
  }

  /** Like {@link #user(String, Bytes)}, for a name and password that came without a header. */
  CompletableFuture<Optional<Login>> user(String name, Bytes password, Bytes client) {
    return UserRecord.isName(name) ? user(BasicCredentials.header(name, password), client) : NOBODY;
  }

  /**
   * The user that {@code header} of {@code client} names, if the password is right. Complete on
   * return if it was right before. Fails with {@link io.raftwood.raft.failure.OverloadedException},
   * or {@link RequestRefusedException} when too many were wrong, or when no user matches and the
   * user list is not {@linkplain Users#confirmed confirmed}.
   */
  public CompletableFuture<Optional<Login>> user(String header, Bytes client) {
    Users now = users.get();
    if (now.confirmed()) {
      return among(now, header, client);
    }
    CompletableFuture<Optional<Login>> found =
        now.list().isEmpty() ? NOBODY : among(now, header, client);
    return found.thenCompose(user ->
        user.isPresent()
            ? CompletableFuture.completedFuture(user)
            : CompletableFuture.failedFuture(new RequestRefusedException(Outcome.NOT_READY, "")));
  }

  private CompletableFuture<Optional<Login>> among(Users now, String header, Bytes client) {
    Bytes digest = digest(header);
    Verified known = remembered.get(digest);
    if (known != null && known.usersVersion() == now.version()) {
      old.note(known.login());
      return CompletableFuture.completedFuture(Optional.of(known.login()));
    }
    if (known != null) {
      Optional<Login> same = known.login().in(now);
      if (same.isPresent()) {
        remembered.put(digest, new Verified(now.version(), same.get()));
        old.note(same.get());
        return CompletableFuture.completedFuture(same);
      }
      remembered.remove(digest);
    }
    Optional<BasicCredentials> given = BasicCredentials.parse(header);
    return given.isEmpty() ? NOBODY : slowly(digest, given.get(), now, client);
  }

  /** Runs the slow hash; concurrent checks of the same header share one. */
  private CompletableFuture<Optional<Login>> slowly(
      Bytes digest, BasicCredentials given, Users now, Bytes client) {
    Optional<UserRecord> named = now.find(given.name());
    if (wrong.isKnown(digest, named)) {
      return NOBODY;
    }
    CompletableFuture<Optional<Login>> begun = new CompletableFuture<>();
    CompletableFuture<Optional<Login>> other = inFlight.putIfAbsent(digest, begun);
    if (other != null) {
      return other;
    }
    if (work.isFull() || tries.isFull(client)) {
      // Reject before recording the attempt: a flood of unchecked ones would evict real ones.
      inFlight.remove(digest);
      begun.completeExceptionally(PasswordWork.overloaded());
      return begun;
    }
    WrongPasswords.Guesser guesser = new WrongPasswords.Guesser(client, given.name());
    long seconds = wrong.begin(guesser);
    if (seconds > 0) {
      inFlight.remove(digest);
      begun.completeExceptionally(
          new RequestRefusedException(Outcome.PASSWORD_DELAYED, seconds + " s"));
      return begun;
    }
    tries.begin(client);
    work.submit(() -> verify(given.password(), named, now))
        .whenComplete((user, failure) -> {
          tries.end(client);
          if (failure != null) {
            wrong.undone(guesser);
          } else if (user.isPresent()) {
            remember(digest, new Verified(now.version(), user.get()));
            old.note(user.get());
            wrong.right(guesser);
          } else {
            wrong.wrong(digest, named);
          }
          inFlight.remove(digest);
          if (failure == null) {
            begun.complete(user);
          } else {
            begun.completeExceptionally(failure);
          }
        });
    return begun;
  }

  /** While any user has two passwords, a wrong one costs two hashes under every name. */
  private Optional<Login> verify(Bytes password, Optional<UserRecord> named, Users now) {
    List<PasswordHash> hashes = new ArrayList<>();
    hashes.add(named.map(UserRecord::password).orElseGet(decoy));
    if (!now.oldPasswords().isEmpty()) {
      hashes.add(named.flatMap(UserRecord::oldPassword).orElseGet(decoy));
    }
    return hashes.stream()
        .filter(hash -> hash.matches(password))
        .findFirst()
        .flatMap(hash -> named.map(user -> new Login(user, Optional.of(hash))));
  }

  private void remember(Bytes digest, Verified verified) {
    if (remembered.size() >= REMEMBERED_MAX) {
      remembered.clear();
    }
    remembered.put(digest, verified);
  }

  private Bytes digest(String header) {
    try {
      Mac own = (Mac) mac.clone();
      return Bytes.wrap(own.doFinal(header.getBytes(StandardCharsets.UTF_8)));
    } catch (CloneNotSupportedException e) {
      throw new IllegalStateException("this Java's " + MAC + " cannot be cloned", e);
    }
  }
}
