package io.raftwood.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.cli.client.RequestWindow.Names;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RequestWindowTest {
  private final RequestWindow window = new RequestWindow();
  private final List<String> acknowledged = new ArrayList<>();
  private final List<String> started = new CopyOnWriteArrayList<>();

  /** A request that ends when the test says so. */
  private final class Call {
    final CompletableFuture<Void> begun = new CompletableFuture<>();
    final CompletableFuture<Runnable> end = new CompletableFuture<>();

    Call(String label, Names names) {
      window.send(
          names,
          1,
          () -> {
            started.add(label);
            begun.complete(null);
            end.join().run();
            return label;
          },
          acknowledged::add);
    }

    void succeed() {
      begun.join();
      end.complete(() -> {});
    }
  }

  @Test
  void requestsOverlapUnlessTheyShareAName() {
    Call first = new Call("first", new Names().add(1).share(2, 0));
    Call sameName = new Call("same name", new Names().add(1));
    window.then(() -> acknowledged.add("checkpoint"));
    Call sameMode = new Call("same mode", new Names().share(2, 0));
    Call otherMode = new Call("other mode", new Names().share(2, 1));

    first.begun.join();
    sameMode.succeed();
    window.poll();
    assertThat(started).containsExactlyInAnyOrder("first", "same mode");
    assertThat(acknowledged).isEmpty();

    List.of(first, otherMode, sameName).forEach(Call::succeed);
    window.close();
    assertThat(acknowledged)
        .containsExactly("first", "same name", "checkpoint", "same mode", "other mode");
  }

  @Test
  void anErrorIsThrownOnce() {
    Error error = new OutOfMemoryError("in a request");
    new Call("failing", new Names())
        .end.complete(() -> {
          throw error;
        });

    assertThatThrownBy(
            () -> {
              try (window) {
                window.await();
              }
            })
        .isSameAs(error);
  }

  @Test
  void nothingIsAcknowledgedAfterAFailure() {
    CommandFailedException failure = new CommandFailedException(ExitCode.UNKNOWN, "lost");
    Call first = new Call("first", new Names());
    Call failing = new Call("failing", new Names().add(1));
    Call dependent = new Call("dependent", new Names().add(1));
    Call independent = new Call("independent", new Names());
    window.then(() -> acknowledged.add("checkpoint"));

    List.of(independent, first).forEach(Call::succeed);
    dependent.end.complete(() -> {});
    failing.end.complete(() -> {
      throw failure;
    });

    assertThatThrownBy(window::await).isSameAs(failure);
    assertThatThrownBy(() -> window.then(() -> acknowledged.add("later"))).isSameAs(failure);
    window.close();
    assertThat(acknowledged).containsExactly("first");
    assertThat(started).doesNotContain("dependent");
  }

  @Test
  void itBoundsRequestsAndBytes() {
    assertThat(mostUnacknowledged(1)).isLessThanOrEqualTo(RequestWindow.REQUESTS_MAX);
    assertThat(mostUnacknowledged(RequestWindow.BYTES_MAX / 2)).isLessThanOrEqualTo(2);
    assertThat(mostUnacknowledged(RequestWindow.BYTES_MAX + 1)).isZero();
  }

  private int mostUnacknowledged(long bytes) {
    AtomicInteger open = new AtomicInteger();
    int most = 0;
    for (int i = 0; i < 200; i++) {
      open.incrementAndGet();
      window.send(new Names(), bytes, () -> "", _ -> open.decrementAndGet());
      most = Math.max(most, open.get());
    }
    window.await();
    return most;
  }
}
