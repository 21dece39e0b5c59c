package io.raftwood.cli.transfer.source;

import io.raftwood.cli.client.CredentialOptions;
import io.raftwood.cli.client.Encryption;
import io.raftwood.cli.client.Identity;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.kv.KvLimits;
import io.raftwood.tls.BadCertificateException;
import io.raftwood.tls.ClientContext;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import picocli.CommandLine.Option;

/**
 * An import's source options: credentials, TLS and key selection. Methods throw {@link
 * CommandFailedException} (usage).
 */
public final class SourceOptions {
  private static final String VARIABLE = "RAFTWOOD_FROM_PASSWORD";

  public static final String PASSWORD_ADVICE = "give --from-password-file or set " + VARIABLE;

  private final Map<String, String> environment;

  @Option(names = "--from-user", paramLabel = "NAME", description = "User name at the source.")
  private Optional<String> user = Optional.empty();

  @Option(
      names = "--from-password-file",
      paramLabel = "FILE",
      description =
          "File whose first line is the source's password (default: the variable "
              + VARIABLE
              + ").")
  private Optional<Path> passwordFile = Optional.empty();

  @Option(
      names = "--from-ca",
      paramLabel = "FILE",
      description = "CA certificate for rediss:// (default: the CAs that this machine trusts).")
  private Optional<Path> ca = Optional.empty();

  @Option(
      names = "--from-cert",
      paramLabel = "FILE",
      description = "Client certificate, if Redis requires one.")
  private Optional<Path> certificate = Optional.empty();

  @Option(names = "--from-key", paramLabel = "FILE", description = "Private key of --from-cert.")
  private Optional<Path> key = Optional.empty();

  @Option(
      names = "--match",
      paramLabel = "PATTERN",
      description = "Import only the Redis keys that match this SCAN pattern: 'user:*'.")
  private Optional<String> pattern = Optional.empty();

  @Option(
      names = "--allow-eviction",
      description = "Continue even if Redis evicts keys; those may then be in neither store.")
  private boolean evictionAllowed;

  @Option(
      names = "--all-databases",
      description = "Import Redis databases 0 to 15, each into the one of the same number.")
  private boolean allDatabases;

  @Option(
      names = "--to-database",
      paramLabel = "N",
      description =
          "The database, 0 to 15, that gets the data"
              + " (default: the one of the same number; from hustdb 0).")
  private Optional<Integer> toDatabase = Optional.empty();

  @Option(
      names = "--from-database",
      paramLabel = "N",
      description =
          "The one database of a file whose keys are imported"
              + " (default: all; of an RDB file 0 with --to-database).")
  private Optional<Integer> fromDatabase = Optional.empty();

  public SourceOptions(Map<String, String> environment) {
    this.environment = environment;
  }

  /** Refuses options that have no effect on this source: {@code redis}, a file, or neither. */
  public void requireFit(Optional<RedisAddress> redis, boolean file) {
    if (pattern.isPresent() && redis.isEmpty() && !file) {
      throw CommandFailedException.usage("--match is for an import from redis:// or a file");
    }
    if (evictionAllowed && redis.isEmpty()) {
      throw CommandFailedException.usage("--allow-eviction is for an import from redis://");
    }
    requireDatabasesFit(redis, file);
    requireFromDatabaseFit(file);
    if (pattern().isEmpty()) {
      throw CommandFailedException.usage("--match: the pattern is empty");
    }
    requireLoginFit(redis);
  }

  private void requireLoginFit(Optional<RedisAddress> redis) {
    boolean files = ca.isPresent() || certificate.isPresent() || key.isPresent();
    if (files && redis.filter(RedisAddress::encrypted).isEmpty()) {
      throw CommandFailedException.usage(
          "--from-ca, --from-cert and --from-key are for an import from rediss://");
    }
    if (user.isPresent() && redis.flatMap(RedisAddress::user).isPresent()) {
      throw CommandFailedException.usage("give the user either in the address or with --from-user");
    }
  }

  private void requireFromDatabaseFit(boolean file) {
    if (fromDatabase.isPresent() && (!file || allDatabases || fromDatabase.get() < 0)) {
      throw CommandFailedException.usage(
          "--from-database takes the number of a database in a file, without --all-databases");
    }
  }

