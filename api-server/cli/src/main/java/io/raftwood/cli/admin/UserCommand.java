package io.raftwood.cli.admin;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.IoErrors;
import io.raftwood.bytes.NameRule;
import io.raftwood.bytes.PercentEncoder;
import io.raftwood.bytes.TextLines;
import io.raftwood.cli.client.ApiClient;
import io.raftwood.cli.client.CredentialOptions;
import io.raftwood.cli.client.ResponseBody;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.CommandGroup;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.StandardStreams;
import io.raftwood.cli.node.TextTable;
import io.raftwood.cluster.user.Role;
import io.raftwood.cluster.user.UserRecord;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.http.admin.SetupToken;
import io.raftwood.server.response.UserResponse;
import java.io.Console;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code raftwood user add|passwd|drop-old-password|confine|rm|list|import-htpasswd}. */
@Command(
    name = "user",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = "Manages the users of the cluster, for HTTP and Redis clients.",
    footerHeading = "%nExamples:%n",
    footer = {
      "  raftwood user add alice                                the first user gets all roles",
      "  raftwood user add bob --role read --user alice --password-file ~/.raftwood-password",
      "  raftwood user add shop --databases 1,2 --user alice    no access to other databases",
      "  raftwood user passwd bob --new-password-file new.txt --user alice",
      "  raftwood user passwd shop --keep-old --user alice      both passwords work, until:",
      "  raftwood user drop-old-password shop --user alice",
      "  raftwood user import-htpasswd htpasswd                 lines user:password, as hustdb's",
      "",
      "A new password is read from --new-password-file, from a prompt on a terminal, or from the",
      "first line of standard input. The first user must be an admin. Add it on a node's host, as",
      "the node's user or with sudo: the command reads a token in the node's data directory."
    })
public final class UserCommand extends CommandGroup {
  static final String NAME_RULE = "a user's name has " + NameRule.USER.text();
  private static final String USUAL_ROLES = "read,write";
  private static final String ALL_ROLES = "read,write,admin";
  private static final String TOKEN_REQUIRED = Outcome.TOKEN_REQUIRED.token() + ":";
  private static final int LINE_BYTES_MAX = 1 << 16;

  private final StandardStreams streams;

  /** Reads passwords from {@code streams} when there is no terminal. */
  public UserCommand(StandardStreams streams) {
    this.streams = streams;
  }

  static final class RoleOptions {
    @Option(
        names = "--role",
        paramLabel = "ROLE[,ROLE...]",
        description =
            "Any of read, write, admin, backup (default: read,write; the first user also gets admin).")
    private Optional<String> roles = Optional.empty();
  }

  static final class NewPasswordOptions {
    @Option(
        names = "--new-password-file",
        paramLabel = "FILE",
        description = "File whose first line is the new password.")
    private Optional<Path> file = Optional.empty();
  }

  @Command(name = "add", mixinStandardHelpOptions = true, description = "Adds a user.")
  int add(
      @Parameters(paramLabel = "NAME", description = "1..64 characters A-Za-z0-9_.@-") String name,
      @Mixin RoleOptions wanted,
      @Mixin UserScope scope,
      @Mixin NewPasswordOptions password,
      @Mixin AdminOptions options) {
    ApiClient calls = options.client();
    String limits = scope.parameters();
    String roles = wanted.roles.orElseGet(() -> usualRoles(calls));
    put(calls, name, "new&roles=" + roles + limits, newPassword(password));
    out().println("added " + name + ": " + roles + scope.shown());
    return ExitCode.OK;
  }

  @Command(
      name = "passwd",
      mixinStandardHelpOptions = true,
      description =
          "Changes a user's password. Earlier ones stop working at once, unless --keep-old.")
  int passwd(
      @Parameters(paramLabel = "NAME") String name,
      @Option(
              names = "--keep-old",
              description = "Keep the present password valid too, until 'user drop-old-password'.")
          boolean keepOld,
      @Mixin NewPasswordOptions password,
      @Mixin AdminOptions options) {
    put(options.client(), name, keepOld ? "rotate" : "password", newPassword(password));
    out().println("changed " + name + (keepOld ? "; the old password still works" : ""));
    return ExitCode.OK;
  }

