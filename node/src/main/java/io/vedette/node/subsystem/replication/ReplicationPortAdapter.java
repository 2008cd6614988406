package io.vedette.node.subsystem.replication;

import akka.actor.typed.DispatcherSelector;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.runtime.BackgroundScheduler;
import io.vedette.node.engine.runtime.ChildActorsAdapter;
import io.vedette.node.engine.runtime.ShardRuntime;
import io.vedette.node.engine.runtime.SubsystemMessage;
import io.vedette.node.engine.wait.WaitMessage;
import io.vedette.node.subsystem.aof.backlog.BacklogActor;
import io.vedette.node.subsystem.aof.backlog.BacklogEvent;
import io.vedette.node.subsystem.aof.backlog.BacklogRange;
import io.vedette.node.subsystem.keyspace.CopyKeyspace;
import io.vedette.node.subsystem.replication.common.LinkEvent;
import io.vedette.node.subsystem.replication.common.MasterTarget;
import io.vedette.node.subsystem.replication.common.PersistenceReport;
import io.vedette.node.subsystem.replication.common.ReplicaLinkMessage;
import io.vedette.node.subsystem.replication.common.ReplicationMessage;
import io.vedette.node.subsystem.replication.common.ReplicationPort;
import io.vedette.node.subsystem.replication.common.SpillEvent;
import io.vedette.node.subsystem.replication.master.ReplicaLink;
import io.vedette.node.subsystem.replication.master.ReplicaLinkCore;
import io.vedette.node.subsystem.replication.master.SpillFileActor;
import io.vedette.node.subsystem.replication.replica.MasterInput;
import io.vedette.node.subsystem.replication.replica.MasterLink;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.store.command.ClientSocket;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.snapshot.SnapshotLoader;
import io.vedette.transport.Dialer;
import io.vedette.transport.RequestCoalescing;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Implements {@link ReplicationPort} with actors. Confined to the shard's thread. */
public final class ReplicationPortAdapter implements ReplicationPort {
  private static final Logger LOG = LoggerFactory.getLogger("Server");

  private final ShardRuntime ports;
  private final MasterLink.Environment links;
  private final Path directory;
  private final Runnable synced;
  private final BackgroundScheduler.Job fullResync;
  private final RequestCoalescing coalescing;
  private ChildActorsAdapter.Child<MasterLink.Message> masterLink;

  /**
   * @param synced called when this replica has all that its master had when the link was opened
   */
  ReplicationPortAdapter(ShardCopyContext copy, Path directory, Dialer dialer, Runnable synced) {
    this.directory = directory;
    this.ports = copy.ports();
    this.links = links(copy, dialer, ReplicationMessage.FromMaster::new);
    this.synced = synced;
    this.fullResync =
        copy.background()
            .newJob(
                BackgroundScheduler.Kind.FULL_RESYNC,
                () -> copy.messages().dispatch(ReplicationMessage.WorkDue.INSTANCE));
    this.coalescing = RequestCoalescing.of(ports.loop());
  }

  /**
   * Returns the environment for a copy's links to masters.
   *
   * @param toMessage wraps each event of a link in a message to the shard
   */
  public static MasterLink.Environment links(
      ShardCopyContext copy, Dialer dialer, Function<LinkEvent, SubsystemMessage> toMessage) {
    return new MasterLink.Environment(
        dialer,
        event -> copy.ports().inbox().tell(toMessage.apply(event)),
        () -> target(copy.settings().config()),
        () -> copy.settings().get(ReplicationDirectives.BIND_SOURCE_ADDR));
  }

  /** Creates the keyspace and loader for a master's snapshot. Thread-safe. */
  private static MasterInput.SnapshotTarget target(ConfigSet config) {
    Keyspace keyspace = CopyKeyspace.empty(config);
    return new MasterInput.SnapshotTarget(keyspace, new SnapshotLoader(keyspace));
  }

