package io.raftwood.raft.jraft.patch;

import com.alipay.remoting.Connection;
import io.netty.channel.Channel;
import io.netty.util.Attribute;
import io.netty.util.AttributeKey;
import java.util.concurrent.TimeUnit;

/**
 * Ends a connection over which replies have stopped coming: if the length in a message's head was
 * damaged, a receiver with Bolt 1.6.12 takes what follows for a part of that message, as long as
 * the connection lasts.
 *
 * <p>Used by the connection's network thread only.
 */
final class SilentConnections {
  static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(10);

  private static final AttributeKey<SilentConnections> KEY =
      AttributeKey.valueOf("raftwood.silence");

  private final Reachability.Peer peer;
  private boolean replyOwed;
  private long sinceNanos;

  private SilentConnections(Reachability.Peer peer) {
    this.peer = peer;
  }

  static SilentConnections on(Connection connection) {
    Attribute<SilentConnections> kept = connection.getChannel().attr(KEY);
    SilentConnections silence = kept.get();
    if (silence == null) {
      silence =
          new SilentConnections(Reachability.OF_PEERS.peer(LoopRemoting.peer(connection.getUrl())));
      kept.set(silence);
    }
    return silence;
  }

  /** A reply arrived on {@code channel}. */
  static void replied(Channel channel) {
    SilentConnections silence = channel.attr(KEY).get();
    if (silence != null) {
      silence.replyOwed = false;
      silence.peer.replied();
    }
  }

  void asked(long nowNanos) {
    if (!replyOwed) {
      replyOwed = true;
      sinceNanos = nowNanos;
    }
  }

  /** A request has timed out. */
  void gaveUp(Connection connection, long nowNanos) {
    if (replyOwed) {
      peer.failed("no response in time");
      if (nowNanos - sinceNanos >= LIMIT_NANOS) {
        connection.close();
      }
    }
  }
}
