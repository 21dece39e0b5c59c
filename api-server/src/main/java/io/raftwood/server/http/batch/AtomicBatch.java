package io.raftwood.server.http.batch;

import io.raftwood.raft.Bundle;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.http.call.Access;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.ErrorMapper;
import io.raftwood.server.http.call.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A batch that is applied as one: all its commands have one place in their group's log, so that
 * nobody ever sees a part of them. A condition that fails is the answer to its own line and takes
 * nothing back of the others. Whatever cannot be done so is refused as a whole.
 */
final class AtomicBatch {
  private final ApiExchange call;
  private final List<BatchLine> lines;
  private final BatchResponses responses;

  /** Answers {@code call}, whose body holds {@code lines}, with {@code responses}. */
  AtomicBatch(ApiExchange call, List<BatchLine> lines, BatchResponses responses) {
    this.call = call;
    this.lines = lines;
    this.responses = responses;
  }

  /**
   * Begins.
   *
   * @param bundle what the commands travel with
   * @param refusals what is said to lines that the caller may not give: here to all
   */
  void run(Bundle bundle, Map<Access, Reply> refusals) {
    if (!refusals.isEmpty()) {
      call.respond(refusals.values().iterator().next());
      return;
    }
    AtomicInteger open = new AtomicInteger(lines.size() + 1);
    List<BatchedRequest> calls = new ArrayList<>(lines.size());
    Runnable responded =
        () -> {
          if (open.decrementAndGet() == 0) {
            call.executor()
                .execute(() -> bundle.split().ifPresentOrElse(this::refuse, () -> end(calls)));
          }
        };
    for (BatchLine line : lines) {
      BatchedRequest one = new BatchedRequest(call, line, bundle, responded);
      calls.add(one);
      Optional<String> obstacle = begun(line, one);
      if (obstacle.isPresent()) {
        refuse("line " + line.number() + ": " + obstacle.get());
        return;
      }
    }
    bundle.split().ifPresentOrElse(this::refuse, () -> send(bundle, responded));
  }

  private static void send(Bundle bundle, Runnable responded) {
    bundle.send();
    responded.run();
  }

  /** Why the line cannot be one of several. Nothing is done before the bundle leaves. */
  private Optional<String> begun(BatchLine line, BatchedRequest one) {
    if (!line.route().family().writes()) {
      return Optional.of("it does not write");
    }
    one.begin();
    return one.reply()
        .filter(refusal -> refusal.outcome() != Outcome.OK)
        .map(refusal -> responses.error(line.route(), refusal));
  }

  private void refuse(String why) {
    call.respond(Reply.of(Outcome.NOT_ATOMIC, why));
  }

  private void end(List<BatchedRequest> calls) {
    try {
      for (int i = 0; i < calls.size(); i++) {
        responses.add(lines.get(i).route(), calls.get(i).reply().orElseThrow());
      }
      call.respond(responses.reply());
    } catch (RuntimeException e) {
      call.respond(ErrorMapper.reply(e));
    }
  }
}
