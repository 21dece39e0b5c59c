package io.raftwood.bench.torture.check;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The pub/sub check: a connection receives an unbroken run of a channel's committed messages, which
 * begins no later than the first one published after its subscription was confirmed.
 */
public final class MessageCheck {
  private MessageCheck() {}

  /**
   * What one connection received from one channel, in order.
   *
   * @param confirmedAt nanoseconds, after the reply to its subscription
   */
  public record Received(String channel, long confirmedAt, List<String> messages) {}

  /**
   * Checks all subscriptions.
   *
   * @param committed the messages of each channel, in the order of their commits
   */
  public static CheckResult check(
      String name, Map<String, List<Append>> committed, List<Received> subscriptions) {
    long messages = 0;
    for (Received received : subscriptions) {
      Optional<String> wrong =
          wrong(committed.getOrDefault(received.channel(), List.of()), received);
      if (wrong.isPresent()) {
        return CheckResult.failed(name, received.channel() + ": " + wrong.get());
      }
      messages += received.messages().size();
    }
    return messages == 0
        ? CheckResult.unknown(name, "no message was received")
        : CheckResult.passed(
            name, messages + " messages in " + subscriptions.size() + " subscriptions");
  }

  private static Optional<String> wrong(List<Append> committed, Received received) {
    List<String> messages = received.messages();
    if (messages.isEmpty()) {
      return Optional.empty();
    }
    List<String> all = committed.stream().map(Append::piece).toList();
    int start = all.indexOf(messages.get(0));
    for (int i = 0; i < messages.size(); i++) {
      String message = messages.get(i);
      if (start < 0 || start + i >= all.size() || !all.get(start + i).equals(message)) {
        return Optional.of(
            all.contains(message)
                ? message
                    + " was received after "
                    + messages.get(i - 1)
                    + ", which it does not follow"
                : message + " was received, but never committed");
      }
    }
    return committed.subList(0, start).stream()
        .filter(missed -> missed.invokedAt() > received.confirmedAt())
        .findFirst()
        .map(missed -> missed.piece() + " was published after the subscription, and skipped");
  }
}
