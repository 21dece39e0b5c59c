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
 * A batch under way. Lines next to each other that all write, or all read, are carried out at once;
 * the next ones begin when these are answered, so that every line sees what those above it did.
 */
final class BatchRun {
  /** Most lines that read at once: their answers are in memory together. */
  private static final int READS_MAX = 256;

  /** Once the answers are as long as this, further lines that read are refused. */
  private static final int RESPONSES_BYTES_MAX = 32 << 20;

  private final ApiExchange call;
  private final List<BatchLine> lines;
  private final BatchResponses responses;
  private final BooleanSupplier crowded;
  private final AtomicLong bytesRead = new AtomicLong();
  private int done;

  /**
   * Answers {@code call}, whose body holds {@code lines}, with {@code responses}.
   *
   * @param crowded whether there is no room for what lines read
   */
  BatchRun(
      ApiExchange call, List<BatchLine> lines, BatchResponses responses, BooleanSupplier crowded) {
    this.call = call;
    this.lines = lines;
    this.responses = responses;
    this.crowded = crowded;
  }

  /**
   * Begins.
   *
   * @param refusals what is said to lines that the caller may not give
   */
  void run(Supplier<Bundle> bundles, Map<Access, Reply> refusals) {
    if (done == lines.size()) {
      call.respond(responses.reply());
      return;
    }
    List<BatchLine> next = lines.subList(done, end());
    done += next.size();
    Bundle bundle = bundles.get();
    // One more than there are lines: none of them ends the round before the bundle has left.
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

  /** Only who has read knows how long an answer is. From any thread. */
  private Reply kept(Reply read) {
    if (read.body().isEmpty()) {
      return read;
    }
    boolean fits = bytesRead.getAndAdd(read.body().length()) < RESPONSES_BYTES_MAX && reserve(read);
    return fits ? read : Reply.of(Outcome.OVERLOADED);
  }

  /** First the least that it can take: to find out the rest means to go through its bytes. */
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
