package io.raftwood.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.cli.CliRun;
import io.raftwood.server.http.RunningEndpoint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UserCommandTest {
  @TempDir private Path directory;
  private RunningEndpoint node;

  @BeforeEach
  void start() throws IOException {
    node = RunningEndpoint.withPasswords(directory);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void theFirstUserGetsAllRolesAndLetsOthersIn() throws IOException {
    CliRun first = user("secret\n", "add", "alice");
    assertThat(first.exitCode()).as(first.err()).isZero();
    assertThat(first.out()).isEqualTo("added alice: read,write,admin\n");
    Path own = file("own", "secret");
    CliRun stranger = user("x\n", "add", "bob");
    assertThat(stranger.exitCode()).isEqualTo(1);
    assertThat(stranger.err()).contains("HTTP 401 unauthorized").contains("--user");
    Path password = file("new", "geheim");
    CliRun second = user("", "add", "bob", "--new-password-file", password, "--user", "alice", own);
    assertThat(second.out()).isEqualTo("added bob: read,write\n");
    assertThat(user("", "list", "--user", "alice", own).out())
        .contains("alice  read,write,admin")
        .contains("bob    read,write");
    CliRun again = user("y", "add", "bob", "--role", "read", "--user", "alice", own);
    assertThat(again.exitCode()).isEqualTo(1);
    assertThat(again.err()).contains("HTTP 409 user-exists");
  }

  @Test
  void passwordsChangeAndUsersGo() throws IOException {
    user("secret\n", "add", "alice");
    Path own = file("own", "secret");
    user("one", "add", "bob", "--role", "read", "--user", "alice", own);
    assertThat(kv("get", "k", "--user", "bob", file("bob", "one")).exitCode()).isEqualTo(7);
    assertThat(user("two", "passwd", "bob", "--user", "alice", own).out())
        .isEqualTo("changed bob\n");
    assertThat(kv("get", "k").err()).contains("give --user NAME").contains("--password-file");
    CliRun old = kv("get", "k", "--user", "bob", file("bob", "one"));
    assertThat(old.err()).contains("401");
    CliRun write = kv("put", "k", "v", "--user", "bob", file("bob", "two"));
    assertThat(write.err()).contains("403");
    assertThat(kv("put", "k", "v", "--user", "alice", own).exitCode()).isZero();
    assertThat(user("", "rm", "bob", "--user", "alice", own).out()).isEqualTo("removed bob\n");
    CliRun last = user("", "rm", "alice", "--user", "alice", own);
    assertThat(last.err()).contains("last-admin");
    assertThat(user("", "rm", "bob", "--user", "alice", own).err()).contains("no-such-user");
  }

  @Test
  void aUserKeepsItsDatabasesUntilOthersAreNamed() throws IOException {
    user("secret", "add", "alice");
    Path own = file("own", "secret");
    assertThat(user("p", "add", "shop", "--databases", "1,2", "--user", "alice", own).out())
        .isEqualTo("added shop: read,write; databases 1,2\n");
    user("q", "passwd", "shop", "--user", "alice", own);
    user("", "import-htpasswd", file("lines", "shop:r"), "--replace", "--user", "alice", own);
    assertThat(user("", "list", "--user", "alice", own).out())
        .containsPattern("shop +read,write +1,2")
        .containsPattern("admin +all");
    Path shop = file("shop", "r");
    assertThat(kv("put", "k", "v", "--user", "shop", shop).err()).contains("lacks database 0");
    assertThat(user("", "confine", "shop", "--databases", "16").exitCode()).isEqualTo(2);
    assertThat(user("", "confine", "alice", "--databases", "1", "--user", "alice", own).err())
        .contains("an admin must have all databases");
    user("", "confine", "shop", "--databases", "all", "--user", "alice", own);
    assertThat(kv("put", "k", "v", "--user", "shop", shop).exitCode()).isZero();
  }

  @Test
  void aUserKeepsItsChannelsUntilOthersAreNamed() throws IOException {
    user("secret", "add", "alice");
    asAlice("p", "add shop --channels io#/#*,a&b+%");
    asAlice("q", "passwd shop");
    assertThat(asAlice("", "confine shop --role read --databases 1").out())
        .isEqualTo("changed shop: read; databases 1\n");
    assertThat(asAlice("", "list").out()).containsIgnoringWhitespaces("shop read 1 io#/#*,a&b+% -");
    asAlice("", "confine shop --channels none");
    assertThat(asAlice("", "list").out()).containsIgnoringWhitespaces("shop read 1 none");
    for (String wrong : List.of("", " --channels a,,b", " --role king")) {
      assertThat(asAlice("", "confine shop" + wrong).exitCode()).isEqualTo(2);
    }
    assertThat(asAlice("", "confine alice --role read").err()).contains("last-admin");
  }

  @Test
  void anOldPasswordWorksUntilItIsDropped() throws IOException {
    user("secret", "add", "alice");
    asAlice("a", "add bob");
    asAlice("b", "passwd bob --keep-old");
    assertThat(asAlice("b", "passwd bob --keep-old").exitCode()).as("repeated").isZero();
    assertThat(asAlice("c", "passwd bob --keep-old").err()).contains("drop-old-password");
    asAlice("", "confine bob --databases 0");
    assertThat(asAlice("", "list").out()).contains("unused");
    assertThat(passwordsOfBob()).containsExactly("a", "b");
    assertThat(asAlice("", "list").out()).containsPattern("last sent \\d+ s ago");
    asAlice("", "drop-old-password bob");
    assertThat(passwordsOfBob()).containsExactly("b");

    asAlice("c", "passwd bob --keep-old");
    assertThat(asAlice("", "list").out()).contains("unused");
    asAlice("a", "passwd bob");
    assertThat(passwordsOfBob()).containsExactly("a");

    asAlice("b", "passwd bob --keep-old");
    user(
        "",
        "import-htpasswd",
        file("lines", "bob:b"),
        "--replace",
        "--user",
        "alice",
        file("own", "secret"));
    assertThat(passwordsOfBob()).containsExactly("b");
  }

  private List<String> passwordsOfBob() throws IOException {
    List<String> valid = new ArrayList<>();
    for (String password : List.of("a", "b", "c")) {
      if (kv("put", "k", "v", "--user", "bob", file("bob", password)).exitCode() == 0) {
        valid.add(password);
      }
    }
    return valid;
  }

  private CliRun asAlice(String input, String line) throws IOException {
    List<Object> arguments = new ArrayList<>(List.of(line.split(" ")));
    arguments.addAll(List.of("--user", "alice", file("own", "secret")));
    return user(input, arguments.toArray());
  }

  @Test
  void theOriginalsFileIsImported() throws IOException {
    Path htpasswd = file("htpasswd", "# users\nhuststore:hust:store\n\nreader:r\n");
    CliRun run = user("", "import-htpasswd", htpasswd);
    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(run.out())
        .isEqualTo("added huststore: read,write,admin\nadded reader: read,write\n");
    assertThat(kv("put", "k", "v", "--user", "reader", file("p", "r")).exitCode()).isZero();
    Path own = file("own", "hust:store");
    assertThat(user("", "import-htpasswd", htpasswd, "--user", "huststore", own).err())
        .contains("user-exists");
    Path other = file("other", "reader:q\nbroken\n");
    CliRun stopped =
        user(
            "",
            "import-htpasswd",
            other,
            "--replace",
            "--role",
            "read",
            "--user",
            "huststore",
            own);
    assertThat(stopped.exitCode()).isEqualTo(1);
    assertThat(stopped.out()).isEqualTo("added reader: read\n");
    assertThat(stopped.err()).contains("not user:password").doesNotContain("broken");
  }

  @Test
  void hashesAreNoPasswords() throws IOException {
    List<String> hashes =
        List.of(
            "{SHA}W6ph5Mm5Pz8GgiULbPgzG37mj9g=",
            "$apr1$r31.....$HqJZimcKQFAMYayBlzkrA/",
            "$2y$05$c4WoMPo3SXsafkva.HHa6uXQZWr7oboPiC2bT/r7q1BB8I2s0BRqC",
            "$6$rounds=5000$salt$hashhashhashhashhash",
            "abJnggxhB/yWI",
            "{SSHA}Ydtz2jGCuBLCHWPKnfTIxSVBRZSg",
            "realm:5f4dcc3b5aa765d61d8327deb882cf99");
    for (String hash : hashes) {
      Path htpasswd = file("htpasswd", "\ufeff# by Apache\r\neve:" + hash + "\r\n");
      CliRun run = user("", "import-htpasswd", htpasswd);
      assertThat(run.exitCode()).as(hash).isEqualTo(1);
      assertThat(run.out()).isEmpty();
      assertThat(run.err())
          .contains(htpasswd + ": line 2 has a hash", "no user was added")
          .doesNotContain(hash);
    }
    Path plain = file("htpasswd", "\ufeffann:correcthorse1\r\nbob:$ecret:{x}\r\n\r\n");
    assertThat(user("", "import-htpasswd", plain).err()).isEmpty();
    Path own = file("own", "\ufeffcorrecthorse1\r\n");
    assertThat(kv("put", "k", "v", "--user", "ann", own).exitCode()).isZero();
    assertThat(kv("get", "k", "--user", "bob", file("bob", "$ecret:{x}")).out()).isEqualTo("v");
  }

  @Test
  void aLineThatCannotBeUsedIsNamed() throws IOException {
    Map<String, String> why =
        Map.of(
            "\"bob:y\"", "line 3 begins with '\"bob': a user's name has 1..64 characters",
            " bob:y", "line 3 begins with ' bob'",
            "bob:", "line 3 has no password for bob",
            "ann:y", "line 3 gives ann a different password than an earlier line");
    Path own = file("own", "x");
    for (Map.Entry<String, String> each : why.entrySet()) {
      Path htpasswd = file("htpasswd", "ann:x\n\n" + each.getKey() + "\ncid:z\n");
      CliRun run = user("", "import-htpasswd", htpasswd, "--replace", "--role", "admin");
      assertThat(run.exitCode()).as(run.err()).isEqualTo(1);
      assertThat(run.out()).isEqualTo("added ann: admin\n");
      assertThat(run.err())
          .contains(htpasswd + ": " + each.getValue(), "the users before it were added");
      node.close();
      node = RunningEndpoint.withPasswords(directory);
    }
    user("x", "add", "ann");
    CliRun again = user("", "import-htpasswd", file("two", "\nann:x\n"), "--user", "ann", own);
    assertThat(again.err()).contains("stopped at line 2 of ", "HTTP 409 user-exists");
    CliRun none = user("", "import-htpasswd", file("none", "# nobody\n"), "--user", "ann", own);
    assertThat(none.err()).endsWith("none has no users\n");
  }

  @Test
  void mistakesAreSaid() throws IOException {
    assertThat(user("", "add", "alice").err()).contains("the password is empty");
    assertThat(user("x", "add", "al/ice").exitCode()).isEqualTo(2);
    assertThat(user("x", "add", "alice", "--role", "king").err())
        .contains("malformed-parameter:roles");
    assertThat(user("x", "add", "alice", "--role", "read").err()).contains("first-not-admin");
    Path missing = directory.resolve("missing");
    assertThat(user("x", "list", "--user", "alice", missing).exitCode()).isEqualTo(2);
    assertThat(CliRun.of("user").err()).contains("a command is missing");
  }

  private Path file(String name, String content) throws IOException {
    return Files.writeString(directory.resolve(name), content);
  }

  private CliRun user(String input, Object... arguments) {
    return run("user", input, arguments);
  }

  private CliRun kv(Object... arguments) {
    return run("kv", "", arguments);
  }

  /** Behind {@code --user NAME} comes the file with the password. */
  private CliRun run(String command, String input, Object... arguments) {
    List<String> args = new ArrayList<>(List.of(command));
    for (int i = 0; i < arguments.length; i++) {
      if (i >= 2 && arguments[i - 2].equals("--user")) {
        args.add("--password-file");
      }
      args.add(arguments[i].toString());
    }
    args.addAll(List.of("--endpoints", node.address(), "--timeout", "20"));
    return CliRun.withInput(input.getBytes(StandardCharsets.UTF_8), args.toArray(String[]::new));
  }
}
