package io.vedette.node.engine.socket;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.WriteBufferWaterMark;
import io.vedette.node.engine.runtime.ShardInbox;
import io.vedette.transport.BindAddress;
import io.vedette.transport.ConnectionLimiter;
import io.vedette.transport.FileDescriptorBudget.Peers;
import io.vedette.transport.KeepAliveScheduler;
import io.vedette.transport.ReceiveBuffers;
import io.vedette.transport.Transport;
import io.vedette.transport.tls.Tls;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;

/** The RESP port of one shard copy: accepts clients on the shard's own event loop. */
public final class ShardPort {
  /** The amounts of unsent output at which backpressure ends and starts. */
  private static final WriteBufferWaterMark REPLY_LIMITS =
      new WriteBufferWaterMark(64 * 1024, 256 * 1024);

  private final PortContext portContext;
  private final Transport transport;
  private final EventLoop loop;
  private final ShardInbox shard;
  private final int backlog;
  private final ListeningSockets sockets;
  private final ListeningSockets tlsSockets;

  /** Null unless the port listens on a Unix domain socket. */
  private Channel unixSocket;

  /**
   * Creates a port that does not listen yet.
   *
   * @param loop the shard's event loop
   * @param backlog {@code tcp-backlog}
   */
  public ShardPort(
      PortSettings settings, Transport transport, EventLoop loop, ShardInbox shard, int backlog) {
    this.portContext = new PortContext(settings);
    this.transport = transport;
    this.loop = loop;
    this.shard = shard;
    this.backlog = backlog;
    KeepAliveScheduler keepAlive =
        new KeepAliveScheduler(transport, () -> settings.keepAliveSeconds);
    ServerBootstrap bootstrap = accepting(transport.listener(loop), keepAlive::add);
    this.sockets = new ListeningSockets(bootstrap);
    this.tlsSockets = new ListeningSockets(bootstrap);
  }

  private ServerBootstrap accepting(ServerBootstrap bootstrap, Consumer<Channel> accepted) {
    return bootstrap
        .handler(
            new ConnectionLimiter(
                Peers.CLIENTS_AND_CLUSTER, portContext.settings()::recordRejection))
        .option(ChannelOption.SO_BACKLOG, backlog)
        .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, REPLY_LIMITS)
        // Read all input, even after the client disconnects or half-closes.
        .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
        .childOption(ChannelOption.AUTO_CLOSE, false)
        .childHandler(
            new ChannelInitializer<>() {
              @Override
              protected void initChannel(Channel connection) {
                accepted.accept(connection);
                ClientConnection client = new ClientConnection(portContext, shard);
                Tls.ofMember()
                    .accept(
                        connection, () -> ReceiveBuffers.install(connection, client::incomplete));
                connection.pipeline().addLast(client);
              }
            });
  }

  /**
   * Listens on exactly these addresses. May be called from any thread.
   *
   * @param number the port number; 0 to listen on none
   * @throws IOException with a message for the operator if an address cannot be bound; nothing
   *     changes in that case
   */
  public void listen(List<BindAddress> addresses, int number) throws IOException {
    await(startListening(addresses, number));
  }

  /** Like {@link #listen(List, int)}, but returns at once. Pass the result to {@link #await}. */
  public Future<Void> startListening(List<BindAddress> addresses, int number) {
    return onLoop(() -> sockets.listen(addresses, number));
  }

  /** Like {@link #listen(List, int)}, but for {@code tls-port}. */
  public void listenForTls(List<BindAddress> addresses, int number) throws IOException {
    await(onLoop(() -> tlsSockets.listen(addresses, number)));
  }

  /**
   * Also listens on a Unix domain socket. Call it once, from any thread.
   *
   * @throws IOException with a message for the operator if the socket cannot be created
   */
  public void listen(UnixSocket socket) throws IOException {
    await(
        onLoop(() -> {
          socket.prepare();
          unixSocket =
              ListeningSockets.bind(
                  accepting(transport.unixListener(loop), connection -> {}),
                  transport.unixAddress(socket.path()),
                  socket.path());
          socket.protect();
        }));
  }

  private interface Task {
    void run() throws IOException;
  }

  private Future<Void> onLoop(Task task) {
    FutureTask<Void> result =
        new FutureTask<>(() -> {
          task.run();
          return null;
        });
    if (loop.inEventLoop()) {
      result.run();
    } else {
      loop.execute(result);
    }
    return result;
  }

  /** Waits until the event loop has bound a port, and throws its error if it could not. */
  public static void await(Future<Void> binding) throws IOException {
    try {
      binding.get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
  }

  /** Stops listening; open connections stay open. */
  public void close() {
    loop.execute(() -> {
      sockets.close();
      tlsSockets.close();
      if (unixSocket != null) {
        unixSocket.close();
      }
    });
  }
}
