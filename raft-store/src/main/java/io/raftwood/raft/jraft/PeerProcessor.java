package io.raftwood.raft.jraft;

import com.alipay.remoting.AsyncContext;
import com.alipay.remoting.BizContext;
import com.alipay.remoting.rpc.protocol.AsyncUserProcessor;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.util.Attribute;
import io.netty.util.AttributeKey;
import io.raftwood.bytes.Bytes;
import io.raftwood.peer.LongAnswers;
import io.raftwood.peer.PeerService;
import io.raftwood.peer.tls.BoundPeer;
import io.raftwood.raft.jraft.patch.QuickRequests;
import java.util.Arrays;

/** Hands incoming {@link PeerFrame.Request}s to the services. */
public final class PeerProcessor extends AsyncUserProcessor<PeerFrame.Request>
    implements QuickRequests {
  private static final AttributeKey<LongAnswers> UNSENT =
      AttributeKey.valueOf("raftwood.long-answers");

  private final PeerServices services;

  public PeerProcessor(PeerServices services) {
    this.services = services;
  }

  /** A frame is its kind, then the message. */
  @Override
  public boolean isQuick(byte[] frame) {
    int head = Math.min(frame.length, 1 + PeerService.HEAD_BYTES);
    return head > 0
        && services.isQuick(frame[0] & 0xff, Bytes.wrap(Arrays.copyOfRange(frame, 1, head)));
  }

  @Override
  public void handleRequest(BizContext context, AsyncContext answer, PeerFrame.Request request) {
    Channel channel = context.getConnection().getChannel();
    LongAnswers unsent = unsent(channel);
    services
        .serve(
            BoundPeer.of(channel).map(BoundPeer::name),
            unsent,
            request.kind(),
            request.takeContent())
        .thenAccept(
            response -> {
              int bytes = response.failed() ? 0 : response.content().length;
              try {
                answer.sendResponse(response);
              } finally {
                watch(channel, unsent, bytes);
              }
            })
        .exceptionally(
            failure -> {
              // sendResponse failed: the connection is gone, and with it whoever waited.
              return null;
            });
  }

  private static LongAnswers unsent(Channel channel) {
    Attribute<LongAnswers> kept = channel.attr(UNSENT);
    if (kept.get() == null) {
      kept.setIfAbsent(new LongAnswers());
    }
    return kept.get();
  }

  /** Bolt does not tell when an answer has left: what is written behind it has to wait for that. */
  private static void watch(Channel channel, LongAnswers unsent, int bytes) {
    if (LongAnswers.count(bytes)) {
      channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(written -> unsent.left(bytes));
    }
  }

  @Override
  public String interest() {
    return PeerFrame.Request.class.getName();
  }
}
