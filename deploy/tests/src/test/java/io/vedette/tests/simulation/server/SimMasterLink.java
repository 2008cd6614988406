package io.vedette.tests.simulation.server;

import io.vedette.node.engine.runtime.ChildActorsAdapter;
import io.vedette.node.engine.runtime.SubsystemMessage;
import io.vedette.node.log.ReplicationHistory;
import io.vedette.node.subsystem.replication.common.LinkEvent;
import io.vedette.node.subsystem.replication.common.MasterTarget;
import io.vedette.node.subsystem.replication.common.MasterView;
import io.vedette.node.subsystem.replication.common.PersistenceReport;
import io.vedette.node.subsystem.replication.common.SnapshotSize;
import io.vedette.node.subsystem.replication.replica.MasterHandshake;
import io.vedette.node.subsystem.replication.replica.MasterInput;
import io.vedette.node.subsystem.replication.replica.MasterLink;
import io.vedette.protocol.psync.Replconf;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.snapshot.SnapshotIdentity;
import io.vedette.store.snapshot.SnapshotLoader;
import io.vedette.tests.simulation.world.ProtocolEvent;
import io.vedette.tests.simulation.world.SimSocket;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Function;

/**
 * The receiving end of a replication or slot migration connection, with the real handshake and
 * stream parser. Replaces the {@link MasterLink} actor.
 */
final class SimMasterLink
    implements ChildActorsAdapter.Child<MasterLink.Message>,
        SimSocket.Handler,
        MasterInput.Listener {
  private final SimCopy copy;
  private final MasterTarget target;
  private final int number;
  private final Function<LinkEvent, SubsystemMessage> toMessage;
  private final MasterInput input;
  private final SimSocket socket;
  private final Deque<byte[]> unread = new ArrayDeque<>();
  private boolean isReading = true;
  private boolean isOver;
  private long heardMs;

  SimMasterLink(
      SimCopy copy, MasterTarget target, Function<LinkEvent, SubsystemMessage> toMessage) {
    this.copy = copy;
    this.target = target;
    this.number = target.number();
    this.toMessage = toMessage;
    String psyncId =
        copy.node().takeForcedFullSync(copy.shard()) ? ReplicationHistory.NO_ID : target.psyncId();
    MasterHandshake handshake =
        new MasterHandshake(target.settings(), psyncId, target.psyncOffset(), target.takeOver());
    this.input = new MasterInput(handshake, this::snapshotTarget, CommandBatch::new, this);
    this.socket = copy.node().network().connect(copy.node(), target.master(), this);
    this.heardMs = copy.monotonicMs();
    report(new LinkEvent.Changed(number, MasterView.Link.CONNECTING));
    checkTimeout();
  }

  private MasterInput.SnapshotTarget snapshotTarget() {
    Keyspace keyspace = copy.node().newKeyspace();
    return new MasterInput.SnapshotTarget(keyspace, new SnapshotLoader(keyspace));
  }

  private void checkTimeout() {
    if (isReading && copy.monotonicMs() - heardMs > target.timeoutMs()) {
      failed("timeout");
    } else if (!isOver) {
      copy.node().schedule(1_000_000, this::checkTimeout);
    }
  }

  private void reportStep(ProtocolEvent.Kind kind) {
    copy.node()
        .network()
        .report(new ProtocolEvent(kind, copy.node(), socket.remote(), copy.shard()));
  }

  private void report(LinkEvent event) {
    copy.tell(toMessage.apply(event));
  }

  @Override
  public void tell(MasterLink.Message message) {
    copy.node().execute(() -> handle(message));
  }

  private void handle(MasterLink.Message message) {
    switch (message) {
      case MasterLink.Acknowledge ack -> {
        if (input.isStreaming()) {
          send(Replconf.acknowledgement(ack.appliedOffset(), ack.fsyncedOffset()));
          reportStep(ProtocolEvent.Kind.REPLICA_ACK);
        }
      }
      case MasterLink.Report(long applied, long fsynced, PersistenceReport report) -> {
        if (input.isStreaming()) {
          send(report.acknowledgement(applied, fsynced));
        }
      }
      case MasterLink.Read read -> {
        isReading = read.on();
        drain();
      }
      case MasterLink.Recycle _ -> {}
      case MasterLink.Stop _ -> {
        isOver = true;
        socket.close();
      }
      default -> throw new IllegalStateException("Unexpected message: " + message);
    }
  }

  private void drain() {
    while (isReading && !isOver && !unread.isEmpty()) {
      byte[] bytes = unread.remove();
      socket.markRead(bytes.length);
      heardMs = copy.monotonicMs();
      input.onBytes(bytes, 0, bytes.length);
    }
  }

  // ---- events of the socket

  @Override
  public void onOpen() {
    report(new LinkEvent.Changed(number, MasterView.Link.HANDSHAKE));
    input.start();
  }

  @Override
  public boolean buffersInput() {
    return true;
  }

  @Override
  public void onBytes(byte[] bytes) {
    unread.add(bytes);
    drain();
  }

  @Override
  public void onEnd(SimSocket.End end) {
    failed(end.name());
  }

  // ---- events of the parser

  @Override
  public void send(byte[] bytes) {
    socket.send(bytes);
  }

  @Override
  public void onFullResync() {
    report(new LinkEvent.Changed(number, MasterView.Link.SYNC));
    reportStep(ProtocolEvent.Kind.RESYNC);
  }

  @Override
  public void receiving(long totalBytes, SnapshotSize size, LinkEvent.Origin origin) {
    report(new LinkEvent.Receiving(number, totalBytes, size, origin));
  }

  @Override
  public void loaded(SnapshotIdentity identity, Keyspace data, LinkEvent.Origin origin) {
    report(new LinkEvent.Loaded(number, identity, data, origin));
    reportStep(ProtocolEvent.Kind.RESYNC);
  }

  @Override
  public void onPartialResync(String replicationIdOrNull, LinkEvent.Origin origin) {
    report(new LinkEvent.Continued(number, replicationIdOrNull, origin));
    reportStep(ProtocolEvent.Kind.RESYNC);
  }

  @Override
  public void stream(CommandBatch batch) {
    SlowCommands.charge(copy.node(), batch);
    report(new LinkEvent.Stream(number, batch));
  }

  @Override
  public void failed(String reason) {
    if (!isOver) {
      isOver = true;
      socket.close();
      report(new LinkEvent.Lost(number, reason));
    }
  }
}
