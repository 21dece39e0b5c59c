package io.raftwood.redis.pubsub;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.ChangeKind;
import io.raftwood.change.ChangePosition;
import io.raftwood.change.Event;
import io.raftwood.change.EventName;
import io.raftwood.change.Message;
import io.raftwood.kv.KvGroups.Group;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.Family;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.RequestOptions;
import io.raftwood.redis.pubsub.SubscriptionCommand.Count;
import io.raftwood.redis.pubsub.SubscriptionCommand.Update;
import io.raftwood.watch.EventFeed;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * A continuous registration of this node's subscriptions in all groups, during which the node reads
 * their messages. It sends one update at a time, and waits until that appears among the messages of
 * every group. Guarded by the lock of {@link PubSub}.
 */
final class Registration {
  private static final Duration ATTEMPT = Duration.ofSeconds(3);
  private static final long RETRY_MILLIS = 100;

  private final PubSub owner;
  private final PubSub.Node node;

  private final Holder first;

  /** By group: the last update seen, and the position after the last event. */
  private final Map<String, Long> met = new HashMap<>();

  private final Map<String, ChangePosition> places = new HashMap<>();

  /** The groups at the first update, and the children that the feed has reported since. */
  private final Set<String> groups = new HashSet<>();

  private Reader reader;
  private Bytes update = Bytes.EMPTY;
  private long sent;

  /** Begins to read; {@code serial} is that of the first update. */
  Registration(PubSub owner, PubSub.Node node, long serial) {
    this.owner = owner;
    this.node = node;

    this.first = new Holder(node.name(), node.life().getAsLong(), serial);
    this.reader = new Reader(false);
  }

  /** Has all groups apply an update; then {@link PubSub#applied} is called. */
  void send(long serial, List<Count> counts) {
    sent = serial;
    Holder holder = new Holder(first.node(), first.life(), serial);
    update = SubscriptionCommand.LAYOUT.encode(new Update(holder, holder.equals(first), counts));
    reader.following.begun().thenRunAsync(() -> sendToAll(serial), node.timer());
  }

  private void sendToAll(long serial) {
    List<String> all;
    synchronized (owner) {
      if (serial == first.serial()) {
        node.groups().groups().forEach(group -> groups.add(group.name()));
      }
      all = List.copyOf(groups);
    }
    all.forEach(group -> send(group, serial));
  }

  /**
   * A group that has split gets no update until its child is among {@link #groups}. So the child
   * has exactly the updates that were seen in the parent by then.
   */
  private void send(String group, long serial) {
    int slotEpoch = node.groups().slotEpoch();
    Map<String, Integer> firstSlots =
        node.groups().groups().stream()
            .collect(Collectors.toMap(Group::name, each -> each.slots().from()));
    Bytes command;
    synchronized (owner) {
      if (!reader.current || met(group) >= serial) {
        return;
      }
      if (!groups.equals(firstSlots.keySet())) {
        sendLater(group, serial);
        return;
      }
      command = update;
    }
    RequestOptions options =
        new RequestOptions(
            ReadConsistency.LEASE, false, Deadline.after(ATTEMPT), Optional.empty(), node.timer());
    node.client()
        .write(
            firstSlots.get(group), Family.SUBSCRIPTION.id(), command, options.plannedAt(slotEpoch))
        .whenComplete((done, failure) -> {
          if (failure != null) {
            sendLater(group, serial);
          }
        });
  }

  private void sendLater(String group, long serial) {
    node.timer().schedule(() -> send(group, serial), RETRY_MILLIS, TimeUnit.MILLISECONDS);
  }

  /**
   * Starts or stops reading key events. They start only after an update was applied, when the
   * positions in all groups are recent even if there has been no message for long.
   */
  void readKeyEvents(boolean wanted) {
    if (wanted != reader.withKeyEvents) {
      reader.close();
      reader = new Reader(wanted);
    }
  }

  void close() {
    reader.close();
  }

  private long met(String group) {
    return met.getOrDefault(group, 0L);
  }

  private void take(String group, Event event) {
    places.put(group, event.next());
    if (!(event instanceof Message message) || message.scope() != Message.Scope.INTERNAL) {
      owner.deliver(event, met(group));
    } else if (message.channel().equals(SubscriptionCommand.NOTICES)) {
      notice(group, SubscriptionCommand.LAYOUT.decode(message.payload()));
    }
  }

  private void notice(String group, SubscriptionCommand command) {
    Holder holder = command.holder();
    if (!holder.node().equals(first.node())
        || holder.life() != first.life()
        || holder.serial() < first.serial()) {
      return;
    }
    if (command instanceof SubscriptionCommand.Drop) {
      owner.closeAll(PubSub.Reason.DROPPED);
      return;
    }
    met.put(group, holder.serial());
    if (groups.stream().allMatch(each -> met(each) == sent)) {
      owner.applied();
    }
  }

  /** One subscription to the feed. Events after its close are read again, or not needed. */
  private final class Reader implements EventFeed.Listener {
    private final boolean withKeyEvents;
    private final EventFeed.Following following;
    private boolean current = true;

    Reader(boolean withKeyEvents) {
      this.withKeyEvents = withKeyEvents;
      Set<ChangeKind> kinds =
          withKeyEvents
              ? Set.of(ChangeKind.MESSAGE, ChangeKind.OBJECT)
              : Set.of(ChangeKind.MESSAGE);
      this.following = node.feed().follow(kinds, Map.copyOf(places), this);
    }

    @Override
    public void accept(String group, List<Event> events, ChangePosition next) {
      for (Event event : events) {
        // Locked per event, so that I/O threads never wait long.
        synchronized (owner) {
          if (current) {
            take(group, event);
          }
        }
      }
    }

    @Override
    public void split(String parent, String child, ChangePosition place) {
      synchronized (owner) {
        if (current && groups.contains(parent) && groups.add(child)) {
          places.put(child, place);
          met.put(child, met(parent));
          sendLater(child, sent);
        }
      }
    }

    @Override
    public boolean missed(String group, Set<EventName> names) {
      synchronized (owner) {
        if (current) {
          owner.missedKeyEvents(names);
        }
      }
      return true;
    }

    @Override
    public void lost(String group) {
      synchronized (owner) {
        if (current && withKeyEvents) {
          // If messages are missing, too, the next reader is told so.
          readKeyEvents(false);
          owner.missedKeyEvents(EnumSet.allOf(EventName.class));
        } else if (current) {
          owner.closeAll(PubSub.Reason.GAP);
        }
      }
    }

    void close() {
      current = false;
      following.close();
    }
  }
}