  @Command(
      name = "drop-old-password",
      mixinStandardHelpOptions = true,
      description = {
        "Revokes the password that 'passwd --keep-old' has kept.",
        "Its connections are closed. 'user list' shows whether it is still in use."
      })
  int dropOldPassword(@Parameters(paramLabel = "NAME") String name, @Mixin AdminOptions options) {
    options.client().post("/admin/users/drop-old-password?name=" + checked(name), Bytes.EMPTY);
    out().println(name + " has no old password now");
    return ExitCode.OK;
  }

  @Command(
      name = "confine",
      mixinStandardHelpOptions = true,
      description = "Changes a user's roles, databases or channels, also on open connections.")
  int confine(
      @Parameters(paramLabel = "NAME") String name,
      @Option(
              names = "--role",
              paramLabel = "ROLE[,ROLE...]",
              description = "Any of read, write, admin, backup (default: the present ones).")
          Optional<String> roles,
      @Mixin UserScope scope,
      @Mixin AdminOptions options) {
    String shown = roles.map(text -> "; " + text).orElse("") + scope.shown();
    if (shown.isEmpty()) {
      throw CommandFailedException.usage("give --role, --databases or --channels");
    }
    if (roles.isPresent()
        && !Arrays.stream(roles.get().split(",", -1)).map(Role::of).allMatch(Optional::isPresent)) {
      throw CommandFailedException.usage("--role takes any of " + ALL_ROLES + ",backup");
    }
    String query =
        "name="
            + checked(name)
            + scope.parameters()
            + roles.map(text -> "&roles=" + text).orElse("");
    options.client().post("/admin/users/confine?" + query, Bytes.EMPTY);
    out().println("changed " + name + ":" + shown.substring(1));
    return ExitCode.OK;
  }

  @Command(
      name = "rm",
      mixinStandardHelpOptions = true,
      description = "Removes a user. The last admin cannot be removed.")
  int rm(@Parameters(paramLabel = "NAME") String name, @Mixin AdminOptions options) {
    options.client().post("/admin/users/remove?name=" + checked(name), Bytes.EMPTY);
    out().println("removed " + name);
    return ExitCode.OK;
  }

  @Command(
      name = "list",
      mixinStandardHelpOptions = true,
      description = "Lists users, their rights, and whether old passwords are still in use.")
  int list(@Mixin AdminOptions options) {
    String body = options.client().get("/admin/users");
    if (options.json()) {
      out().println(body.strip());
      return ExitCode.OK;
    }
    TextTable table = new TextTable("USER", "ROLES", "DATABASES", "CHANNELS", "OLD PASSWORD");
    for (UserResponse user : ResponseBody.list(body, UserResponse.class)) {
      table.add(
          user.name(),
          String.join(",", user.rights().roles()),
          user.rights().databases().map(UserCommand::limit).orElse("all"),
          user.rights()
              .channels()
              .map(UserCommand::limit)
              .orElse(user.rights().databases().isEmpty() ? "all" : "default"),
          user.oldPassword().map(UserCommand::use).orElse("-"));
    }
    out().print(table);
    out().flush();
    return ExitCode.OK;
  }

  private static String limit(List<?> allowed) {
    return allowed.isEmpty() ? "none" : PlacementClient.names(allowed);
  }

  private static String use(UserResponse.OldPassword password) {
    List<String> facts = new ArrayList<>();
    long connections = password.connections();
    if (connections > 0) {
      facts.add("in use by " + connections + (connections == 1 ? " connection" : " connections"));
    }
    password.idleSeconds().ifPresent(seconds -> facts.add("last sent " + seconds + " s ago"));
    List<String> unreachable = password.unreachable();
    if (!unreachable.isEmpty()) {
      facts.add("unknown at " + String.join(",", unreachable));
    }
    return facts.isEmpty() ? "unused" : String.join("; ", facts);
  }

