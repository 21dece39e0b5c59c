package io.raftwood.raft.jraft.patch;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.impl.AbstractClientService;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.ThreadPoolsFactory;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * JRaft 1.4.1 connects to every voter before it counts a vote, and waits for it: a failover takes
 * seconds more if the leader's host has vanished. Here a voter has a connection to its leader while
 * that lives.
 */
final class LeaderConnection {
  private final NodeImpl voter;
  private final AtomicBoolean connecting = new AtomicBoolean();

  LeaderConnection(NodeImpl voter) {
    this.voter = voter;
  }

  /** Connects to {@code leader} in the background, unless there is a connection. */
  void keep(Endpoint leader) {
    RpcClient client = ((AbstractClientService) voter.getRpcService()).getRpcClient();
    if (client != null
        && !client.checkConnection(leader)
        && connecting.compareAndSet(false, true)) {
      ThreadPoolsFactory.runInThread(voter.getGroupId(), () -> connect(client, leader));
    }
  }

  private void connect(RpcClient client, Endpoint leader) {
    try {
      client.checkConnection(leader, true);
    } finally {
      connecting.set(false);
    }
  }
}
