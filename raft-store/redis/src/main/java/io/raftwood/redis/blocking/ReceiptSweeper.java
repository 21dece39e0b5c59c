package io.raftwood.redis.blocking;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvGroups;
import io.raftwood.raft.Command;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.Family;
import io.raftwood.redis.InternalCommand;
import io.raftwood.redis.Invocation;
import io.raftwood.redis.ReceiptOwner;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.codec.InvocationCodec;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * In the groups that this node leads, removes the receipts of nodes that have restarted, were
 * removed or are silent. A failed removal is retried in the next sweep. Stateless.
 *
 * @param putsBack whether their elements are put back, although clients may have got them
 */
record ReceiptSweeper(BlockingHost host, Executor thread, boolean putsBack) {
  static final Duration SILENCE = Duration.ofSeconds(30);

  private static final Duration SILENCE_OF_REMOVED = Duration.ofSeconds(3);

  void sweep() {
    for (KvGroups.Group group : host.groups().groups()) {
      Invocation query = InternalCommand.OWNERS.with(Bytes.EMPTY, 0);
      var unused =
          host.led(group.name())
              .map(replica -> BlockingHost.read(replica, query, thread))
              .map(read ->
                  read.thenAccept(
                      reply -> Blocking.logged(() -> sweep(group, owners(reply))).run()));
    }
  }

  private void sweep(KvGroups.Group group, Map<ReceiptOwner, Long> owners) {
    owners.forEach((owner, receipts) -> {
      boolean restarted =
          owners.keySet().stream().filter(any -> any.node().equals(owner.node())).count() > 1;
      if (isRemoved(owner)) {
        reclaim(group, owner, true);
      } else if (receipts > 0 || restarted) {
        ask(group, owner, receipts);
      }
    });
  }

  private static Map<ReceiptOwner, Long> owners(Optional<RedisReply> reply) {
    Map<ReceiptOwner, Long> owners = new LinkedHashMap<>();
    if (reply.isPresent() && reply.get() instanceof RedisReply.Array array) {
      for (Iterator<RedisReply> each = array.replies().iterator(); each.hasNext(); ) {
        owners.put(
            ReceiptOwner.LAYOUT.decode(((RedisReply.Bulk) each.next()).value()),
            ((RedisReply.Number) each.next()).number());
      }
    }
    return owners;
  }

  private void ask(KvGroups.Group group, ReceiptOwner owner, long receipts) {
    var unused =
        host.send(owner.node(), new WaitMessage.WhichStart())
            .thenApply(WaitMessage.RECEIVER::decode)
            .whenCompleteAsync(
                (running, failure) -> {
                  if (failure == null && !running.equals(owner)) {
                    reclaim(group, owner, true);
                  } else if (failure != null && receipts > 0 && isSilent(owner)) {
                    reclaim(group, owner, false);
                  }
                },
                thread);
  }

  /** This node's cluster map may be too old to have a new node, but then that node reports. */
  private boolean isRemoved(ReceiptOwner owner) {
    return host.locator().raftAddressOf(owner.node()).isEmpty()
        && host.silence().apply(owner.node()).compareTo(SILENCE_OF_REMOVED) >= 0;
  }

  private boolean isSilent(ReceiptOwner owner) {
    return host.silence().apply(owner.node()).compareTo(SILENCE) >= 0;
  }

  /** Never forwarded: to a deposed leader all nodes seem silent, so its verdict must not count. */
  private void reclaim(KvGroups.Group group, ReceiptOwner owner, boolean ended) {
    Invocation reclaim =
        InternalCommand.RECLAIM.with(new InternalCommand.Reclaim(owner, putsBack, ended), 0);
    Command command = Command.of(Family.REDIS.id(), InvocationCodec.encode(reclaim));
    var unused =
        host.led(group.name())
            .map(replica ->
                replica.propose(
                    command.routedBy(replica.ownership().epoch()),
                    Deadline.after(BlockingHost.MESSAGE_TIMEOUT)));
  }
}
