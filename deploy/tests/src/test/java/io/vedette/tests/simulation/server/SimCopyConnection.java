package io.vedette.tests.simulation.server;

import io.vedette.node.engine.client.ClientInputQueue;
import io.vedette.node.engine.runtime.ShardMessage;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.store.command.ClientSocket;
import io.vedette.store.command.Session;
import io.vedette.tests.simulation.world.SimSocket;

/** A connection to the RESP port of a copy. Replaces {@code ClientConnection}. */
final class SimCopyConnection implements SimSocket.Handler, ClientSocket {
  private final SimCopy copy;
  private final SimSocket socket;
  private final CommandReader reader = new CommandReader();
  private final ClientInputQueue client;
  private boolean isDisconnected;

  SimCopyConnection(SimCopy copy, Endpoint port, SimSocket socket) {
    this.copy = copy;
    this.socket = socket;
    String address = socket.remote().host() + ":" + socket.number();
    Session session = new Session(socket.number(), address, port.toString(), copy.wallMs(), this);
    this.client = new ClientInputQueue(session, _ -> {});
    copy.tell(new ShardMessage.Connected(client));
  }

  @Override
  public void onBytes(byte[] bytes) {
    if (client.owner() != null) {
      client.owner().onInput(bytes);
      return;
    }
    client.session().markActive(copy.wallMs());
    reader
        .read(bytes)
        .ifPresent(batch -> {
          SlowCommands.charge(copy.node(), batch);
          client.offer(batch);
          copy.tell(new ShardMessage.Input(client));
        });
  }

  @Override
  public void onEnd(SimSocket.End end) {
    if (end == SimSocket.End.CLOSED) {
      copy.tell(new ShardMessage.Ended(client));
    } else {
      disconnect();
    }
  }

  @Override
  public void send(byte[] bytes, int offset, int length) {
    socket.send(bytes, offset, length);
  }

  @Override
  public boolean isWritable() {
    return true;
  }

  @Override
  public void close() {
    socket.close();
    disconnect();
  }

  @Override
  public void abort() {
    socket.abort();
    disconnect();
  }

  private void disconnect() {
    if (!isDisconnected) {
      isDisconnected = true;
      copy.tell(new ShardMessage.Disconnected(client));
    }
  }
}
