package io.raftwood.bench.torture.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The check that nodes tell the truth about a fault, once its bound has passed. Times are those of
 * the timeline. Thread-safe.
 */
public final class HealthCheck {
  private final Map<String, List<Response>> responses = new TreeMap<>();

  private record Response(long asked, long received, Optional<String> untruth) {}

  /** Adds a question that has to get a response. */
  public synchronized void expect(String question) {
    responses.put(question, new ArrayList<>());
  }

  /** Adds a response, and what it says if that is untrue under the fault. */
  public synchronized void saw(
      String question, long asked, long received, Optional<String> untruth) {
    responses.get(question).add(new Response(asked, received, untruth));
  }

  /** The verdict on the responses from {@code from} to {@code end}; none if nothing was asked. */
  public synchronized Optional<CheckResult> result(String name, long onset, long from, long end) {
    List<String> wrong = new ArrayList<>();
    responses.forEach((question, all) -> {
      List<Response> judged =
          all.stream().filter(one -> one.asked >= from && one.received <= end).toList();
      List<Response> untrue = judged.stream().filter(one -> one.untruth.isPresent()).toList();
      if (judged.isEmpty()) {
        wrong.add(question + " gave no response");
      } else if (!untrue.isEmpty()) {
        wrong.add(
            String.format(
                Locale.ROOT,
                "%s said '%s' after %.1f s, untrue in %d of %d responses",
                question,
                untrue.get(0).untruth.orElseThrow(),
                (untrue.get(0).asked - onset) / 1e9,
                untrue.size(),
                judged.size()));
      }
    });
    CheckResult result =
        wrong.isEmpty()
            ? CheckResult.passed(name, "true at " + String.join(", ", responses.keySet()))
            : CheckResult.failed(name, String.join("; ", wrong));
    return responses.isEmpty() ? Optional.empty() : Optional.of(result);
  }
}
