package io.raftwood.raft.jraft;

import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.impl.BoltRaftRpcFactory;
import com.alipay.sofa.jraft.util.SPI;

/** Makes JRaft use {@link ReplicationClient}; it finds this class as a service. */
@SPI(priority = 1)
public final class ReplicationClientFactory extends BoltRaftRpcFactory {
  @Override
  public RpcClient createRpcClient(ConfigHelper<RpcClient> helper) {
    RpcClient client = new ReplicationClient();
    if (helper != null) {
      helper.config(client);
    }
    return client;
  }
}
