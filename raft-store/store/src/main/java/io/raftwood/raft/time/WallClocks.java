package io.raftwood.raft.time;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.peer.NodeAddress;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.peer.PeerService;
import io.raftwood.peer.PeerTransport;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.entry.EntryCodec;
import io.raftwood.raft.failure.GroupUnavailableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Asks the voters of a group what their wall clocks say. Thread-safe; nothing blocks. */
public final class WallClocks {
  /** Clocks that differ by no more than this agree. */
  static final long TOLERANCE_MILLIS = 250;

  /** How long a majority that disagrees waits for the other voters, which may be down. */
  private static final long GRACE_MILLIS = 250;

  private static final Duration TIMEOUT = Duration.ofSeconds(1);
  private static final int FORMAT = 1;

  /** The request for a node's clock. */
  public static final Bytes QUESTION = Bytes.of(FORMAT);

  private final PeerTransport transport;
  private final Supplier<List<PeerId>> voters;
  private final LongSupplier nanos;

  /**
   * The clocks of {@code voters}.
   *
   * @param nanos monotonic time, as {@link System#nanoTime}
   */
  public WallClocks(PeerTransport transport, Supplier<List<PeerId>> voters, LongSupplier nanos) {
    this.transport = transport;
    this.voters = voters;
    this.nanos = nanos;
  }

  /**
   * Bounds on the true time, unless a majority of the clocks is wrong. If all of an odd number of
   * voters have replied, both bounds are the median.
   *
   * @param earliest a majority of the clocks has reached this
   * @param latest a majority had not passed this, but for {@code delayMillis}
   * @param delayMillis how old the replies may have been when they arrived
   */
  record Reading(long earliest, long latest, long delayMillis) {}

  /** Replies to {@code WALL_CLOCK} with what {@code wallMillis} says. */
  public static PeerService service(LongSupplier wallMillis) {
    return new PeerService() {
      @Override
      public CompletableFuture<Bytes> serve(Bytes request) {
        return CompletableFuture.completedFuture(
            new ByteWriter().u8(FORMAT).u64(wallMillis.getAsLong()).toBytes());
      }

      @Override
      public boolean isQuick(Bytes head) {
        return true;
      }
    };
  }

  /** Fails with {@link GroupUnavailableException} if no majority replies. */
  CompletableFuture<Reading> read() {
    List<PeerId> asked = voters.get();
    Poll poll = new Poll(asked.size());
    for (PeerId voter : asked) {
      NodeAddress address = new NodeAddress(voter.host(), voter.port());
      transport
          .call(address, PeerMessageKind.WALL_CLOCK, QUESTION, TIMEOUT)
          .thenApply(WallClocks::decode)
          .whenComplete((wall, failure) -> poll.replied(Optional.ofNullable(wall)));
    }
    if (asked.isEmpty()) {
      poll.finish();
    }
    return poll.result;
  }

  private static long decode(Bytes reply) {
    ByteReader reader = new ByteReader(reply);
    if (reader.u8() != FORMAT) {
      throw new IllegalArgumentException("a wall clock in an unknown format");
    }
    return Math.max(0, Math.min(reader.u64(), EntryCodec.STAMP_MILLIS_MAX));
  }

  /** The replies to one round of requests. */
  private final class Poll {
    final CompletableFuture<Reading> result = new CompletableFuture<>();
    private final long startNanos = nanos.getAsLong();
    private final int majority;

    /** Each reported time, adjusted back to the start of the poll; sorted. */
    private final List<Long> atStart = new ArrayList<>();

    private int outstanding;
    private long delayMillis;

    Poll(int voters) {
      majority = voters / 2 + 1;
      outstanding = voters;
    }

    void replied(Optional<Long> wall) {
      boolean last = add(wall);
      Optional<Reading> reading = reading();
      if (last || reading.filter(r -> r.latest - r.earliest <= TOLERANCE_MILLIS).isPresent()) {
        finish();
      } else if (reading.isPresent()) {
        CompletableFuture.delayedExecutor(GRACE_MILLIS, TimeUnit.MILLISECONDS, Runnable::run)
            .execute(this::finish);
      }
    }

    void finish() {
      reading()
          .ifPresentOrElse(
              result::complete,
              () ->
                  result.completeExceptionally(
                      new GroupUnavailableException(
                          "no majority of the voters has reported its clock")));
    }

    private synchronized boolean add(Optional<Long> wall) {
      if (wall.isPresent()) {
        delayMillis = elapsedMillis();
        atStart.add(wall.get() - delayMillis);
        atStart.sort(null);
      }
      return --outstanding == 0;
    }

    private synchronized Optional<Reading> reading() {
      if (atStart.size() < majority) {
        return Optional.empty();
      }
      long elapsed = elapsedMillis();
      long earliest = atStart.get(atStart.size() - majority) + elapsed;
      return Optional.of(new Reading(earliest, atStart.get(majority - 1) + elapsed, delayMillis));
    }

    private long elapsedMillis() {
      return TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong() - startNanos);
    }
  }
}
