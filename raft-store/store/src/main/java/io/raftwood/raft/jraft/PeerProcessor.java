package io.raftwood.raft.jraft;

import com.alipay.remoting.AsyncContext;
import com.alipay.remoting.BizContext;
import com.alipay.remoting.rpc.protocol.AsyncUserProcessor;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.util.Attribute;
import io.netty.util.AttributeKey;
import io.raftwood.bytes.Bytes;
import io.raftwood.memory.ReplyScope;
import io.raftwood.peer.LargeResponseBudget;
import io.raftwood.peer.PeerService;
import io.raftwood.peer.identity.IdentityCheck;
import io.raftwood.peer.tls.BoundPeer;
import io.raftwood.raft.jraft.patch.InlineRequests;
import java.util.Optional;

/** Hands incoming {@link PeerFrame.Request}s to the services, if they are meant for this node. */
public final class PeerProcessor extends AsyncUserProcessor<PeerFrame.Request>
    implements InlineRequests {
  private static final AttributeKey<LargeResponseBudget> UNSENT =
      AttributeKey.valueOf("raftwood.long-answers");

  private final PeerServices services;
  private final IdentityCheck identities;

  public PeerProcessor(PeerServices services, IdentityCheck identities) {
    this.identities = identities;
    this.services = services;
  }

  @Override
  public boolean isQuick(byte[] frame) {
    return frame.length > 0
        && services.isQuick(
            IdentityCheck.tag(PeerFrameSerializer.kind(frame)),
            PeerFrameSerializer.head(frame, PeerService.HEAD_BYTES));
  }

  @Override
  public void handleRequest(BizContext context, AsyncContext reply, PeerFrame.Request request) {
    Optional<String> objection =
        identities.objection(
            IdentityCheck.tag(request.kind()), request.header(), context::getRemoteHost);
    if (objection.isPresent()) {
      reply.sendResponse(
          new PeerFrame.Response(
              PeerFrame.Status.MISADDRESSED, Bytes.utf8(objection.get()).unsafeArray()));
    } else {
      ReplyScope.run(() -> serve(context.getConnection().getChannel(), reply, request));
    }
  }

  private void serve(Channel channel, AsyncContext reply, PeerFrame.Request request) {
    LargeResponseBudget unsent = unsent(channel);
    services
        .serve(
            BoundPeer.of(channel).map(BoundPeer::name),
            unsent,
            IdentityCheck.tag(request.kind()),
            request.takeContent())
        .thenAccept(response -> {
          int bytes = response.failed() ? 0 : response.content().length;
          try {
            reply.sendResponse(response);
          } finally {
            watch(channel, unsent, bytes);
          }
        })
        .exceptionally(failure -> {
          // sendResponse failed: the connection is gone, so the peer waits no longer.
          return null;
        });
  }

  private static LargeResponseBudget unsent(Channel channel) {
    Attribute<LargeResponseBudget> kept = channel.attr(UNSENT);
    if (kept.get() == null) {
      kept.setIfAbsent(new LargeResponseBudget());
    }
    return kept.get();
  }

  /** Bolt does not report when a reply is written, but an empty write queued after it does. */
  private static void watch(Channel channel, LargeResponseBudget unsent, int bytes) {
    if (LargeResponseBudget.count(bytes)) {
      channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(written -> unsent.left(bytes));
    }
  }

  @Override
  public String interest() {
    return PeerFrame.Request.class.getName();
  }
}
