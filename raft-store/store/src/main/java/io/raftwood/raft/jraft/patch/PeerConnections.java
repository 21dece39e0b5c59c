package io.raftwood.raft.jraft.patch;

import com.alipay.remoting.DefaultConnectionManager;
import com.alipay.remoting.rpc.RpcClient;
import com.alipay.remoting.rpc.RpcConnectionFactory;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.ConcurrentHashMap;

/** Makes Bolt's connections to the addresses that {@link HostAddresses} knows. */
final class PeerConnections extends RpcConnectionFactory {
  private PeerConnections(RpcClient client) {
    super(new ConcurrentHashMap<>(), client);
  }

  /** Replaces the factory of {@code client}, which has started and not connected yet. */
  static void install(RpcClient client) {
    DefaultConnectionManager manager = (DefaultConnectionManager) client.getConnectionManager();
    PeerConnections factory = new PeerConnections(client);
    factory.init(manager.getConnectionEventHandler());
    manager.setConnectionFactory(factory);
  }

  @Override
  protected Channel doCreateConnection(String host, int port, int millis) throws IOException {
    ChannelFuture connected =
        bootstrap
            .clone()
            .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, millis)
            .connect(new InetSocketAddress(HostAddresses.OF_PEERS.of(host), port))
            .awaitUninterruptibly();
    if (!connected.isSuccess()) {
      throw new IOException("cannot connect to " + host + ":" + port, connected.cause());
    }
    return connected.channel();
  }
}