  private void requireDatabasesFit(Optional<RedisAddress> redis, boolean file) {
    if (allDatabases && redis.isEmpty() && !file) {
      throw CommandFailedException.usage(
          "--all-databases is for an import from redis:// or a file");
    }

    if (allDatabases
        && (toDatabase.isPresent() || redis.map(RedisAddress::database).orElse(0) != 0)) {
      throw CommandFailedException.usage(
          "--all-databases keeps the numbers: give no --to-database, and no database in the address");
    }
    toDatabase.ifPresent(number -> DatabaseChoice.require("--to-database", number));
  }

  /** The database that gets the data of hustdb. */
  public int databaseForHustdb() {
    return toDatabase.orElse(0);
  }

  /** Where the database {@code source} of a backup or an export goes, which --database names. */
  public DatabaseChoice wholeDatabase(int source) {
    if (fromDatabase.isPresent() || allDatabases) {
      throw CommandFailedException.usage(
          "give only one of --database, --from-database and --all-databases");
    }
    DatabaseChoice.require("--database", source);
    return one(source);
  }

  public DatabaseChoice databases(RedisAddress redis) {
    return allDatabases ? DatabaseChoice.ALL : one(redis.database());
  }

  /** A database keeps its number unless told otherwise. */
  private DatabaseChoice one(int source) {
    if (toDatabase.orElse(source) >= KvLimits.DATABASES) {
      throw CommandFailedException.usage(
          "Raftwood has no database " + source + ": give --to-database");
    }
    return new DatabaseChoice(source, toDatabase.orElse(source), false);
  }

  public DatabaseChoice databasesOfFile() {
    return fromDatabase.isEmpty() && toDatabase.isEmpty()
        ? DatabaseChoice.ALL
        : one(fromDatabase.orElse(0));
  }

  /**
   * The databases of a backup or an export, if any option selects keys. Neither number defaults to
   * 0: that is another application's database.
   */
  public Optional<DatabaseChoice> selectedDatabases() {
    if (fromDatabase.isEmpty() && toDatabase.isPresent()) {
      throw CommandFailedException.usage(
          "with a backup or an export, --to-database needs --from-database or --database");
    }
    DatabaseChoice.require("--from-database", fromDatabase.orElse(0));

    return fromDatabase
        .map(this::one)
        .or(() ->
            Optional.of(DatabaseChoice.ALL).filter(all -> allDatabases || pattern.isPresent()));
  }

  public boolean hasPattern() {
    return pattern.isPresent();
  }

  public String pattern() {
    return pattern.orElse("*");
  }

  public boolean allowsEviction() {
    return evictionAllowed;
  }

  /** The credentials for a hustdb source. */
  public Identity identity() {
    return new Identity(
        user.map(name -> CredentialOptions.header(name, passwordOfUser())), Encryption.none());
  }

  /** The arguments of {@code AUTH}; empty without credentials. */
  public List<String> login(RedisAddress redis) {
    return redis
        .user()
        .or(() -> user)
        .map(name -> List.of(name, passwordOfUser()))
        .orElseGet(() -> password().stream().toList());
  }

  private String passwordOfUser() {
    return password()
        .orElseThrow(() ->
            CommandFailedException.usage("the source's user has no password: " + PASSWORD_ADVICE));
  }

  private Optional<String> password() {
    return passwordFile
        .map(file -> CredentialOptions.firstLine("--from-password-file", file))
        .or(() -> Optional.ofNullable(environment.get(VARIABLE)).filter(given -> !given.isEmpty()));
  }

  public SSLContext encryption() {
    try {
      return ClientContext.of(ca, certificate, key);
    } catch (BadCertificateException e) {
      throw CommandFailedException.usage("--from-ca, --from-cert, --from-key: " + e.getMessage());
    }
  }

  /** Whether an import of {@code choice} from Redis or an RDB file takes only some of its keys. */
  public boolean selects(DatabaseChoice choice) {
    return !pattern().equals("*")
        || choice.source() != 0
        || toDatabase.isPresent()
        || fromDatabase.isPresent();
  }
}
