package io.raftwood.raft.jraft.patch;

import com.alipay.remoting.RemotingContext;
import com.alipay.remoting.exception.DeserializationException;
import com.alipay.remoting.rpc.protocol.RpcDeserializeLevel;
import com.alipay.remoting.rpc.protocol.RpcRequestCommand;

/**
 * A processor that takes some of its requests on the network thread: Bolt 1.6.12 lets it take all
 * of them there, or none.
 */
public interface InlineRequests {
  /** Copying more would delay the heartbeats that the same thread reads. */
  int BYTES_MAX = 64 << 10;

  /** Whether the request with this {@code content} costs less than it does to wake a thread. */
  boolean isQuick(byte[] content);

  /** Whether the processor of {@code request} takes it on the network thread. */
  static boolean include(RemotingContext context, RpcRequestCommand request)
      throws DeserializationException {
    byte[] content = request.getContent();
    if (content == null || content.length > BYTES_MAX) {
      return false;
    }
    request.deserialize(RpcDeserializeLevel.DESERIALIZE_CLAZZ);
    return context.getUserProcessor(request.getRequestClass()) instanceof InlineRequests processor
        && processor.isQuick(content);
  }
}
