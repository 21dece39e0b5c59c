package io.raftwood.server.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.command.ClusterResult;
import io.raftwood.cluster.command.UsersCommand;
import io.raftwood.cluster.user.PasswordHash;
import io.raftwood.cluster.user.Role;
import io.raftwood.cluster.user.UserRecord;
import io.raftwood.cluster.user.Users;
import io.raftwood.raft.failure.OutcomeUnknownException;
import io.raftwood.server.config.ConfigLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FirstUserTest {
  @TempDir private Path directory;
  private final List<UsersCommand.PutUser> proposed = new ArrayList<>();
  private CompletableFuture<ClusterResult> result = new CompletableFuture<>();
  private Users users = Users.NONE;

  @Test
  void aSingleNodeGeneratesOnePrivatePasswordHoweverOftenItTries() throws IOException {
    FirstUser first = firstUser();
    first.tick();
    first.tick();
    assertThat(proposed).hasSize(1);
    result.completeExceptionally(new OutcomeUnknownException("no response"));
    result = new CompletableFuture<>();
    first.tick();

    Bytes password = Bytes.utf8(Files.readString(file()).strip());
    assertThat(password.length()).isEqualTo(32);
    assertThat(proposed).hasSize(2).allMatch(user -> user.password().matches(password));
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file())))
        .isEqualTo("rw-------");
  }

  @Test
  void severalNodesWaitForAUsableFile() throws IOException {
    FirstUser first = firstUser("cluster.initial-nodes=n1=a:1/127.0.0.1:9082,n2=b:1/b:2");
    first.tick();
    assertThat(file()).doesNotExist();
    for (String unusable : List.of("", "\nsecret", "x".repeat(257))) {
      Files.writeString(file(), unusable);
      first.tick();
    }
    assertThat(proposed).isEmpty();
    assertThat(first.ready()).isFalse();

    Files.writeString(file(), "\ufeffsecret\r\n");
    first.tick();
    assertThat(proposed.get(0).rule()).isEqualTo(UsersCommand.UserRule.FIRST);
    assertThat(proposed.get(0).password().matches(Bytes.utf8("secret"))).isTrue();
  }

  @Test
  void doesNothingUnlessAUserIsKnownToBeMissing() {
    firstUser("auth.enabled=false").tick();
    FirstUser first = firstUser();
    users = Users.UNREAD;
    first.tick();
    assertThat(first.ready()).isFalse();
    users = named("ada");
    first.tick();

    assertThat(first.ready()).isTrue();
    assertThat(proposed).isEmpty();
    assertThat(file()).doesNotExist();
  }

  @Test
  void theApplicationsUserFollowsTheAdminAndReadinessWaitsForIt() throws IOException {
    Path app = Files.writeString(directory.resolve("app"), "secret");
    FirstUser first = firstUser("auth.app-password-file=" + app);
    first.tick();
    result.completeExceptionally(new OutcomeUnknownException("no response"));
    result = new CompletableFuture<>();
    users = named("admin");
    first.tick();

    assertThat(first.ready()).isFalse();
    assertThat(proposed).map(UsersCommand.PutUser::name).containsExactly("admin", "default");
    assertThat(proposed.get(1).rule()).isEqualTo(UsersCommand.UserRule.NEW);
    assertThat(proposed.get(1).roles()).containsOnly(Role.READ, Role.WRITE);
    assertThat(proposed.get(1).password().matches(Bytes.utf8("secret"))).isTrue();
    users = named("admin", "default");
    first.tick();
    assertThat(first.ready()).isTrue();
  }

  @Test
  void anExistingUserIsNeitherChangedNorBroughtBackAfterItsRemoval() {
    FirstUser first = firstUser("auth.app-user=shop", "auth.app-password-file=" + file());
    users = named("admin", "shop");
    first.tick();
    users = named("admin");
    first.tick();

    assertThat(proposed).isEmpty();
    assertThat(first.ready()).isTrue();
  }

  @Test
  void aBadFileForTheApplicationLeavesTheNodeReadyAndIsReadAgain() throws IOException {
    FirstUser first = firstUser("auth.app-password-file=" + Files.writeString(file(), ""));
    users = named("admin");
    first.tick();
    assertThat(first.ready()).isTrue();
    assertThat(proposed).isEmpty();

    Files.writeString(file(), "secret");
    first.tick();
    assertThat(proposed).hasSize(1);
  }

  private static Users named(String... names) {
    PasswordHash hash = PasswordHash.of(Bytes.utf8("x"), 1000, Bytes.wrap(new byte[16]));
    return new Users(
        1,
        Stream.of(names).map(name -> new UserRecord(name, Set.of(Role.ADMIN), hash, 1)).toList());
  }

  private Path file() {
    return directory.resolve("password");
  }

  private FirstUser firstUser(String... more) {
    List<String> flags =
        new ArrayList<>(
            List.of(
                "auth.enabled=true", "auth.iterations=1000", "auth.admin-password-file=" + file()));
    flags.addAll(List.of(more));
    return new FirstUser(
        ConfigLoader.load(Optional.empty(), Map.of(), flags).config(),
        () -> users,
        (command, deadline) -> {
          proposed.add((UsersCommand.PutUser) command);
          return result;
        },
        Runnable::run);
  }

  @Test
  void aRestartDoesNotBringARemovedUserBack() {
    users = new Users(2, named("admin").list(), List.of("default"), true);
    FirstUser first = firstUser("auth.app-password-file=" + file());
    first.tick();
    assertThat(proposed).isEmpty();
    assertThat(first.ready()).isTrue();
  }
}
