package io.raftwood.watch;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.change.ChangePosition;
import io.raftwood.change.ChangeRing;
import io.raftwood.change.ChangeScan;
import io.raftwood.change.EncodedChanges;
import io.raftwood.peer.LargeResponseBudget;
import io.raftwood.peer.PeerService;
import io.raftwood.raft.apply.ChangeSource;
import io.raftwood.raft.failure.OverloadedException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** The peer service for {@code CHANGES}: serves local replicas' changes to nodes that lack them. */
public final class ChangeService implements PeerService {
  /** The timeout of a long poll. */
  private static final Duration HOLD = Duration.ofMillis(250);

  private final Function<String, Optional<ChangeSource>> replicas;
  private final Executor queries;

  /**
   * Serves from {@code replicas}, by the name of their group.
   *
   * @param queries runs what reads the store; when full it throws {@link OverloadedException}
   */
  public ChangeService(Function<String, Optional<ChangeSource>> replicas, Executor queries) {
    this.replicas = replicas;
    this.queries = queries;
  }

  @Override
  public CompletableFuture<Bytes> serve(Bytes request) {
    return serveTo(this, request);
  }

  /** Each connection has its own budget, which thus identifies the reader even without TLS. */
  @Override
  public CompletableFuture<Bytes> serve(
      Optional<String> sender, LargeResponseBudget unsent, Bytes request) {
    return serveTo(unsent, request).thenApply(unsent::insist);
  }

  private CompletableFuture<Bytes> serveTo(Object reader, Bytes request) {
    try {
      ChangeRequest question = ChangeRequest.decode(request);
      Optional<ChangeSource> replica = replicas.apply(question.group());
      if (replica.isEmpty()) {
        return CompletableFuture.completedFuture(new ChangeReply.NotHere().encode());
      }
      ChangeRing ring = replica.get().changes();
      ring.asked();
      if (question instanceof ChangeRequest.Read read) {
        ChangePages.hold(ring, reader, read.filter(), read.from());
      }
      if (question instanceof ChangeRequest.Await await) {
        return ring.news(await.from(), HOLD)
            .thenApply(any -> reply(replica.get(), question).encode());
      }
      if (question instanceof ChangeRequest.Ask ask) {
        return CompletableFuture.supplyAsync(() -> replica.get().queryMoment(ask.query()), queries)
            .thenCompose(found -> found.thenApply(ChangeService::served));
      }
      return CompletableFuture.completedFuture(reply(replica.get(), question).encode());
    } catch (MalformedBytesException | OverloadedException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private static Bytes served(ChangeSource.Moment found) {
    return new ChangeReply.Served(
            ChangePosition.behind(found.revision()), found.slotEpoch(), found.result())
        .encode();
  }

  private static ChangeReply reply(ChangeSource replica, ChangeRequest question) {
    if (!(question instanceof ChangeRequest.Read read)) {
      return new ChangeReply.Page(replica.changes().end(), true, EncodedChanges.NONE);
    }
    return page(replica.changes(), read);
  }

  static ChangeReply page(ChangeRing ring, ChangeRequest.Read read) {
    Optional<ChangeScan> walk = ring.walk(read.from(), read.filter());
    if (walk.isEmpty()) {
      return new ChangeReply.TooOld(ring.begin());
    }
    ByteWriter changes = new ByteWriter();
    ChangePages.End end =
        ChangePages.take(
            walk.get(),
            read.filter(),
            read.bytesMax(),
            (found, more) -> found.copyTo(changes, more));
    return new ChangeReply.Page(end.next(), end.last(), new EncodedChanges(changes.toBytes()));
  }
}
