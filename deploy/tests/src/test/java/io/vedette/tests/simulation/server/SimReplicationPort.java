package io.vedette.tests.simulation.server;

import io.vedette.node.engine.runtime.ChildActorsAdapter;
import io.vedette.node.engine.wait.WaitMessage;
import io.vedette.node.subsystem.aof.backlog.AofBacklogReader;
import io.vedette.node.subsystem.aof.backlog.AofBacklogReaderAccess;
import io.vedette.node.subsystem.aof.backlog.BacklogEvent;
import io.vedette.node.subsystem.aof.backlog.BacklogRange;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.node.subsystem.replication.common.MasterTarget;
import io.vedette.node.subsystem.replication.common.PersistenceReport;
import io.vedette.node.subsystem.replication.common.ReplicaLinkMessage;
import io.vedette.node.subsystem.replication.common.ReplicationMessage;
import io.vedette.node.subsystem.replication.common.ReplicationPort;
import io.vedette.node.subsystem.replication.common.SpillEvent;
import io.vedette.node.subsystem.replication.master.ReplicaLinkCore;
import io.vedette.node.subsystem.replication.replica.MasterConnector;
import io.vedette.node.subsystem.replication.replica.MasterLink;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.store.command.ClientSocket;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;

/** Connects the real {@link Replication} of a copy to the simulated network and disk. */
final class SimReplicationPort implements ReplicationPort {
  /**
   * The minimum timer delay. A real event loop polls its sockets before it runs a timer, even one
   * without a delay.
   */
  private static final long MIN_DELAY_US = 20;

  private final SimCopy copy;
  private final MasterConnector masters;
  private Optional<ChildActorsAdapter.Child<MasterLink.Message>> link = Optional.empty();

  SimReplicationPort(SimCopy copy, MasterConnector masters) {
    this.copy = copy;
    this.masters = masters;
  }

  @Override
  public void connectToMaster(MasterTarget target) {
    disconnectFromMaster();
    link = Optional.of(masters.connect(target, ReplicationMessage.FromMaster::new));
  }

  @Override
  public void disconnectFromMaster() {
    link.ifPresent(open -> open.tell(new MasterLink.Stop()));
    link = Optional.empty();
  }

  @Override
  public void readFromMaster(boolean on) {
    link.ifPresent(open -> open.tell(new MasterLink.Read(on)));
  }

  @Override
  public void acknowledgeToMaster(long appliedOffset, long fsyncedOffset) {
    link.ifPresent(open -> open.tell(new MasterLink.Acknowledge(appliedOffset, fsyncedOffset)));
  }

  @Override
  public void reportToMaster(long appliedOffset, long fsyncedOffset, PersistenceReport report) {
    link.ifPresent(open -> open.tell(new MasterLink.Report(appliedOffset, fsyncedOffset, report)));
  }

  @Override
  public void synced() {
    copy.parts().control().control().onSynced();
  }

  @Override
  public void recycle(CommandBatch batch) {
    // SimMasterLink does not reuse batches.
  }

  @Override
  public ChildActorsAdapter.Child<ReplicaLinkMessage> openReplicaLink(
      long sessionId, ClientSocket socket) {
    ReplicaLinkCore core = new ReplicaLinkCore(sessionId, socket, copy::tell);
    return message -> copy.node().execute(() -> core.on(message));
  }

  @Override
  public FileFeed readFiles(BacklogRange range) {
    return new AofFeed(range);
  }

  @Override
  public SpillFile openSpillFile(long sessionId) {
    return new SpillFile() {
      private final ByteArrayOutputStream content = new ByteArrayOutputStream();
      private int readBytes;
      private boolean isFull;

      @Override
      public void append(byte[] bytes) {
        isFull |= copy.node().disk().isFull();
        if (isFull) {
          report(new SpillEvent.Full("the disk is full"));
          return;
        }
        content.writeBytes(bytes);
        report(new SpillEvent.Written());
      }

      @Override
      public void read(int bytes) {
        report(
            new SpillEvent.Read(
                Arrays.copyOfRange(content.toByteArray(), readBytes, readBytes + bytes)));
        readBytes += bytes;
      }

      @Override
      public void close() {
        content.reset();
      }

      private void report(SpillEvent event) {
        schedule(0, new ReplicationMessage.Spill(sessionId, event));
      }
    };
  }

  @Override
  public void tell(WaitMessage message) {
    copy.tell(message);
  }

  @Override
  public void schedule(long delayMs, ReplicationMessage message) {
    copy.node().schedule(Math.max(MIN_DELAY_US, delayMs * 1000), () -> copy.tell(message));
  }

  @Override
  public void resumeWrites() {
    copy.resumeStalled();
  }

  @Override
  public void newerEpochSeen(long epoch) {
    logInfo("A replica knows the newer epoch " + epoch);
  }

  @Override
  public void logInfo(String text) {
    copy.node().scheduler().trace(() -> copy + " " + text);
  }

  /** Reads the part of the stream that a replica needs from the append-only file. */
  private final class AofFeed implements FileFeed {
    private final long reader;
    private AofBacklogReader files;

    AofFeed(BacklogRange range) {
      this.reader = range.reader();
      try {
        files = AofBacklogReaderAccess.open(range);
        report(new BacklogEvent.Covered(reader));
      } catch (IOException e) {
        report(new BacklogEvent.Failed(reader, e.toString()));
      }
    }

    @Override
    public void pull() {
      try {
        if (files != null) {
          report(new BacklogEvent.Piece(reader, AofBacklogReaderAccess.next(files)));
        }
      } catch (IOException e) {
        report(new BacklogEvent.Failed(reader, e.toString()));
      }
    }

    @Override
    public void stop() {
      files = null;
    }

    private void report(BacklogEvent event) {
      schedule(0, new ReplicationMessage.BacklogRead(event));
    }
  }
}
