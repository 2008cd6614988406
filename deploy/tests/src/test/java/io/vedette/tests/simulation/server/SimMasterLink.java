package io.vedette.tests.simulation.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.runtime.ChildActorsAdapter;
import io.vedette.node.engine.runtime.SubsystemMessage;
import io.vedette.node.log.ReplicationHistory;
import io.vedette.node.subsystem.replication.common.LinkEvent;
import io.vedette.node.subsystem.replication.common.MasterTarget;
import io.vedette.node.subsystem.replication.common.MasterView;
import io.vedette.node.subsystem.replication.replica.MasterInput;
import io.vedette.node.subsystem.replication.replica.MasterLink;
import io.vedette.node.subsystem.replication.replica.MasterLinkCore;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.snapshot.SnapshotLoader;
import io.vedette.tests.simulation.world.ProtocolEvent;
import io.vedette.tests.simulation.world.SimSocket;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Function;

/**
 * Runs the {@link MasterLinkCore} of a replication or slot migration connection on a simulated
 * socket. Replaces the {@link MasterLink} actor.
 */
final class SimMasterLink
    implements ChildActorsAdapter.Child<MasterLink.Message>,
        SimSocket.Handler,
        MasterLinkCore.Connection {
  private static final long TICK_MS = 1_000;

  private final SimCopy copy;
  private final long timeoutMs;
  private final Function<LinkEvent, SubsystemMessage> toMessage;
  private final MasterLinkCore core;
  private final SimSocket socket;
  private final Deque<byte[]> unread = new ArrayDeque<>();
  private boolean isReading = true;
  private boolean hasStreamed;
  private long heardMs;

  SimMasterLink(
      SimCopy copy, MasterTarget target, Function<LinkEvent, SubsystemMessage> toMessage) {
    this.copy = copy;
    this.timeoutMs = target.timeoutMs();
    this.heardMs = copy.monotonicMs();
    this.toMessage = toMessage;
    this.core =
        new MasterLinkCore(
            copy.node().takeForcedFullSync(copy.shard()) ? withoutHistory(target) : target,
            this,
            this::report,
            this::snapshotTarget);
    this.socket = copy.node().network().connect(copy.node(), target.master(), this);
    core.start();
    startTimer();
  }

  private static MasterTarget withoutHistory(MasterTarget target) {
    return new MasterTarget(
        target.number(),
        target.master(),
        target.settings(),
        ReplicationHistory.NO_ID,
        target.psyncOffset(),
        target.takeOver(),
        target.timeoutMs());
  }

  private MasterInput.SnapshotTarget snapshotTarget() {
    Keyspace keyspace = copy.node().newKeyspace();
    return new MasterInput.SnapshotTarget(keyspace, new SnapshotLoader(keyspace));
  }

  private void startTimer() {
    copy.node().schedule(TICK_MS * 1000, this::onTick);
  }

  private void onTick() {
    if (core.isClosed()) {
      return;
    }
    core.on(MasterLink.EverySecond.INSTANCE);
    if (core.isClosed()) {
      // The first tick that counts may directly follow the last input.
      assertThat(copy.monotonicMs() - heardMs)
          .as("the silence after which %s drops its master", copy)
          .isGreaterThanOrEqualTo(timeoutMs - TICK_MS);
    } else {
      startTimer();
    }
  }

  private void report(LinkEvent event) {
    if (event instanceof LinkEvent.Stream stream) {
      SlowCommands.charge(copy.node(), stream.batch());
    }
    copy.tell(toMessage.apply(event));
    boolean startsStream =
        event instanceof LinkEvent.Loaded || event instanceof LinkEvent.Continued;
    hasStreamed |= startsStream;
    if (startsStream
        || event instanceof LinkEvent.Changed changed && changed.link() == MasterView.Link.SYNC) {
      reportStep(ProtocolEvent.Kind.RESYNC);
    }
  }

  private void reportStep(ProtocolEvent.Kind kind) {
    copy.node()
        .network()
        .report(new ProtocolEvent(kind, copy.node(), socket.remote(), copy.shard()));
  }

  @Override
  public void tell(MasterLink.Message message) {
    copy.node()
        .execute(() -> {
          core.on(message);
          // A persistence report is an argument of an acknowledgment.
          if (hasStreamed
              && (message instanceof MasterLink.Acknowledge
                  || message instanceof MasterLink.Report)) {
            reportStep(ProtocolEvent.Kind.REPLICA_ACK);
          }
        });
  }

  private void drain() {
    while (isReading && !core.isClosed() && !unread.isEmpty()) {
      byte[] bytes = unread.remove();
      socket.markRead(bytes.length);
      heardMs = copy.monotonicMs();
      core.on(new MasterLink.Received(bytes, bytes.length));
    }
  }

  // ---- events of the socket

  @Override
  public void onOpen() {
    core.on(MasterLink.Open.INSTANCE);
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
    core.on(new MasterLink.Closed(end.name()));
  }

  // ---- the core's connection

  @Override
  public void send(byte[] bytes) {

    socket.send(bytes);
  }

  @Override
  public void setReading(boolean isOn) {
    isReading = isOn;
    drain();
  }

  @Override
  public boolean isReading() {
    return isReading;
  }

  @Override
  public void close() {
    socket.close();
  }
}
