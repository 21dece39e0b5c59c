package io.raftwood.server.member;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.TextLines;
import io.raftwood.cluster.command.ClusterCommand;
import io.raftwood.cluster.command.ClusterResult;
import io.raftwood.cluster.command.UsersCommand;
import io.raftwood.cluster.command.UsersCommand.UserRule;
import io.raftwood.cluster.user.PasswordHash;
import io.raftwood.cluster.user.Role;
import io.raftwood.cluster.user.Users;
import io.raftwood.raft.Deadline;
import io.raftwood.server.config.AuthConfig;
import io.raftwood.server.config.ConfigException;
import io.raftwood.server.config.ServerConfig;
import io.raftwood.storage.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the user {@code admin} from {@code auth.admin-password-file} while the cluster has no
 * user, and then {@code auth.app-user} unless an admin has removed it. All nodes may try at once:
 * the meta group accepts each only once. Thread-safe.
 */
public final class FirstUser {
  private static final Logger LOG = LoggerFactory.getLogger(FirstUser.class);
  private static final String ADMIN = "admin";
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final int GENERATED_BYTES = 16;
  private static final int LINE_BYTES_MAX = 1 << 16;

  private final ServerConfig config;
  private final Supplier<Users> users;
  private final BiFunction<ClusterCommand, Deadline, CompletableFuture<ClusterResult>> propose;
  private final Executor worker;
  private final AtomicBoolean creating = new AtomicBoolean();
  private volatile String lastProblem = "";
  private volatile boolean appTried;

  private volatile boolean appSettled;

  private record Account(UserRule rule, String name, Set<Role> roles, Path file) {}

  /** The file is read and the password hashed on {@code worker}. */
  public FirstUser(
      ServerConfig config,
      Supplier<Users> users,
      BiFunction<ClusterCommand, Deadline, CompletableFuture<ClusterResult>> propose,
      Executor worker) {
    this.config = config;
    this.users = users;
    this.propose = propose;
    this.worker = worker;
  }

  /** Whether the node knows all users that it needs in order to be ready. */
  public boolean ready() {
    // A bad file for the application's user must not take the service from the other users.
    return !config.auth().enabled()
        || (users.get().confirmed() && !adminMissing() && (appTried || !appMissing()));
  }

  private boolean adminMissing() {
    return config.auth().adminPasswordFile().isPresent() && users.get().list().isEmpty();
  }

  private boolean appMissing() {
    return !appSettled
        && config.auth().appPasswordFile().isPresent()
        && !users.get().list().isEmpty();
  }

  /** Begins an attempt if one is needed and none is in flight; does not block. */
  public void tick() {
    if (!users.get().confirmed()) {
      return;
    }
    AuthConfig auth = config.auth();
    if (adminMissing()) {
      Path file = auth.adminPasswordFile().orElseThrow();
      create(new Account(UserRule.FIRST, ADMIN, Role.FULL, file));
    } else if (appMissing()) {
      if (users.get().find(auth.appUser()).isPresent()) {
        appSettled = true;
      } else if (users.get().mayHaveRemoved(auth.appUser())) {
        LOG.info("not creating the removed user '{}'; 'raftwood user add' does", auth.appUser());
        appSettled = true;
      } else {
        Path file = auth.appPasswordFile().orElseThrow();
        create(new Account(UserRule.NEW, auth.appUser(), EnumSet.of(Role.READ, Role.WRITE), file));
      }
    }
  }

  private void create(Account account) {
    if (creating.compareAndSet(false, true)) {
      CompletableFuture.completedFuture(account)
          .thenApplyAsync(this::command, worker)
          .thenCompose(command -> propose.apply(command, Deadline.after(TIMEOUT)))
          .whenComplete((result, failure) -> ended(account, result, failure));
    }
  }

  private void ended(Account account, ClusterResult result, Throwable failure) {
    if (result instanceof ClusterResult.Accepted) {
      LOG.info(
          "clients must log in: created the user '{}'; its password is in {}",
          account.name(),
          account.file());
    } else if (result instanceof ClusterResult.UserRefused refused
        && refused.reason() == ClusterResult.UserRefusal.TOO_MANY) {
      LOG.error("cannot create the user '{}': there are {} users", account.name(), Users.COUNT_MAX);
    } else if (failure != null && !failure.toString().equals(lastProblem)) {
      lastProblem = failure.toString();
      LOG.error(
          "cannot create the user '{}' from the password file {}, retrying: {}",
          account.name(),
          account.file(),
          failure.getCause().getMessage());
    }
    if (account.rule() == UserRule.NEW) {
      appTried = true;
      if (failure == null) {
        appSettled = true;
      }
    }
    creating.set(false);
  }

  private ClusterCommand command(Account account) {
    Path file = account.file();
    if (Files.notExists(file)) {
      generate(file);
    }
    Bytes password;
    try (TextLines lines = TextLines.of(file, LINE_BYTES_MAX)) {
      password = Bytes.utf8(lines.next().orElse(""));
    }
    if (password.isEmpty() || password.length() > PasswordHash.PASSWORD_BYTES_MAX) {
      throw new ConfigException(
          "its first line must have 1 to " + PasswordHash.PASSWORD_BYTES_MAX + " bytes");
    }
    PasswordHash hash =
        PasswordHash.of(password, config.auth().iterations(), random(PasswordHash.SALT_BYTES));
    return new UsersCommand.PutUser(account.rule(), account.name(), account.roles(), hash);
  }

  /** The file is on disk before the user exists, or a crash could lock everybody out. */
  private void generate(Path file) {
    if (config.initialNodes().size() > 1) {
      throw new ConfigException("it does not exist; give all nodes the same file");
    }
    try {
      Path target = file.toAbsolutePath();
      // Only its owner can read a temporary file.
      Path next = Files.createTempFile(target.getParent(), "password", ".tmp");
      try {
        Files.writeString(next, random(GENERATED_BYTES).toHex() + "\n");
        DurableFiles.sync(next);
        DurableFiles.rename(next, target);
      } finally {
        Files.deleteIfExists(next);
      }
    } catch (IOException e) {
      throw new ConfigException("it does not exist, and its directory cannot be written", e);
    }
  }

  private static Bytes random(int length) {
    byte[] bytes = new byte[length];
    new SecureRandom().nextBytes(bytes);
    return Bytes.wrap(bytes);
  }
}
