package io.raftwood.raft.jraft.patch;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandler;
import io.netty.util.AttributeKey;
import io.raftwood.memory.WorkingMemory;
import io.raftwood.raft.ProposalSettings;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Keeps a large message of entries in its connection's buffer, outside the heap, until there is
 * working memory for the copies that Bolt and JRaft make of it. They are garbage once the reply is
 * sent. One for each connection, used by its network thread.
 */
public final class IncomingEntries {
  /** A full entry of small commands never waits. */
  public static final long FREE_BYTES = ProposalSettings.ENTRY_BYTES + (16 << 10);

  /** Bolt's content, the parsed request, the log entry, and its encoding. */
  private static final int COPIES = 4;

  /** Bolt drops some requests without a response. */
  private static final long HELD_SECONDS_MAX = 10;

  private static final AttributeKey<IncomingEntries> KEY =
      AttributeKey.valueOf("raftwood.incoming-entries");

  /** By the ID of the request. */
  private final Map<Integer, WorkingMemory.Grant> grants = new HashMap<>();

  /** The grant for the first message in the buffer; null if not requested yet. */
  private CompletableFuture<Void> granted;

  private IncomingEntries() {}

  /**
   * Whether the message at the start of {@code in}, which is complete, may be decoded now. If not,
   * the decoder is called again when it may.
   */
  static boolean admit(ChannelHandlerContext context, ByteBuf in, MessageHead head) {
    if (head.length() <= FREE_BYTES || !MessageHead.isRequest(in, AppendEntriesRequest.class)) {
      return true;
    }
    Channel channel = context.channel();
    if (channel.attr(KEY).get() == null) {
      IncomingEntries made = new IncomingEntries();
      channel.attr(KEY).set(made);
      channel.closeFuture().addListener(closed -> made.releaseAll());
    }
    return channel.isOpen()
        && channel.attr(KEY).get().admit(context, MessageHead.requestId(in), head.length());
  }

  /** The response to request {@code id} is being written. */
  static void replied(Channel channel, int id) {
    IncomingEntries incoming = channel.attr(KEY).get();
    if (incoming != null) {
      incoming.release(id);
    }
  }

  private boolean admit(ChannelHandlerContext context, int id, long bytes) {
    if (granted == null) {
      release(id);
      WorkingMemory.Grant grant = WorkingMemory.OF_PROCESS.grant(WorkingMemory.Purpose.REPLICATION);
      grants.put(id, grant);
      granted = grant.grow(COPIES * bytes);
      if (!granted.isDone()) {
        var unused = granted.thenRunAsync(() -> resume(context), context.executor());
        return false;
      }
    }
    if (!granted.isDone()) {
      return false;
    }
    granted = null;
    var unused = context.executor().schedule(() -> release(id), HELD_SECONDS_MAX, TimeUnit.SECONDS);
    return true;
  }

  private static void resume(ChannelHandlerContext context) {
    try {
      if (context.channel().isOpen()) {
        ((ChannelInboundHandler) context.handler()).channelRead(context, Unpooled.EMPTY_BUFFER);
      }
    } catch (Exception e) {
      context.fireExceptionCaught(e);
    }
  }

  private void release(int id) {
    WorkingMemory.Grant grant = grants.remove(id);
    if (grant != null) {
      grant.release();
    }
  }

  private void releaseAll() {
    Map.copyOf(grants).keySet().forEach(this::release);
  }
}
