package io.vedette.tests.simulation.server;

import io.vedette.node.subsystem.transaction.message.PeerMessage;
import io.vedette.node.subsystem.transaction.peer.PeerConnector;
import io.vedette.node.subsystem.transaction.peer.PeerLinks;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.tests.simulation.world.ProtocolEvent;
import io.vedette.tests.simulation.world.SentPeerMessage;
import io.vedette.tests.simulation.world.SimSocket;
import java.io.ByteArrayOutputStream;

/** Carries a master's transaction messages to the RESP ports of other masters. */
final class SimPeerConnector implements PeerConnector {
  private static final long ACK_TIMEOUT_US = 2_000_000;

  private final SimCopy copy;

  SimPeerConnector(SimCopy copy) {
    this.copy = copy;
  }

  @Override
  public Connection connect(Endpoint to, Listener listener) {
    return new PeerConnection(to, listener);
  }

  private final class PeerConnection implements Connection, SimSocket.Handler {
    private final Endpoint to;
    private final Listener listener;
    private final SimSocket socket;
    private final CommandReader reader = new CommandReader();
    private final ByteArrayOutputStream chunks = new ByteArrayOutputStream();
    private boolean isClosed;
    private boolean hasSentMessages;

    PeerConnection(Endpoint to, Listener listener) {
      this.to = to;
      this.listener = listener;
      this.socket = copy.node().network().connect(copy.node(), to, this);
    }

    @Override
    public void send(byte[] bytes) {
      socket.send(bytes);
      reader.read(bytes).ifPresent(this::reportMessages);
      // Like DeadPeerDetector, close a connection whose segments stay unacknowledged.
      if (socket.isCutOff()) {
        copy.node()
            .schedule(
                ACK_TIMEOUT_US,
                () -> {
                  if (socket.isCutOff()) {
                    close();
                  }
                });
      }
    }

    private void reportMessages(CommandBatch command) {
      int last = command.argumentCount(0) - 1;
      String marker =
          last > 0 ? RespArrayBuilder.text(command.copy(0, last - 1, Integer.MAX_VALUE)) : "";
      if (marker.equals("MORE") || marker.equals(PeerLinks.LAST)) {
        chunks.writeBytes(command.copy(0, last, Integer.MAX_VALUE));
      }
      if (marker.equals(PeerLinks.LAST)) {
        RespArrayBuilder.Reader messages = new RespArrayBuilder.Reader(chunks.toByteArray());
        chunks.reset();
        while (messages.nextArray()) {
          PeerMessage message = PeerMessage.decode(messages);
          SentPeerMessage sent = new SentPeerMessage(message, to, !hasSentMessages);
          ProtocolEvent.Kind.of(message)
              .map(
                  kind -> new ProtocolEvent(kind, copy.node(), socket.remote(), copy.shard(), sent))
              .ifPresent(copy.node().network()::report);
        }
        hasSentMessages = true;
      }
    }

    @Override
    public long unsentBytes() {
      return 0;
    }

    /** As with Netty, the listener is also notified of a close that it requested. */
    @Override
    public void close() {
      if (!isClosed) {
        isClosed = true;
        socket.close();
        copy.node().execute(listener::onClosed);
      }
    }

    @Override
    public void onBytes(byte[] bytes) {
      listener.onReceived(bytes);
    }

    @Override
    public void onEnd(SimSocket.End end) {
      close();
    }
  }
}
