package io.raftwood.server.client.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.user.Login;
import io.raftwood.cluster.user.PasswordHash;
import io.raftwood.cluster.user.Role;
import io.raftwood.cluster.user.UserRecord;
import io.raftwood.cluster.user.Users;
import io.raftwood.raft.failure.OverloadedException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

public class CredentialCheckTest {
  private static final Bytes SALT = Bytes.utf8("saltsaltsaltsalt");
  private static final Bytes HERE = Bytes.utf8("here");
  private static final UserRecord AL = user("al", "secret", 3);

  private final PasswordWork work = new PasswordWork();
  private volatile Users users = new Users(3, List.of(AL));
  private final CredentialCheck check = new CredentialCheck(() -> users, work, 1_000, () -> 0);

  @AfterEach
  void stop() {
    work.stop();
  }

  @Test
  void rightCredentialsAreCheckedSlowlyOnceAndThenRemembered() {
    assertThat(check.user(basic("al:secret"), HERE).join()).contains(login(AL));
    assertThat(check.remembered()).isEqualTo(1);
    CompletableFuture<Optional<Login>> again = check.user(basic("al:secret"), HERE);
    assertThat(again).isCompletedWithValue(Optional.of(login(AL)));
  }

  @Test
  void wrongOnesAreNobodyAndNotRemembered() {
    for (String wrong : List.of("al:Secret", "al:", "al", "bob:secret", ":secret", ":", "")) {
      assertThat(check.user(basic(wrong), HERE).join()).as(wrong).isEmpty();
    }
    assertThat(check.remembered()).isZero();
  }

  @Test
  void malformedHeadersAreNobodyAtOnce() {
    for (String header :
        List.of("", "Basic", "Basic ", "Basic !!", "Bearer abc", "Basic " + "A".repeat(2000))) {
      assertThat(check.user(header, HERE)).as(header).isCompletedWithValue(Optional.empty());
    }
    assertThat(check.user(basic("al:secret").replace("Basic", "bAsIc "), HERE).join())
        .contains(login(AL));
  }

  @Test
  void passwordsMayHoldColonsAndAnyBytes() {
    users = new Users(4, List.of(user("al", "a:b\u00ff", 4)));
    assertThat(check.user(basic("al:a:b\u00ff"), HERE).join()).isPresent();
  }

  @Test
  void aNewPasswordEndsTheOldOneAtOnce() {
    check.user(basic("al:secret"), HERE).join();
    users = new Users(9, List.of(user("al", "other", 9)));
    assertThat(check.user(basic("al:secret"), HERE).join()).isEmpty();
    assertThat(check.user(basic("al:other"), HERE).join()).isPresent();
  }

  @Test
  void otherUsersMayChangeMeanwhile() {
    check.user(basic("al:secret"), HERE).join();
    users = new Users(9, List.of(AL, user("bob", "x", 9)));
    assertThat(check.user(basic("al:secret"), HERE)).isCompletedWithValue(Optional.of(login(AL)));
    users = new Users(10, List.of());
    assertThat(check.user(basic("al:secret"), HERE).join()).isEmpty();
    assertThat(check.remembered()).isZero();
  }

  @Test
  void wrongPasswordThatBecomesRightIsTaken() {
    for (int i = 0; i < 50; i++) {
      assertThat(check.user(basic("al:next"), HERE).join()).isEmpty();
    }
    UserRecord changed = user("al", "next", 4);
    users = new Users(4, List.of(changed));
    assertThat(check.user(basic("al:next"), HERE).join()).contains(login(changed));
  }

  @Test
  void whatWaitsIsBoundedAndEqualHeadersWaitTogether() {
    CountDownLatch hold = new CountDownLatch(1);
    CompletableFuture<Boolean> blocker = blockedBy(hold);
    List<CompletableFuture<Optional<Login>>> same = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      same.add(check.user(basic("al:secret"), HERE));
    }
    List<CompletableFuture<Optional<Login>>> guesses = new ArrayList<>();
    for (int i = 0; i < 40; i++) {
      guesses.add(check.user(basic("al:" + i), Bytes.utf8("client " + i)));
    }
    long refused = guesses.stream().filter(CompletableFuture::isCompletedExceptionally).count();
    assertThat(refused).isBetween(8L, 10L);
    assertThatThrownBy(guesses.get(39)::join)
        .isInstanceOf(CompletionException.class)
        .hasCauseInstanceOf(OverloadedException.class);
    hold.countDown();
    assertThat(blocker.join()).isTrue();
    same.forEach(one -> assertThat(one.join()).contains(login(AL)));
    assertThat(guesses.get(0).join()).isEmpty();
  }

  private CompletableFuture<Boolean> blockedBy(CountDownLatch hold) {
    return work.submit(() -> {
      try {
        hold.await();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
      return true;
    });
  }

  @Test
  void whoTriesManyNamesKeepsNobodyElseOut() {
    CountDownLatch hold = new CountDownLatch(1);
    CompletableFuture<Boolean> blocker = blockedBy(hold);
    for (int i = 0; i < 100; i++) {
      check.user(basic("nobody" + i + ":x"), Bytes.utf8("guesser"));
    }
    CompletableFuture<Optional<Login>> other = check.user(basic("al:secret"), HERE);
    hold.countDown();
    assertThat(other.join()).contains(login(AL));
    assertThat(blocker.join()).isTrue();
  }

  @Test
  void triesThatAreNotMadeDoNotMakeOthersForgotten() {
    for (int i = 0; i < 5; i++) {
      assertThat(check.user(basic("al:wrong" + i), HERE).join()).isEmpty();
    }
    CountDownLatch hold = new CountDownLatch(1);
    CompletableFuture<Boolean> blocker = blockedBy(hold);
    List<CompletableFuture<Optional<Login>>> others = new ArrayList<>();
    for (int i = 0; i < 5_000; i++) {
      others.add(check.user(basic("nobody" + i + ":x"), HERE));
    }
    assertThatThrownBy(check.user(basic("al:wrong5"), HERE)::join)
        .as("the queue is full, or the next try has to wait")
        .isInstanceOf(CompletionException.class);
    hold.countDown();
    assertThat(blocker.join()).isTrue();
    others.forEach(one -> one.exceptionally(refused -> Optional.empty()).join());
    assertThatThrownBy(check.user(basic("al:wrong6"), HERE)::join)
        .as("the next try has to wait")
        .cause()
        .isNotInstanceOf(OverloadedException.class);
  }

  @Test
  void credentialsAreNotShown() {
    assertThat(BasicCredentials.parse(basic("al:secret")).orElseThrow().toString())
        .isEqualTo("BasicCredentials[...]");
    assertThat(AL.toString()).doesNotContain(AL.password().hash().toHex());
  }

  private static Login login(UserRecord user) {
    return new Login(user, Optional.of(user.password()));
  }

  static UserRecord user(String name, String password, long version, Role... roles) {
    Bytes bytes = Bytes.wrap(password.getBytes(StandardCharsets.ISO_8859_1));
    return new UserRecord(
        name,
        Set.of(roles.length == 0 ? Role.values() : roles),
        PasswordHash.of(bytes, 1_000, SALT),
        version);
  }

  public static String basic(String pair) {
    return "Basic "
        + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.ISO_8859_1));
  }
}
