package io.raftwood.redis.pubsub.machine;

import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.machine.Housekeeper;
import io.raftwood.redis.pubsub.Holder;
import io.raftwood.redis.pubsub.SubscriptionCommand;
import io.raftwood.storage.StorageView;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Drops the subscriptions of nodes that cannot end them themselves.
 *
 * @param isGone whether that life of a node has ended, or the node has long been silent
 */
public record SubscriptionPurger(Predicate<Holder> isGone) implements Housekeeper {
  @Override
  public Optional<Command> next(StorageView view, long clockMillis) {
    return HolderRow.all(view).stream()
        .map(HolderRow::holder)
        .filter(isGone)
        .findFirst()
        .map(holder -> SubscriptionCommand.LAYOUT.encode(new SubscriptionCommand.Drop(holder)))
        .map(payload -> Command.of(Family.SUBSCRIPTION.id(), payload));
  }
}
