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
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * A non-atomic batch in flight. Adjacent lines that all write, or all read, execute concurrently;
 * the next round starts when they have completed, so every line sees the effects of earlier rounds.
 */
final class BatchRun {
  /** Most lines that read at once: their responses are in memory together. */
  private static final int READS_MAX = 256;

  /** Once the responses reach this size, further reads are rejected. */
  private static final int RESPONSES_BYTES_MAX = 32 << 20;

  private final ApiExchange call;
  private final List<BatchLine> lines;
  private final BatchResponses responses;
  private final BooleanSupplier crowded;
  private final AtomicLong bytesRead = new AtomicLong();
  private int done;

  /**
   * Responds to {@code call}, whose body holds {@code lines}.
   *
   * @param crowded whether the response budget is exhausted
   */
  BatchRun(
      ApiExchange call, List<BatchLine> lines, BatchResponses responses, BooleanSupplier crowded) {
    this.call = call;
    this.lines = lines;
    this.responses = responses;
    this.crowded = crowded;
  }

  /**
   * Executes the next round, or responds after the last.
   *
   * @param refusals the response for each access that the caller lacks
   */
  void run(Supplier<Bundle> bundles, Map<Access, Reply> refusals) {
    if (done == lines.size()) {
      call.respond(responses.reply());
      return;
    }
    List<BatchLine> next = lines.subList(done, end());
    done += next.size();
    Bundle bundle = bundles.get();
    // One more than there are lines, so that the round cannot end before the bundle is sent.
    AtomicInteger open = new AtomicInteger(next.size() + 1);
    List<BatchedRequest> calls = new ArrayList<>(next.size());
    Runnable responded =
        () -> {
          if (open.decrementAndGet() == 0) {
            call.executor().execute(() -> end(next, calls, bundles, refusals));
          }
        };
    for (BatchLine line : next) {
      BatchedRequest one =
          new BatchedRequest(
              call, line, bundle, reply -> writes(line) ? reply : kept(reply), responded);
      calls.add(one);
      Reply refusal = refusals.get(line.route().access());
      if (refusal != null) {
        one.respond(refusal);
      } else if (!writes(line) && isFull()) {
        one.respond(Reply.of(Outcome.OVERLOADED));
      } else {
        one.begin();
      }
    }
    bundle.send();
    responded.run();
  }

  /** Checks a response against the budget, as its size is known only after the read. Any thread. */
  private Reply kept(Reply read) {
    if (read.body().isEmpty()) {
      return read;
    }
    boolean fits = bytesRead.getAndAdd(read.body().length()) < RESPONSES_BYTES_MAX && reserve(read);
    return fits ? read : Reply.of(Outcome.OVERLOADED);
  }

  /** Reserves the minimum first: computing the exact size means scanning the bytes. */
  private boolean reserve(Reply read) {
    long least = 3L * read.body().length();
    return call.memory().tryAdd(least)
        && call.memory().tryAdd(Math.max(0, responses.memoryOf(read) - least));
  }

  private boolean isFull() {
    return responses.bytes() >= RESPONSES_BYTES_MAX || crowded.getAsBoolean();
  }

  private int end() {
    boolean writes = writes(lines.get(done));
    int end = done + 1;
    while (end < lines.size()
        && writes(lines.get(end)) == writes
        && (writes || end - done < READS_MAX)) {
      end++;
    }
    return end;
  }

  private static boolean writes(BatchLine line) {
    return line.route().family().writes();
  }

  private void end(
      List<BatchLine> round,
      List<BatchedRequest> calls,
      Supplier<Bundle> bundles,
      Map<Access, Reply> refusals) {
    try {
      for (int i = 0; i < round.size(); i++) {
        responses.add(round.get(i).route(), calls.get(i).reply().orElseThrow());
      }
      run(bundles, refusals);
    } catch (RuntimeException e) {
      call.respond(ErrorMapper.reply(e));
    }
  }
}
