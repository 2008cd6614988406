package io.vedette.tests.simulation.server;

import io.vedette.node.engine.ChildActorsAdapter;
import io.vedette.node.log.LogReader;
import io.vedette.node.subsystem.aof.backlog.AofBacklogReader;
import io.vedette.node.subsystem.aof.backlog.AofBacklogReaderAccess;
import io.vedette.node.subsystem.aof.backlog.BacklogEvent;
import io.vedette.node.subsystem.aof.backlog.BacklogRange;
import io.vedette.node.subsystem.replication.MasterConnector;
import io.vedette.node.subsystem.replication.MasterLink;
import io.vedette.node.subsystem.replication.MasterTarget;
import io.vedette.node.subsystem.replication.ReplicaOutput;
import io.vedette.node.subsystem.replication.ReplicaProgress;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.node.subsystem.replication.ReplicationPort;
import java.io.IOException;
import java.util.Optional;

/** Connects the real {@link Replication} of a copy to the simulated network and disk. */
final class SimReplicationPort implements ReplicationPort {
  private final SimCopy copy;
  private final MasterConnector masters;
  private Optional<ChildActorsAdapter.Child<MasterLink.Message>> link = Optional.empty();

  SimReplicationPort(SimCopy copy, MasterConnector masters) {
    this.copy = copy;
    this.masters = masters;
  }

  private Replication replication() {
    return copy.parts().replication();
  }

  @Override
  public void connectToMaster(MasterTarget target) {
    disconnectFromMaster();
    link =
        Optional.of(
            masters.connect(target, event -> replication().onLink(event, copy.monotonicMs())));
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
  public void synced() {
    copy.parts().control().control().onSynced();
  }

  @Override
  public Feed feed(ReplicaProgress progress, ReplicaOutput output, byte[] first) {
    copy.node().execute(() -> output.send(first, 0, first.length));
    return new LogFeed(progress.reader(), output);
  }

  @Override
  public FileFeed readFiles(BacklogRange range) {
    return new AofFeed(range);
  }

  @Override
  public void requestTick(long delayMs) {
    copy.after(delayMs * 1000, () -> replication().tick(copy.monotonicMs()));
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

  /** Sends the replication log to one replica. */
  private final class LogFeed implements Feed {
    private final LogReader reader;
    private final ReplicaOutput output;
    private boolean isWoken;
    private boolean isStopped;

    LogFeed(LogReader reader, ReplicaOutput output) {
      this.reader = reader;
      this.output = output;
    }

    @Override
    public void wake() {
      if (!isWoken) {
        isWoken = true;
        copy.node().execute(this::pump);
      }
    }

    @Override
    public void stop() {
      isStopped = true;
    }

    private void pump() {
      isWoken = false;
      while (!isStopped && reader.readable() > 0) {
        int length = reader.readable();
        if (reader.pages() == null) {
          output.send(reader.array(), reader.from(), length);
        } else {
          output.send(reader.pages(), reader.from(), length);
        }
        reader.advance(length);
      }
    }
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
      copy.after(0, () -> replication().replicas().onBacklog(event, copy.monotonicMs()));
    }
  }
}
