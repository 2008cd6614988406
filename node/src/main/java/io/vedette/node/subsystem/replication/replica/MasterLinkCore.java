package io.vedette.node.subsystem.replication.replica;

import io.vedette.node.subsystem.replication.common.LinkEvent;
import io.vedette.node.subsystem.replication.common.MasterTarget;
import io.vedette.node.subsystem.replication.common.MasterView;
import io.vedette.node.subsystem.replication.common.SnapshotSize;
import io.vedette.protocol.psync.Replconf;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.runtime.state.ProtocolState;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.snapshot.SnapshotIdentity;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The state machine of a {@link MasterLink}. It parses the input with {@link MasterInput}, passes
 * the stream to the shard in batches, sends acknowledgments, and gives up on a silent master. It
 * does not depend on Akka or Netty, so the simulations run it too.
 */
public final class MasterLinkCore {
  /** The connection to the master. */
  public interface Connection {
    void send(byte[] bytes);

    void setReading(boolean isOn);

    /** Returns false while the shard or a backlog of unhandled input pauses reading. */
    boolean isReading();

    void close();
  }

  private enum State implements ProtocolState<State> {
    CONNECTING,
    OPEN,
    CLOSED;

    @Override
    public boolean canTransitionTo(State next) {
      return this != CLOSED && next == CLOSED || this == CONNECTING && next == OPEN;
    }
  }

  private static final int MAX_POOLED_BATCHES = 16;
  private static final int MAX_KEPT_BATCH_BYTES = 256 * 1024;

  private final MasterTarget target;
  private final Connection connection;
  private final Consumer<LinkEvent> shard;
  private final MasterInput input;
  private final ArrayDeque<CommandBatch> freeBatches = new ArrayDeque<>();
  private State state = State.CONNECTING;
  private int silentSeconds;

  public MasterLinkCore(
      MasterTarget target,
      Connection connection,
      Consumer<LinkEvent> shard,
      Supplier<MasterInput.SnapshotTarget> targets) {
    this.target = target;
    this.connection = connection;
    this.shard = shard;
    MasterHandshake handshake =
        new MasterHandshake(
            target.settings(), target.psyncId(), target.psyncOffset(), target.takeOver());
    this.input = new MasterInput(handshake, targets, this::takeBatch, new Parts());
  }

  /** Tells the shard that the link is connecting. */
  public void start() {
    tell(new LinkEvent.Changed(target.number(), MasterView.Link.CONNECTING));
  }

  public boolean isClosed() {
    return state == State.CLOSED;
  }

  /** Handles a message. A closed link ignores all of them. */
  public void on(MasterLink.Message message) {
    if (isClosed()) {
      return;
    }
    switch (message) {
      case MasterLink.Open _ -> {
        transitionTo(State.OPEN);
        tell(new LinkEvent.Changed(target.number(), MasterView.Link.HANDSHAKE));
        input.start();
      }
      case MasterLink.Received received -> {
        silentSeconds = 0;
        input.onBytes(received.bytes(), 0, received.length());
      }
      case MasterLink.Acknowledge ack ->
          acknowledge(Replconf.acknowledgement(ack.appliedOffset(), ack.fsyncedOffset()));
      case MasterLink.Report report ->
          acknowledge(
              report.persistence().acknowledgement(report.appliedOffset(), report.fsyncedOffset()));
      case MasterLink.Recycle used -> recycle(used.batch());
      case MasterLink.Read read -> connection.setReading(read.on());
      case MasterLink.EverySecond _ -> checkTimeout();
      case MasterLink.Closed closed -> fail(closed.reason());
      case MasterLink.Stop _ -> close();
    }
  }

  /** Closes the connection and tells the shard why, unless the link is closed already. */
  void fail(String reason) {
    if (!isClosed()) {
      close();
      tell(new LinkEvent.Lost(target.number(), reason));
    }
  }

  private void acknowledge(byte[] acknowledgment) {
    if (input.isStreaming()) {
      connection.send(acknowledgment);
    }
  }

  private void checkTimeout() {
    // Time during which reading is paused does not count toward the timeout.
    silentSeconds = connection.isReading() ? silentSeconds + 1 : 0;
    if (silentSeconds * 1000L > target.timeoutMs()) {
      fail("timeout: no data received for " + target.timeoutMs() + " ms");
    }
  }

  private void close() {
    transitionTo(State.CLOSED);
    input.abandon();
    connection.close();
  }

  private void transitionTo(State next) {
    state = state.transitionTo(next);
  }

  private void tell(LinkEvent event) {
    shard.accept(event);
  }

  private CommandBatch takeBatch() {
    CommandBatch batch = freeBatches.pollLast();
    return batch != null ? batch : new CommandBatch().enableLargeValues();
  }

  private void recycle(CommandBatch batch) {
    batch.clear(MAX_KEPT_BATCH_BYTES);
    if (freeBatches.size() < MAX_POOLED_BATCHES) {
      freeBatches.addLast(batch);
    }
  }

  /** Forwards what {@link MasterInput} parses to the shard. */
  private final class Parts implements MasterInput.Listener {
    @Override
    public void send(byte[] bytes) {
      connection.send(bytes);
    }

    @Override
    public void onFullResync() {
      tell(new LinkEvent.Changed(target.number(), MasterView.Link.SYNC));
    }

    @Override
    public void receiving(long totalBytes, SnapshotSize size, LinkEvent.Origin origin) {
      tell(new LinkEvent.Receiving(target.number(), totalBytes, size, origin));
    }

    @Override
    public void loaded(SnapshotIdentity identity, Keyspace data, LinkEvent.Origin origin) {
      tell(new LinkEvent.Loaded(target.number(), identity, data, origin));
    }

    @Override
    public void onPartialResync(String replicationIdOrNull, LinkEvent.Origin origin) {
      tell(new LinkEvent.Continued(target.number(), replicationIdOrNull, origin));
    }

    @Override
    public void stream(CommandBatch batch) {
      tell(new LinkEvent.Stream(target.number(), batch));
    }

    @Override
    public void failed(String reason) {
      fail(reason);
    }
  }
}
