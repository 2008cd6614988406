package io.vedette.tests.simulation.server;

import io.vedette.node.proxy.client.ProxySession;
import io.vedette.node.proxy.client.reply.ClientOutput;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.tests.simulation.world.SimSocket;
import java.util.ArrayDeque;
import java.util.Deque;

/** A client's connection to a proxy. Replaces {@code ProxyConnection}. */
final class SimProxyConnection implements SimSocket.Handler, ClientOutput {
  private final SimProxy proxy;
  private final SimSocket socket;
  private final ProxySession session;
  private final CommandReader reader = new CommandReader();
  private final Deque<CommandBatch> unread = new ArrayDeque<>();
  private boolean isReading = true;

  SimProxyConnection(SimProxy proxy, SimSocket socket) {
    this.proxy = proxy;
    this.socket = socket;
    this.session = proxy.openSession(this, socket.remote().host() + ":" + socket.number());
  }

  @Override
  public void onBytes(byte[] bytes) {
    reader.read(bytes).ifPresent(unread::add);
    drain();
  }

  private void drain() {
    while (isReading && !session.input.isPaused() && !unread.isEmpty()) {
      if (!session.input.run(unread.remove())) {
        isReading = false;
      }
    }
  }

  @Override
  public void onEnd(SimSocket.End end) {
    close();
  }

  @Override
  public void append(byte[] bytes, int from, int to) {
    socket.send(bytes, from, to - from);
  }

  @Override
  public boolean hasOutputCapacity() {
    return true;
  }

  @Override
  public long queuedBytes() {
    return 0;
  }

  @Override
  public void setReading(boolean on) {
    isReading = on;
    if (on) {
      proxy.execute(this::drain);
    }
  }

  @Override
  public void closeAfterOutput() {
    close();
  }

  @Override
  public void close() {
    unread.clear();
    socket.close();
    proxy.execute(() -> proxy.closeSession(session));
  }
}
