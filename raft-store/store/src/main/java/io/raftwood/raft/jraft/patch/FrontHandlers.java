package io.raftwood.raft.jraft.patch;

import com.alipay.remoting.ExtendedNettyChannelHandler;
import io.netty.channel.ChannelHandler;
import java.util.List;
import java.util.function.Supplier;

/**
 * Installs our own per-connection handlers before Bolt's: the TLS of Bolt 1.6.12 does not verify
 * the peer's identity, and begins to send before that is known.
 */
public record FrontHandlers(Supplier<List<ChannelHandler>> made)
    implements ExtendedNettyChannelHandler {
  @Override
  public List<ChannelHandler> frontChannelHandlers() {
    return made.get();
  }

  @Override
  public List<ChannelHandler> backChannelHandlers() {
    return List.of();
  }
}
