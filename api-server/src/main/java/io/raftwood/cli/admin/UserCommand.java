package io.raftwood.cli.admin;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.NameRule;
import io.raftwood.bytes.TextLines;
import io.raftwood.cli.client.ApiClient;
import io.raftwood.cli.client.CredentialOptions;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.CommandGroup;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.StandardStreams;
import io.raftwood.cli.node.TextTable;
import io.raftwood.cluster.user.UserRecord;
import io.raftwood.kv.DatabaseSet;
import io.raftwood.level.Feature;
import java.io.Console;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code raftwood user add|passwd|confine|rm|list|import-htpasswd}. */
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
      "  raftwood user import-htpasswd htpasswd                 lines user:password, as hustdb's",
      "",
      "A new password is read from --new-password-file, from a prompt on a terminal, or from the",
      "first line of standard input. While the cluster has no users, a node accepts the first one",
      "from its own machine without authentication; that user must be an admin."
    })
public final class UserCommand extends CommandGroup {
  static final String NAME_RULE = "a user's name has " + NameRule.USER.text();
  private static final String USUAL_ROLES = "read,write";
  private static final String ALL_ROLES = "read,write,admin";
  private static final String DATABASES_LABEL = "N[,N...]|all";
  private static final String DATABASES_RULE =
      "The Redis databases (0..15) that the user may access. Records, trees and the cache count as 0.";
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
            "Any of read, write, admin (default: read,write; all three for the first user).")
    private Optional<String> roles = Optional.empty();
  }

  static final class DatabaseOptions {
    @Option(
        names = "--databases",
        paramLabel = DATABASES_LABEL,
        description = DATABASES_RULE + " Default: all; a replaced user keeps the present ones.")
    private Optional<String> databases = Optional.empty();

    String shown() {
      return databases.map(text -> "; databases " + text).orElse("");
    }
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
      @Mixin DatabaseOptions scope,
      @Mixin NewPasswordOptions password,
      @Mixin AdminOptions options) {
    ApiClient calls = options.client();
    String databases = parameter(calls, scope.databases);
    String roles = wanted.roles.orElseGet(() -> usualRoles(calls));
    put(calls, name, "new&roles=" + roles + databases, newPassword(password));
    out().println("added " + name + ": " + roles + scope.shown());
    return ExitCode.OK;
  }

  @Command(
      name = "passwd",
      mixinStandardHelpOptions = true,
      description = "Changes a user's password. The old one stops working at once.")
  int passwd(
      @Parameters(paramLabel = "NAME") String name,
      @Mixin NewPasswordOptions password,
      @Mixin AdminOptions options) {
    put(options.client(), name, "password", newPassword(password));
    out().println("changed " + name);
    return ExitCode.OK;
  }

  @Command(
      name = "confine",
      mixinStandardHelpOptions = true,
      description = "Changes a user's databases. The password and the roles stay.")
  int confine(
      @Parameters(paramLabel = "NAME") String name,
      @Option(
              names = "--databases",
              required = true,
              paramLabel = DATABASES_LABEL,
              description = DATABASES_RULE)
          String databases,
      @Mixin AdminOptions options) {
    ApiClient calls = options.client();
    String query = "name=" + checked(name) + parameter(calls, Optional.of(databases));
    calls.post("/admin/users/confine?" + query, Bytes.EMPTY);
    out().println("changed " + name + ": databases " + databases);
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
      description = "Lists users, roles and databases.")
  int list(@Mixin AdminOptions options) {
    String body = options.client().get("/admin/users");
    if (options.json()) {
      out().println(body.strip());
      return ExitCode.OK;
    }
    TextTable table = new TextTable("USER", "ROLES", "DATABASES");
    JSONArray users = JSON.parseArray(body);
    for (int i = 0; i < users.size(); i++) {
      JSONObject user = users.getJSONObject(i);
      table.add(
          user.getString("name"),
          String.join(",", user.getList("roles", String.class)),
          user.containsKey("databases")
              ? String.join(",", user.getList("databases", String.class))
              : "all");
    }
    out().print(table);
    out().flush();
    return ExitCode.OK;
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
      @Mixin DatabaseOptions scope,
      @Option(names = "--replace", description = "Overwrite existing users.") boolean replace,
      @Mixin AdminOptions options) {
    ApiClient calls = options.client();
    String databases = parameter(calls, scope.databases);
    try (HtpasswdFile users = HtpasswdFile.open(file)) {
      for (var next = users.next(); next.isPresent(); next = users.next()) {
        String name = next.get().name();
        String password = next.get().password();
        String roles;
        try {
          roles = wanted.roles.isPresent() ? wanted.roles.get() : usualRoles(calls);
          put(calls, name, (replace ? "any" : "new") + "&roles=" + roles + databases, password);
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

  /** Checks the level first: an older node would ignore the parameter, and grant all databases. */
  private String parameter(ApiClient calls, Optional<String> databases) {
    if (databases.isEmpty()) {
      return "";
    }
    if (DatabaseSet.parse(databases.get()).isEmpty()) {
      throw CommandFailedException.usage(
          "--databases: '" + databases.get() + "' is neither 'all' nor a list of numbers 0..15");
    }
    int level = JSON.parseObject(calls.get("/admin/level")).getIntValue("level");
    if (!Feature.CONFINED_USERS.isEnabledAt(level)) {
      throw new CommandFailedException(
          ExitCode.FAILED,
          "--databases needs feature level %d, the cluster has %d; 'raftwood admin level' says what is missing"
              .formatted(Feature.CONFINED_USERS.level(), level));
    }
    return "&databases=" + databases.get();
  }

  private static String usualRoles(ApiClient calls) {
    boolean first = JSON.parseArray(calls.get("/admin/users")).isEmpty();
    return first ? ALL_ROLES : USUAL_ROLES;
  }

  private void put(ApiClient calls, String name, String rule, String password) {
    calls.post("/admin/users/put?name=" + checked(name) + "&rule=" + rule, Bytes.utf8(password));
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
