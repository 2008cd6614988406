package io.vedette.node.subsystem.slots;

import akka.actor.typed.DispatcherSelector;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.SnapshotMemory;
import io.vedette.node.engine.runtime.BackgroundScheduler;
import io.vedette.node.engine.runtime.ChildActorsAdapter;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.node.subsystem.replication.ReplicationPortAdapter;
import io.vedette.node.subsystem.replication.common.MasterTarget;
import io.vedette.node.subsystem.replication.replica.MasterConnector;
import io.vedette.node.subsystem.replication.replica.MasterLink;
import io.vedette.protocol.psync.Replconf;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotMove;
import io.vedette.transport.Dialer;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects a {@link SlotImport} with the master that it copies from; on the shard's thread. */
final class ImportLinkAdapter implements SlotImportContext {
  private static final Logger LOG = LoggerFactory.getLogger("Server");

  /** How far the import may run ahead of the replicas; a fraction of their buffer limit. */
  private static final long MAX_AHEAD_BYTES = 16L << 20;

  private final ShardCopyContext copy;
  private final Replication replication;
  private final SnapshotMemory memory;
  private final Dialer dialer;
  private final Optional<MasterConnector> connector;
  private final SlotMigrationState moving;
  private final BackgroundScheduler.Job job;
  private ChildActorsAdapter.Child<MasterLink.Message> link;

  ImportLinkAdapter(
      ShardCopyContext copy,
      Replication replication,
      SnapshotMemory memory,
      Dialer dialer,
      Optional<MasterConnector> connector,
      SlotMigrationState moving,
      BackgroundScheduler.Job job) {
    this.copy = copy;
    this.replication = replication;
    this.memory = memory;
    this.dialer = dialer;
    this.connector = connector;
    this.moving = moving;
    this.job = job;
  }

  @Override
  public void connect(int number, SlotMove move, Endpoint master, String historyId, long nextByte) {
    disconnect();
    long epoch = moving.topology().shard(move.from()).map(Shard::epoch).orElse(0L);
    Replconf.Slots slots = new Replconf.Slots(move.slots(), moving.topology().placement());
    MasterTarget target =
        new MasterTarget(
            number,
            master,
            replication.settings().handshake(replication.runId(), epoch, Optional.of(slots), ""),
            historyId,
            nextByte,
            false,
            replication.settings().timeoutMs);
    link =
        connector
            .map(replacement -> replacement.connect(target, ImportLinkEvent::new))
            .orElseGet(() -> spawn(target, "slots-link-" + move.since() + "-" + number));
  }

  private ChildActorsAdapter.Child<MasterLink.Message> spawn(MasterTarget target, String name) {
    MasterLink.Environment environment =
        ReplicationPortAdapter.links(copy, dialer, ImportLinkEvent::new);
    return copy.ports()
        .children()
        .spawn(MasterLink.create(environment, target), name, DispatcherSelector.sameAsParent());
  }

  @Override
  public void disconnect() {
    if (link != null) {
      link.tell(new MasterLink.Stop());
      link = null;
      memory.reserve(0);
    }
  }

  @Override
  public void sendHeartbeat() {
    if (link != null) {
      link.tell(new MasterLink.Acknowledge(0, -1));
    }
  }

  @Override
  public void setReading(boolean isOn) {
    if (link != null) {
      link.tell(new MasterLink.Read(isOn));
    }
  }

  @Override
  public boolean isReadOnly() {
    return copy.state().publishRefusal() != null;
  }

  @Override
  public void recycle(CommandBatch batch) {
    if (link != null) {
      link.tell(new MasterLink.Recycle(batch));
    }
  }

  @Override
  public void requestSlice() {
    job.request();
  }

  @Override
  public boolean ownsSlots() {
    return moving.shard().filter(shard -> !shard.slots().isEmpty()).isPresent();
  }

  @Override
  public boolean lacksMemory() {
    return copy.state().lacksMemory();
  }

  @Override
  public boolean reserveMemory(long bytes) {
    return memory.reserve(bytes).fitsBeside(bytes);
  }

  @Override
  public boolean areReplicasBehind() {
    return replication.replicas().isAnyBehind(MAX_AHEAD_BYTES);
  }

  @Override
  public void logInfo(String text) {
    LOG.info("{}", text);
  }
}