  @Override
  public void connectToMaster(MasterTarget target) {
    disconnectFromMaster();
    masterLink =
        ports
            .children()
            .spawn(
                MasterLink.create(links, target),
                "master-link-" + target.number(),
                DispatcherSelector.sameAsParent());
  }

  @Override
  public void disconnectFromMaster() {
    if (masterLink != null) {
      masterLink.tell(new MasterLink.Stop());
      masterLink = null;
    }
  }

  @Override
  public void readFromMaster(boolean on) {
    if (masterLink != null) {
      masterLink.tell(new MasterLink.Read(on));
    }
  }

  @Override
  public void acknowledgeToMaster(long appliedOffset, long fsyncedOffset) {
    if (masterLink != null) {
      masterLink.tell(new MasterLink.Acknowledge(appliedOffset, fsyncedOffset));
    }
  }

  @Override
  public void reportToMaster(long appliedOffset, long fsyncedOffset, PersistenceReport report) {
    if (masterLink != null) {
      masterLink.tell(new MasterLink.Report(appliedOffset, fsyncedOffset, report));
    }
  }

  @Override
  public void synced() {
    synced.run();
  }

  @Override
  public void onStreamApplied(int commands, boolean isAwaited) {
    coalescing.onStream(commands);
    if (isAwaited) {
      coalescing.onAwaitedInput();
    }
  }

  @Override
  public void recycle(CommandBatch batch) {
    if (masterLink != null) {
      masterLink.tell(new MasterLink.Recycle(batch));
    } else {
      // Releases its large values now instead of after a garbage collection.
      batch.clear(0);
    }
  }

  @Override
  public ChildActorsAdapter.Child<ReplicaLinkMessage> openReplicaLink(
      long sessionId, ClientSocket socket) {
    return ports
        .children()
        .spawn(
            ReplicaLink.create(new ReplicaLinkCore(sessionId, socket, ports.inbox())),
            "replica-link-" + sessionId,
            DispatcherSelector.sameAsParent());
  }

  @Override
  public FileFeed readFiles(BacklogRange range) {
    Consumer<BacklogEvent> backlog =
        event -> ports.inbox().tell(new ReplicationMessage.BacklogRead(event));
    ChildActorsAdapter.Child<BacklogActor.Command> reader =
        ports.children().spawn(BacklogActor.create(range, backlog), DispatcherSelector.blocking());
    return new FileFeed() {
      @Override
      public void pull() {
        reader.tell(BacklogActor.Command.PULL);
      }

      @Override
      public void stop() {
        reader.tell(BacklogActor.Command.STOP);
      }
    };
  }

  @Override
  public SpillFile openSpillFile(long sessionId) {
    Consumer<SpillEvent> shard =
        event -> ports.inbox().tell(new ReplicationMessage.Spill(sessionId, event));
    ChildActorsAdapter.Child<SpillFileActor.Command> actor =
        ports
            .children()
            .spawn(SpillFileActor.create(directory, shard), DispatcherSelector.blocking());
    return new SpillFile() {
      @Override
      public void append(byte[] bytes) {
        actor.tell(new SpillFileActor.Append(bytes));
      }

      @Override
      public void read(int bytes) {
        actor.tell(new SpillFileActor.Read(bytes));
      }

      @Override
      public void close() {
        actor.tell(new SpillFileActor.Close());
      }
    };
  }

  @Override
  public void tell(WaitMessage message) {
    ports.inbox().tell(message);
  }

  @Override
  public void schedule(long delayMs, ReplicationMessage message) {
    ports.schedule(delayMs, message);
  }

  @Override
  public void requestSlice() {
    fullResync.request();
  }

  @Override
  public void resumeWrites() {
    ports.resumeAll().run();
  }

  @Override
  public void newerEpochSeen(long epoch) {
    LOG.info("A replica reported epoch {}, which is newer than this copy's epoch", epoch);
  }

  @Override
  public void logInfo(String text) {
    LOG.info("{}", text);
  }

  @Override
  public void logWarning(String text) {
    LOG.warn("{}", text);
  }
}
