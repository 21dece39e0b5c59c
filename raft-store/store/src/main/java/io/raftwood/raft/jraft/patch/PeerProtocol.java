package io.raftwood.raft.jraft.patch;

import com.alipay.remoting.CommandDecoder;
import com.alipay.remoting.CommandEncoder;
import com.alipay.remoting.HeartbeatTrigger;
import com.alipay.remoting.ProtocolManager;
import com.alipay.remoting.rpc.RpcCommandFactory;
import com.alipay.remoting.rpc.RpcServerRemoting;
import com.alipay.remoting.rpc.protocol.RpcCommandCode;
import com.alipay.remoting.rpc.protocol.RpcProtocolV2;
import java.util.concurrent.Executor;

/**
 * Bolt's second protocol with the handlers of this package instead of those of Bolt 1.6.12 that
 * have the defects that these name; on the wire it is the same.
 */
public final class PeerProtocol extends RpcProtocolV2 {
  private static final PeerProtocol INSTANCE = new PeerProtocol();

  private final HeartbeatTrigger idleChecks = new IdleCheck();
  private final CommandEncoder encoder = new ChecksumEncoder();
  private final CommandDecoder decoder = new ChecksumDecoder();

  private PeerProtocol() {
    getCommandHandler().registerProcessor(RpcCommandCode.RPC_RESPONSE, new InlineResponses());
    getCommandHandler()
        .registerProcessor(RpcCommandCode.RPC_REQUEST, new RequestThreads(getCommandFactory()));
  }

  /** Replaces Bolt's, which it keeps in a static, for the process; before anything is connected. */
  public static void install() {
    // Creating this registers Bolt's protocols.
    new RpcServerRemoting(new RpcCommandFactory());
    ProtocolManager.unRegisterProtocol(PROTOCOL_CODE);
    ProtocolManager.registerProtocol(INSTANCE, PROTOCOL_CODE);
    TlsRecords.install();
  }

  /** Bolt's own pool, for callbacks that may block. */
  public static Executor pool() {
    return INSTANCE.getCommandHandler().getDefaultExecutor();
  }

  @Override
  public CommandEncoder getEncoder() {
    return encoder;
  }

  @Override
  public CommandDecoder getDecoder() {
    return decoder;
  }

  @Override
  public HeartbeatTrigger getHeartbeatTrigger() {
    return idleChecks;
  }
}
