package io.raftwood.cli.admin;

import io.raftwood.bytes.TextLines;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cluster.user.UserRecord;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A hustdb htpasswd file: lines {@code user:password} in plain text. Apache and others write hashes
 * instead, which must be rejected: taken as passwords, they would admit anyone who has read the
 * file, and lock out the real users.
 */
final class HtpasswdFile implements AutoCloseable {
  private static final int LINE_BYTES_MAX = 1 << 16;

  private static final List<Hash> HASHES =
      List.of(
          new Hash("SHA-1", "\\{SHA}[A-Za-z0-9+/]{27}="),
          new Hash("Apache's MD5", "\\$apr1\\$.{9,}"),
          new Hash("bcrypt", "\\$2[abxy]?\\$[0-9]{2}\\$.{53}"),
          new Hash("crypt", "\\$(1|5|6|7|g?y|sha1|argon2[a-z]*)\\$.{9,}"),
          // DES crypt: 12 bits of salt, 64 of hash, so the last character has two zero bits.
          new Hash("crypt", "(?=.*[A-Z])(?=.*[a-z])[./0-9A-Za-z]{12}[.26AEIMQUYcgkosw]"),
          new Hash("an LDAP scheme", "\\{[A-Z0-9.-]{2,}}.{4,}"),
          new Hash("htdigest", "[^:]*:[0-9a-f]{32}"));

  private final Path file;
  private final TextLines lines;

  /** The passwords read so far, by user name. */
  private final Map<String, String> passwords = new HashMap<>();

  private HtpasswdFile(Path file, TextLines lines) {
    this.file = file;
    this.lines = lines;
  }

  /** A password hash format. */
  private record Hash(String name, Pattern form) {
    Hash(String name, String form) {
      this(name, Pattern.compile(form));
    }
  }

  /** A user and the password in plain text. */
  record Entry(String name, String password) {}

  static HtpasswdFile open(Path file) {
    return new HtpasswdFile(file, TextLines.of(file, LINE_BYTES_MAX));
  }

  /**
   * The next user; empty at the end of the file.
   *
   * @throws CommandFailedException if a line is malformed or has a password hash
   */
  Optional<Entry> next() {
    Optional<String> line = lines.next();
    while (line.isPresent() && (line.get().isBlank() || line.get().startsWith("#"))) {
      line = lines.next();
    }
    return line.map(this::entry);
  }

  /** Whether no user was read. */
  boolean isEmpty() {
    return passwords.isEmpty();
  }

  private Entry entry(String line) {
    int colon = line.indexOf(':');
    if (colon < 1) {
      throw refused("is not user:password");
    }
    String name = line.substring(0, colon);
    String password = line.substring(colon + 1);
    if (!UserRecord.isName(name)) {
      throw refused("begins with '" + name + "': " + UserCommand.NAME_RULE);
    }
    if (password.isEmpty()) {
      throw refused("has no password for " + name);
    }
    for (Hash hash : HASHES) {
      if (hash.form.matcher(password).matches()) {
        throw refused(
            "has a hash (%s) instead of a plain-text password: delete the line and"
                    .formatted(hash.name)
                + " give "
                + name
                + " a password with 'raftwood user add'");
      }
    }
    String before = passwords.put(name, password);
    if (before != null && !before.equals(password)) {
      throw refused("gives " + name + " a different password than an earlier line");
    }
    return new Entry(name, password);
  }

  /** Adds the current line number to the failure to store that line's user. */
  CommandFailedException stopped(CommandFailedException why) {
    return new CommandFailedException(
        why.exitCode(),
        "stopped at line %d of %s: %s".formatted(lines.lines(), file, why.getMessage()));
  }

  private CommandFailedException refused(String why) {
    return new CommandFailedException(
        ExitCode.FAILED,
        "%s: line %d %s; %s"
            .formatted(
                file,
                lines.lines(),
                why,
                passwords.isEmpty() ? "no user was added" : "the users before it were added"));
  }

  @Override
  public void close() {
    lines.close();
  }
}
