package io.raftwood.raft.jraft.patch;

import com.alipay.remoting.Url;
import com.alipay.remoting.rpc.RpcAddressParser;
import com.alipay.remoting.rpc.protocol.RpcProtocolV2;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * An address parser that selects Bolt's second protocol, the one with checksums: Bolt 1.6.12 reads
 * that choice from the address.
 *
 * <p>An address that ends in {@value #LANE} gets a connection of its own.
 */
final class PeerAddresses extends RpcAddressParser {
  static final String LANE = "?lane=bulk";

  private final Map<String, Url> parsed = new ConcurrentHashMap<>();

  @Override
  public Url parse(String address) {
    Url url = parsed.get(address);
    return url == null ? parsed.computeIfAbsent(address, this::read) : url;
  }

  private Url read(String address) {
    Url plain = super.parse(address);
    Url url = new Url(address, plain.getIp(), plain.getPort(), address, plain.getProperties());
    url.setConnectTimeout(plain.getConnectTimeout());
    url.setProtocol(RpcProtocolV2.PROTOCOL_CODE);
    url.setVersion(RpcProtocolV2.PROTOCOL_VERSION_2);
    return url;
  }
}
