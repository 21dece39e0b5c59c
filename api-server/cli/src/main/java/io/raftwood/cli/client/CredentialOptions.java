package io.raftwood.cli.client;

import io.raftwood.bytes.TextLines;
import io.raftwood.bytes.UnreadableTextException;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.client.transport.HttpTransport;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Option;

/** The credential options. A password is never an argument, which other users could read. */
public final class CredentialOptions {
  private static final String VARIABLE = "RAFTWOOD_PASSWORD";
  private static final int LINE_BYTES_MAX = 1 << 16;

  private final Function<String, String> environment = System::getenv;

  @Option(
      names = "--user",
      paramLabel = "NAME",
      description = "User name, if the nodes require authentication.")
  private Optional<String> user = Optional.empty();

  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description =
          "File whose first line is the password (default: the variable RAFTWOOD_PASSWORD).")
  private Optional<Path> passwordFile = Optional.empty();

  @Option(
      names = "--ca",
      paramLabel = "FILE",
      description =
          "CA certificate of the cluster, for https:// endpoints (default: the CAs that this"
              + " machine trusts).")
  private Optional<Path> ca = Optional.empty();

  @Option(
      names = "--cert",
      paramLabel = "FILE",
      description = "Client certificate that identifies the user, if the nodes accept one.")
  private Optional<Path> certificate = Optional.empty();

  @Option(names = "--key", paramLabel = "FILE", description = "Private key of --cert.")
  private Optional<Path> key = Optional.empty();

  /** Only declares the option: {@code ClientFile} reads it earlier, to supply defaults. */
  @Option(
      names = "--client-config",
      paramLabel = "FILE",
      description =
          "YAML file with defaults for endpoints, ca, cert, key, user and password-file"
              + " (default: ~/.config/raftwood/client.yaml).")
  void clientFile(Path file) {
    // Already handled.
  }

  /**
   * The identity that the options specify.
   *
   * @throws CommandFailedException (usage) when a user has neither a password nor a certificate
   */
  public Identity identity() {
    Encryption encryption = new Encryption(ca, certificate, key);
    return new Identity(user.flatMap(name -> header(name, encryption)), encryption);
  }

  /** The database of a login such as {@code shop+3}. */
  Optional<Integer> database() {
    return user.filter(name -> name.matches(".*\\+[0-9]{1,9}"))
        .map(name -> Integer.parseInt(name.substring(name.lastIndexOf('+') + 1)))
        .map(number -> DatabaseOption.checked("--user", number));
  }

  /** The identity in the variables of user and password, for commands without these options. */
  public static Identity ofVariables(Map<String, String> variables) {
    Optional<String> authorization =
        Optional.ofNullable(variables.get("RAFTWOOD_USER"))
            .filter(name -> variables.containsKey(VARIABLE))
            .map(name -> header(name, variables.get(VARIABLE)));
    return new Identity(authorization, Encryption.none());
  }

  private Optional<String> header(String name, Encryption encryption) {
    boolean certified = certificate.isPresent() && passwordFile.isEmpty() && password().isEmpty();
    return certified && encryption.user().equals(user)
        ? Optional.empty()
        : Optional.of(header(name, password(name)));
  }

  /** The {@code Authorization} header for basic authentication. */
  public static String header(String name, String password) {
    return HttpTransport.authorization(name, password);
  }

  private String password(String name) {
    if (passwordFile.isPresent()) {
      return firstLine("--password-file", passwordFile.get());
    }
    return password()
        .orElseThrow(() ->
            CommandFailedException.usage(
                "--user " + name + ": no password: give --password-file or set " + VARIABLE));
  }

  private Optional<String> password() {
    return Optional.ofNullable(environment.apply(VARIABLE)).filter(given -> !given.isEmpty());
  }

  /**
   * The first line of a file without its line terminator.
   *
   * @throws CommandFailedException (usage) when it cannot be read or the line is empty
   */
  public static String firstLine(String option, Path file) {
    try (TextLines lines = TextLines.of(file, LINE_BYTES_MAX)) {
      return lines
          .next()
          .filter(line -> !line.isEmpty())
          .orElseThrow(() ->
              CommandFailedException.usage(option + ": the first line of " + file + " is empty"));
    } catch (UnreadableTextException e) {
      throw CommandFailedException.usage(option + ": " + e.getMessage());
    }
  }
}
