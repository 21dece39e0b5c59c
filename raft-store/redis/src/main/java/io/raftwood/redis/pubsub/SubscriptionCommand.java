package io.raftwood.redis.pubsub;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.bytes.Variants;
import java.util.List;

/**
 * A change of the subscriptions that a group knows. Each that takes effect is reported as an
 * internal message, which shows its node the place of the change among the group's messages.
 */
public sealed interface SubscriptionCommand {

  /** The channel of the internal messages. Their payload is the command, without its counts. */
  Bytes NOTICES = Bytes.utf8("subscriptions");

  /** Byte by byte in {@code docs/internals/formats}. */
  Layout<SubscriptionCommand> LAYOUT =
      Variants.of(SubscriptionCommand.class)
          .add(
              1,
              Update.class,
              f ->
                  new Update(
                      f.field(Update::holder, Holder.LAYOUT),
                      f.flag(Update::first),
                      f.list(Update::counts, Count.LAYOUT)))
          .add(2, Drop.class, f -> new Drop(f.field(Drop::holder, Holder.LAYOUT)))
          .exhaustive()
          .inFormat(1);

  Holder holder();

  /** How many clients of one node have subscribed to a topic. */
  record Count(Topic topic, int subscribers) {
    private static final List<Topic.Kind> KINDS = List.of(Topic.Kind.values());

    /** The encoding in commands and rows. */
    public static final Layout<Count> LAYOUT =
        f ->
            new Count(
                new Topic(
                    f.oneOf(count -> count.topic().kind(), KINDS),
                    f.sized(count -> count.topic().name(), 0, Topic.CHANNEL_BYTES_MAX)),
                f.count(Count::subscribers, 0, Integer.MAX_VALUE));
  }

  /**
   * Sets counts. An update that is repeated or overtaken has no effect.
   *
   * @param first whether it replaces all that the node had. Any other update of a node that was
   *     dropped has no effect
   */
  record Update(Holder holder, boolean first, List<Count> counts) implements SubscriptionCommand {
    public Update {
      counts = List.copyOf(counts);
    }
  }

  /** Removes a node's subscriptions, unless it has sent another update meanwhile. */
  record Drop(Holder holder) implements SubscriptionCommand {}
}
