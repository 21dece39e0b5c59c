package io.raftwood.raft.jraft.patch;

import com.alipay.remoting.Connection;
import com.alipay.remoting.InvokeCallback;
import com.alipay.remoting.InvokeContext;
import com.alipay.remoting.InvokeFuture;
import com.alipay.remoting.RemotingCommand;
import com.alipay.remoting.Url;
import com.alipay.remoting.exception.RemotingException;
import com.alipay.remoting.exception.SerializationException;
import com.alipay.remoting.rpc.RpcClientRemoting;
import com.alipay.remoting.rpc.RpcCommandFactory;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.EventLoop;
import io.netty.util.Timeout;
import io.netty.util.Timer;
import io.netty.util.TimerTask;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * Times out asynchronous requests on the connection's network thread, which also reads the replies:
 * Bolt 1.6.12 has a timer for it that wakes a hundred times a second.
 *
 * <p>The request is sent there too, so that the thread is woken once for both.
 */
final class LoopRemoting extends RpcClientRemoting {
  private final PeerClient client;

  LoopRemoting(PeerClient client) {
    super(new RpcCommandFactory(), client.getAddressParser(), client.getConnectionManager());
    this.client = client;
  }

  /** Host and port, whichever of its connections {@code url} means. */
  static String peer(Url url) {
    return url.getIp() + ":" + url.getPort();
  }

  @Override
  protected Connection getConnectionAndInitInvokeContext(Url url, InvokeContext context)
      throws RemotingException, InterruptedException {
    Connection connection = super.getConnectionAndInitInvokeContext(url, context);
    if (connection == null) {
      DeadPools.forget(connectionManager, url);
    }
    return connection;
  }

  @Override
  public Object invokeSync(Url url, Object request, InvokeContext context, int millis)
      throws RemotingException, InterruptedException {
    if (client.secured()) {
      client.connect(url.getOriginUrl(), millis);
    }
    return super.invokeSync(url, request, context, millis);
  }

  /**
   * Does not wait for a handshake: JRaft has locked a replicator, or a whole replica. An append
   * never connects: the network thread that would do so may be waiting for the sender's lock.
   */
  @Override
  public void invokeWithCallback(
      Url url, Object request, InvokeContext context, InvokeCallback callback, int millis)
      throws RemotingException, InterruptedException {
    if (!client.secured() && !(request instanceof AppendEntriesRequest)) {
      super.invokeWithCallback(url, request, context, callback, millis);
      return;
    }
    boolean connected = client.checkConnection(url.getOriginUrl(), true, true);
    Connection connection = connectionManager.get(url.getUniqueKey());
    if (!connected || connection == null) {
      throw new RemotingException(peer(url) + ": not connected yet");
    }
    invokeWithCallback(connection, request, context, callback, millis);
  }

  @Override
  public void invokeWithCallback(
      Connection connection,
      Object request,
      InvokeContext context,
      InvokeCallback callback,
      int millis)
      throws SerializationException {
    RemotingCommand command = toRemotingCommand(request, connection, context, millis);
    preProcessInvokeContext(context, command, connection);
    EventLoop owner = connection.getChannel().eventLoop();
    // An append must not overtake those that other threads have queued.
    if (owner.inEventLoop() && !(request instanceof AppendEntriesRequest)) {
      send(connection, command, callback, millis);
    } else {
      owner.execute(() -> send(connection, command, callback, millis));
    }
  }

  private void send(
      Connection connection, RemotingCommand request, InvokeCallback callback, int millis) {
    InvokeFuture reply =
        createInvokeFuture(connection, request, request.getInvokeContext(), callback);
    connection.addInvokeFuture(reply);
    Channel channel = connection.getChannel();
    SilentConnections silence = SilentConnections.on(connection);
    silence.asked(System.nanoTime());
    // Captures only the ID: many large requests may be waiting for replies.
    int id = request.getId();
    Runnable giveUp =
        () -> {
          fail(connection, id, commandFactory.createTimeoutResponse(connection.getRemoteAddress()));
          silence.gaveUp(connection, System.nanoTime());
        };
    reply.addTimeout(
        new GivingUp(channel.eventLoop().schedule(giveUp, millis, TimeUnit.MILLISECONDS)));
    ChannelFutureListener sent =
        written -> {
          if (!written.isSuccess()) {
            fail(
                connection,
                id,
                commandFactory.createSendFailedResponse(
                    connection.getRemoteAddress(), written.cause()));
          }
        };
    channel.writeAndFlush(request).addListener(sent);
  }

  private static void fail(Connection connection, int id, RemotingCommand why) {
    InvokeFuture reply = connection.removeInvokeFuture(id);
    if (reply != null) {
      reply.cancelTimeout();
      reply.putResponse(why);
      reply.tryAsyncExecuteInvokeCallbackAbnormally();
    }
  }

  /** The timeout that Bolt cancels when the reply arrives. */
  private record GivingUp(ScheduledFuture<?> scheduled) implements Timeout {
    @Override
    public Timer timer() {
      throw new UnsupportedOperationException("the network thread is the timer");
    }

    @Override
    public TimerTask task() {
      throw new UnsupportedOperationException("the network thread has the task");
    }

    @Override
    public boolean isExpired() {
      return scheduled.isDone() && !scheduled.isCancelled();
    }

    @Override
    public boolean isCancelled() {
      return scheduled.isCancelled();
    }

    @Override
    public boolean cancel() {
      return scheduled.cancel(false);
    }
  }
}
