package io.raftwood.membership.level;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.level.FeatureLevel;
import io.raftwood.peer.PeerService;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Serves {@code FEATURE_LEVEL}: which levels this node reads. Notes one if it is asked to. */
public final class LevelService implements PeerService {
  private final Supplier<Self> self;
  private final LevelFile note;
  private final LongSupplier secondsKnown;
  private final Executor files;
  private final IntConsumer tooOld;

  /**
   * Replies for {@code self}.
   *
   * @param secondsKnown how long builds that read {@link FeatureLevel#NEWEST} have run here
   * @param files writes the note
   * @param tooOld is told the level that the cluster needs, should this build not read it
   */
  public LevelService(
      Supplier<Self> self,
      LevelFile note,
      LongSupplier secondsKnown,
      Executor files,
      IntConsumer tooOld) {
    this.self = self;
    this.note = note;
    this.secondsKnown = secondsKnown;
    this.files = files;
    this.tooOld = tooOld;
  }

  /**
   * This node's identity.
   *
   * @param clusterId the cluster that it belongs to, or is about to join
   */
  public record Self(String node, String incarnation, Optional<String> clusterId) {}

  @Override
  public CompletableFuture<Bytes> serve(Bytes request) {
    try {
      LevelRequest question = LevelRequest.decode(request);
      if (!self.get().clusterId().equals(Optional.of(question.clusterId()))) {
        return CompletableFuture.failedFuture(
            new IllegalArgumentException("this node belongs to another cluster"));
      }
      if (question.note() > FeatureLevel.NEWEST) {
        tooOld.accept(question.note());
      } else if (question.note() > note.level()) {
        return CompletableFuture.runAsync(() -> note.raise(question.note()), files)
            .thenApply(done -> reply());
      }
      return CompletableFuture.completedFuture(reply());
    } catch (MalformedBytesException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private Bytes reply() {
    Self now = self.get();
    return new LevelResponse(
            now.node(),
            now.incarnation(),
            FeatureLevel.NEWEST,
            note.level(),
            secondsKnown.getAsLong())
        .encode();
  }
}
