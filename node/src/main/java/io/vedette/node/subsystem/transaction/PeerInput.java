package io.vedette.node.subsystem.transaction;

import io.vedette.node.engine.client.ClientInputQueue;
import io.vedette.node.subsystem.transaction.common.TransactionContext;
import io.vedette.node.subsystem.transaction.message.PeerMessage;
import io.vedette.node.subsystem.transaction.message.TransactionErrors;
import io.vedette.node.subsystem.transaction.peer.PeerLinks;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;
import io.vedette.store.command.Session;
import java.io.ByteArrayOutputStream;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Handles {@code VEDETTE PEER}: reassembles and decodes what {@link PeerLinks} sends. */
final class PeerInput {
  private static final int FROM = 2;
  private static final int TYPE = 3;
  private static final int DATA = 4;
  private static final long MAX_BATCH_BYTES = 3 * TransactionErrors.MAX_SHIPPED_BYTES;

  private static final class Peer {
    private final String shard;

    /** The chunks of an incomplete batch; null if there is none. */
    private ByteArrayOutputStream chunks;

    Peer(String shard) {
      this.shard = shard;
    }
  }

  private final TransactionContext context;
  private final BiConsumer<String, PeerMessage> received;
  private final Consumer<String> failed;
  private final Map<Session, Peer> peers = new IdentityHashMap<>();

  /**
   * Creates the handler.
   *
   * @param received gets each message with the name of its sender
   * @param failed gets the name of a shard from which messages may have been lost
   */
  PeerInput(
      TransactionContext context,
      BiConsumer<String, PeerMessage> received,
      Consumer<String> failed) {
    this.context = context;
    this.received = received;
    this.failed = failed;
  }

  void handle(Execution x) {
    x.requireUnlimitedUser();
    if (!context.isMaster()) {
      throw new CommandError("ERR this copy of " + context.shard() + " is not its master");
    }
    if (x.is(TYPE, PeerLinks.HELLO)) {
      if (!x.text(DATA).equals(context.shard())
          || context.topology().shard(x.text(FROM)).isEmpty()) {
        throw new CommandError("ERR the two shards have different topologies");
      }
      peers.put(x.session(), new Peer(x.text(FROM)));
      Optional.ofNullable(context.copy.clients().of(x.session()))
          .ifPresent(ClientInputQueue::markPeer);
      x.reply().simple("OK " + PeerLinks.VERSION);
      return;
    }
    Peer peer = peers.get(x.session());
    if (peer == null) {
      throw new CommandError("ERR no handshake on this connection");
    }
    boolean isLast = x.is(TYPE, PeerLinks.LAST);
    if (isLast && peer.chunks == null) {
      decode(peer, x.copy(DATA));
      return;
    }
    peer.chunks = peer.chunks == null ? new ByteArrayOutputStream() : peer.chunks;
    if ((long) peer.chunks.size() + x.length(DATA) > MAX_BATCH_BYTES) {
      peers.remove(x.session());
      throw new CommandError(TransactionErrors.TOO_LARGE);
    }
    peer.chunks.write(x.bytes(), x.offset(DATA), x.length(DATA));
    if (isLast) {
      byte[] batch = peer.chunks.toByteArray();
      peer.chunks = null;
      decode(peer, batch);
    }
  }

  private void decode(Peer peer, byte[] batch) {
    try {
      for (RespArrayBuilder.Reader words = new RespArrayBuilder.Reader(batch);
          words.nextArray(); ) {
        received.accept(peer.shard, PeerMessage.decode(words));
      }
    } catch (IllegalArgumentException e) {
      throw new CommandError("ERR malformed transaction message");
    }
  }

  void onClosed(Session session) {
    Peer peer = peers.remove(session);
    if (peer != null) {
      failed.accept(peer.shard);
    }
  }
}
