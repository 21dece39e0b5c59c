package io.raftwood.server.http.batch;

import io.raftwood.raft.Bundle;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.http.call.Access;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.ErrorMapper;
import io.raftwood.server.http.call.Reply;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * An atomic batch: all its commands share one position in their group's log, so no reader sees only
 * some of them, and from feature level 10 a line that fails rolls back the others. A batch that
 * cannot be applied atomically is rejected as a whole.
 */
final class AtomicBatch {
  /** What can befall the batch as a whole, before any of its lines has a result. */
  private static final Set<Outcome> FAILURES =
      EnumSet.of(
          Outcome.NO_QUORUM,
          Outcome.OVERLOADED,
          Outcome.DISK_FULL,
          Outcome.DATABASE_FULL,
          Outcome.LEVEL_TOO_LOW,
          Outcome.OUTCOME_UNKNOWN);

  private final ApiExchange call;
  private final List<BatchLine> lines;
  private final BatchResponses responses;

  AtomicBatch(ApiExchange call, List<BatchLine> lines, BatchResponses responses) {
    this.call = call;
    this.lines = lines;
    this.responses = responses;
  }

  /**
   * Executes the batch.
   *
   * @param bundle carries the commands
   * @param refusals the response for each access that the caller lacks; any one rejects the batch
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
                .execute(
                    () -> bundle.split().ifPresentOrElse(this::refuse, () -> end(bundle, calls)));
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

  /** Starts the line; returns why it cannot be in the batch. Nothing executes before the send. */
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

  private void end(Bundle bundle, List<BatchedRequest> calls) {
    try {
      List<Reply> replies = calls.stream().map(one -> one.reply().orElseThrow()).toList();
      for (int i = 0; i < replies.size(); i++) {
        responses.add(lines.get(i).route(), replies.get(i));
      }
      if (bundle.isRolledBack()) {
        call.respond(rolledBack(replies));
      } else if (replies.stream().allMatch(reply -> FAILURES.contains(reply.outcome()))) {
        call.respond(Reply.of(replies.get(0).outcome(), replies.get(0).detail()));
      } else {
        call.respond(responses.reply());
      }
    } catch (RuntimeException e) {
      call.respond(ErrorMapper.reply(e));
    }
  }

  /** Names the line that failed, as a transaction does. */
  private Reply rolledBack(List<Reply> replies) {
    int failed = 0;
    while (replies.get(failed).outcome() == Outcome.CALL_REFUSED) {
      failed++;
    }
    if (replies.get(failed).outcome() == Outcome.OUTCOME_UNKNOWN) {
      // The line met a bug, which other replicas may not have met.
      return Reply.of(Outcome.OUTCOME_UNKNOWN, replies.get(failed).detail());
    }
    BatchLine line = lines.get(failed);
    String error = responses.error(line.route(), replies.get(failed));
    return Reply.of(Outcome.CALL_REFUSED, "line " + line.number() + ": " + error);
  }
}
