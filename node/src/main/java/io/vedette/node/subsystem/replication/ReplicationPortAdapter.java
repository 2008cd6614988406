package io.vedette.node.subsystem.replication;

import akka.actor.typed.DispatcherSelector;
import io.vedette.node.engine.ChildActorsAdapter;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.ShardMessage;
import io.vedette.node.engine.ShardRuntime;
import io.vedette.node.subsystem.aof.backlog.BacklogActor;
import io.vedette.node.subsystem.aof.backlog.BacklogEvent;
import io.vedette.node.subsystem.aof.backlog.BacklogRange;
import io.vedette.node.subsystem.keyspace.CopyKeyspace;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.snapshot.SnapshotLoader;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Implements {@link ReplicationPort} with actors. Confined to the shard's thread. */
public final class ReplicationPortAdapter implements ReplicationPort {
  private static final Logger LOG = LoggerFactory.getLogger("Server");

  private final ShardRuntime ports;
  private final MasterLink.Environment links;
  private final Consumer<BacklogEvent> backlog;
  private final Runnable tick;
  private final Runnable synced;
  private ChildActorsAdapter.Child<MasterLink.Message> masterLink;

  /**
   * All that it is given is told on the shard's thread.
   *
   * @param link hears of the link to the master
   * @param backlog hears of the files that replicas are fed from
   * @param tick does what time asks for
   * @param synced hears that all is here that the master had when the link to it was made
   */
  ReplicationPortAdapter(
      ShardCopyContext copy,
      MasterLink.Sockets sockets,
      Consumer<LinkEvent> link,
      Consumer<BacklogEvent> backlog,
      Runnable tick,
      Runnable synced) {
    this.ports = copy.ports();
    this.links = links(copy, sockets, link);
    this.backlog = event -> ports.shard().execute(() -> backlog.accept(event));
    this.tick = () -> ports.shard().execute(tick);
    this.synced = synced;
  }

  /**
   * For links to masters.
   *
   * @param listener hears of them, on the copy's thread
   */
  public static MasterLink.Environment links(
      ShardCopyContext copy, MasterLink.Sockets sockets, Consumer<LinkEvent> listener) {
    return new MasterLink.Environment(
        sockets,
        event ->
            copy.ports()
                .inbox()
                .tell(new ShardMessage.DataTask(bytes(event), () -> listener.accept(event))),
        () -> target(copy.settings().config()),
        () -> copy.settings().get(ReplicationDirectives.BIND_SOURCE_ADDR));
  }

  private static long bytes(LinkEvent event) {
    return event instanceof LinkEvent.Stream stream
        ? stream.batch().receivedBytes() + stream.batch().spareBytes()
        : 0;
  }

  /** What a master's snapshot is read into; on any thread. */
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
  public Feed feed(ReplicaProgress progress, ReplicaOutput output, byte[] first) {
    return ReplicaLink.start(ports.children(), progress, output, first);
  }

  @Override
  public FileFeed readFiles(BacklogRange range) {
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
  public void requestTick(long delayMs) {
    // A timer of the loop even without a delay: slices of a snapshot must not keep it from the
    // sockets.
    ports.loop().schedule(tick, delayMs, TimeUnit.MILLISECONDS);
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
