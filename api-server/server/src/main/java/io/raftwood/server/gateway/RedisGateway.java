package io.raftwood.server.gateway;

import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.client.access.ConnectionUser;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.redis.RedisEndpoint;
import io.raftwood.server.redis.connection.ClientRegistry;
import io.raftwood.server.redis.connection.RedisContext;
import io.raftwood.server.redis.session.LocalEndpoint;
import io.raftwood.server.redis.session.Session;
import java.net.InetSocketAddress;
import java.util.function.Consumer;
import org.xnio.channels.ConnectedChannel;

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
    RedisContext context = endpoint.context();
    ClientRegistry clients = endpoint.clients();
    ConnectionUser user =
        context.shared().access().userOf(client, call.login(), commands.readOnly());
    Session session =
        clients.newSession(channel.getIoThread(), client, LocalEndpoint.plain(node), user);
    session.noteUser();
    HttpConnection opened =
        new HttpConnection(call, context, session, () -> clients.remove(session));
    clients.add(opened);
    opened.start(commands);
  }
}
