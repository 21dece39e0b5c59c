package io.raftwood.server.redis;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.bytes.Bytes;
import io.raftwood.pubsub.PubSub;
import io.raftwood.raft.Bundle;
import io.raftwood.redis.machine.CommandTable;
import io.raftwood.redis.store.RedisStore;
import io.raftwood.redis.syntax.CommandSignature;
import io.raftwood.server.http.SharedServerContext;
import io.raftwood.server.http.access.ConnectionUser;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.ByteBudget;
import io.raftwood.server.http.call.Outcome;
import io.raftwood.server.http.call.RequestRefusedException;
import io.raftwood.server.http.settings.HttpsSettings;
import io.raftwood.server.redis.resp.Reply;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLSession;
import org.xnio.IoUtils;
import org.xnio.StreamConnection;
import org.xnio.XnioIoThread;
import org.xnio.channels.ConnectedChannel;
import org.xnio.ssl.SslConnection;

/** Serves {@code POST /redis}: each request becomes a connection of {@code endpoint}. */
public record RedisGateway(RedisEndpoint endpoint) implements Consumer<ApiExchange> {
  @Override
  public void accept(ApiExchange call) {
    HttpCommands commands = HttpCommands.of(call);
    ConnectedChannel channel = call.connection();
    InetSocketAddress client = channel.getPeerAddress(InetSocketAddress.class);
    InetSocketAddress node = channel.getLocalAddress(InetSocketAddress.class);
    if (client == null || node == null) {
      throw new RequestRefusedException(Outcome.REQUEST_TIMEOUT, "");
    }
    RedisContext edge = endpoint.edge();
    ClientRegistry clients = endpoint.clients();
    ConnectionUser user = edge.shared().access().userOf(client, call.user(), commands.readOnly());
    Session session =
        clients.newSession(channel.getIoThread(), client, LocalEndpoint.plain(node), user);
    session.noteUser();
    HttpConnection opened = new HttpConnection(call, edge, session, () -> clients.remove(session));
    clients.add(opened);
    opened.start(commands);
  }
}