  @Command(
      name = "import-htpasswd",
      mixinStandardHelpOptions = true,
      description = {
        "Adds the users of a hustdb htpasswd file: lines user:password, plain text.",
        "Empty lines and lines that begin with # are skipped. Stops at the first invalid line,"
            + " such as one with a password hash."
      })
  int importHtpasswd(
      @Parameters(paramLabel = "FILE") Path file,
      @Mixin RoleOptions wanted,
      @Mixin UserScope scope,
      @Option(names = "--replace", description = "Overwrite existing users.") boolean replace,
      @Mixin AdminOptions options) {
    ApiClient calls = options.client();
    String limits = scope.parameters();
    try (HtpasswdFile users = HtpasswdFile.open(file)) {
      for (var next = users.next(); next.isPresent(); next = users.next()) {
        String name = next.get().name();
        String password = next.get().password();
        String roles;
        try {
          roles = wanted.roles.isPresent() ? wanted.roles.get() : usualRoles(calls);
          put(calls, name, (replace ? "any" : "new") + "&roles=" + roles + limits, password);
        } catch (CommandFailedException e) {
          throw users.stopped(e);
        }
        if (roles.contains("admin")) {
          // The first admin authorizes the later requests, unless a user was given.
          calls = calls.withDefaultUser(CredentialOptions.header(name, password));
        }
        out().println("added " + name + ": " + roles + scope.shown());
      }
      if (users.isEmpty()) {
        spec.commandLine().getErr().println("raftwood: " + file + " has no users");
      }
    }
    return ExitCode.OK;
  }

  private static String usualRoles(ApiClient calls) {
    boolean first = ResponseBody.list(calls.get("/admin/users"), UserResponse.class).isEmpty();
    return first ? ALL_ROLES : USUAL_ROLES;
  }

  private void put(ApiClient calls, String name, String rule, String password) {
    String target = "/admin/users/put?name=" + checked(name) + "&rule=" + rule;
    try {
      calls.post(target, Bytes.utf8(password));
    } catch (CommandFailedException e) {
      if (!e.token().startsWith(TOKEN_REQUIRED)) {
        throw e;
      }
      String token = setupToken(e.token().substring(TOKEN_REQUIRED.length()));
      calls.post(target + "&token=" + token, Bytes.utf8(password));
    }
  }

  /** Only the directory is taken from the node, which must not have any other file sent to it. */
  private static String setupToken(String uri) {
    try {
      Path file = Path.of(URI.create(uri).getPath()).resolveSibling(SetupToken.FILE);
      return PercentEncoder.URL.encode(Bytes.wrap(Files.readAllBytes(file)));
    } catch (IOException e) {
      throw CommandFailedException.advised(
          ExitCode.FAILED,
          "the first user needs the node's setup token, but cannot read " + IoErrors.describe(e),
          "run this command on the node's host, as the node's user or with sudo");
    }
  }

  private String checked(String name) {
    if (!UserRecord.isName(name)) {
      throw new ParameterException(spec.commandLine(), "'" + name + "': " + NAME_RULE);
    }
    return name;
  }

  private String newPassword(NewPasswordOptions options) {
    if (options.file.isPresent()) {
      return CredentialOptions.firstLine("--new-password-file", options.file.get());
    }
    Console console = streams.terminal().getAsBoolean() ? System.console() : null;
    String password = console == null ? lineOfInput() : asked(console);
    if (password.isEmpty()) {
      throw new CommandFailedException(ExitCode.FAILED, "the password is empty");
    }
    return password;
  }

  private static String asked(Console console) {
    char[] one = console.readPassword("New password: ");
    char[] two = console.readPassword("Once more: ");
    if (one == null || !Arrays.equals(one, two)) {
      throw new CommandFailedException(ExitCode.FAILED, "the passwords do not match");
    }
    return new String(one);
  }

  private String lineOfInput() {
    return new TextLines(streams.in(), "standard input", LINE_BYTES_MAX).next().orElse("");
  }

  private PrintWriter out() {
    return spec.commandLine().getOut();
  }
}
