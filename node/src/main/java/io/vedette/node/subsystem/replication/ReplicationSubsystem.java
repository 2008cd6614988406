package io.vedette.node.subsystem.replication;

import io.vedette.node.engine.CopyDescriptor;
import io.vedette.node.engine.CopySettings;
import io.vedette.node.engine.RecoveredState;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.engine.SubsystemDescriptor;
import io.vedette.node.engine.dispatch.ScriptScheduler;
import io.vedette.node.engine.execution.CommandObserver;
import io.vedette.node.engine.execution.ReplicationStreamExecutor;
import io.vedette.node.engine.wait.WaitMessage;
import io.vedette.node.log.ReplicationHistory;
import io.vedette.node.stats.InfoSection;
import io.vedette.node.stats.StatsSink;
import io.vedette.node.subsystem.aof.AofSubsystem;
import io.vedette.node.subsystem.client.ClientDirectives;
import io.vedette.node.subsystem.replication.common.ReplicationListener;
import io.vedette.node.subsystem.replication.common.ReplicationMessage;
import io.vedette.node.subsystem.replication.common.ReplicationPort;
import io.vedette.node.subsystem.replication.common.ReplicationSettings;
import io.vedette.node.subsystem.snapshot.RdbSaver;
import io.vedette.protocol.command.CommandCategory;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.store.command.Commands;
import io.vedette.store.snapshot.KeyspaceSnapshots;
import io.vedette.transport.Dialer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Connects {@link Replication} to a shard copy: applies its directives, registers its commands and
 * routes its messages.
 */
public final class ReplicationSubsystem implements Subsystem, ReplicationListener {
  public static final SubsystemDescriptor DESCRIPTOR =
      new SubsystemDescriptor(ReplicationDirectives.all(), ReplicationInfo.METRICS);

  private final ShardCopyContext copy;
  private final CopyDescriptor descriptor;
  private final ReplicationSettings own = new ReplicationSettings();
  private final KeyspaceSnapshots snapshots;
  private final ReplicationStreamExecutor stream;
  private final Replication replication;
  private Map<String, Long> countersAtReset = Map.of();
  private Runnable synced = () -> {};

  /**
   * Creates the subsystem.
   *
   * @param port replaces the adapter to actors and sockets, if present
   */
  public ReplicationSubsystem(
      ShardCopyContext copy,
      CopyDescriptor descriptor,
      CommandObserver observer,
      Dialer dialer,
      Optional<ReplicationPort> port) {
    this.copy = copy;
    this.descriptor = descriptor;
    own.listeningPort = descriptor.port();
    follow(copy.settings());
    copy.commands().after("config|resetstat", this::resetStats);
    this.snapshots =
        new KeyspaceSnapshots(copy.keyspace(), () -> own.compressSnapshots, copy.clock()::wallMs);
    this.stream =
        new ReplicationStreamExecutor(
            copy.keyspace(), copy.commands(), copy.server(), copy.clock());
    stream.events(copy.events());
    stream.observe(copy.stats(), observer);
    stream.onMaster(copy.clients()::setMasterSession);
    this.replication =
        new Replication(
            ReplicationHistory.newId(copy.random()),
            own,
            copy.keyspace(),
            snapshots,
            stream,
            port.orElseGet(() ->
                new ReplicationPortAdapter(
                    copy, descriptor.directory(), dialer, () -> synced.run())),
            copy.random());
    replication.addListener(this);
    copy.clients().onLeave(session -> replication.disconnected(session.id()));
    copy.messages()
        .register(
            ReplicationMessage.class,
            message -> replication.on(message, copy.clock().monotonicMs()));
    copy.messages()
        .register(
            WaitMessage.class,
            message -> replication.waits().on(message, copy.clock().monotonicMs()));
    copy.settings()
        .subscribe(
            ReplicationDirectives.REPL_BACKLOG_SIZE,
            bytes -> replication.log().resizeBacklog(own.backlogBytes));
    boolean managed = descriptor.isMember();
    Consumer<Commands> registration =
        all -> {
          ReplicationCommands.register(all, replication, managed, copy);
          WaitCommands.register(all, replication, copy);
        };
    if (managed) {
      // After a promotion, writes wait for a replica's handshake, which must not load every
      // administrative command.
      registration.accept(copy.commands());
    } else {
      copy.commands().registerLazily(CommandCategory.ADMIN, registration);
    }
  }

  public Replication replication() {
    return replication;
  }

  public ReplicationStreamExecutor executor() {
    return stream;
  }

  public KeyspaceSnapshots snapshots() {
    return snapshots;
  }

  private void follow(CopySettings settings) {
    settings.subscribe(
        List.of(
            ReplicationDirectives.MASTERUSER,
            ReplicationDirectives.MASTERAUTH,
            ReplicationDirectives.REPLICA_READ_ONLY,
            ReplicationDirectives.REPLICA_SERVE_STALE_DATA,
            ReplicationDirectives.REPLICA_PRIORITY,
            ReplicationDirectives.REPLICA_ANNOUNCED,
            ReplicationDirectives.REPLICA_ANNOUNCE_IP,
            ReplicationDirectives.REPLICA_ANNOUNCE_PORT,
            ReplicationDirectives.MIN_REPLICAS_TO_WRITE,
            ReplicationDirectives.MIN_REPLICAS_MAX_LAG,
            ReplicationDirectives.REPL_TIMEOUT,
            ReplicationDirectives.REPL_PING_PERIOD,
            ReplicationDirectives.REPL_BACKLOG_SIZE,
            ReplicationDirectives.RDBCOMPRESSION,
            ClientDirectives.OUTPUT_LIMITS),
        () -> ReplicationDirectives.take(settings.config(), own));
  }

  /**
   * Sets the listener that is called when this replica has all the data that the master had when
   * the link was established.
   */
  public void onSynced(Runnable listener) {
    synced = listener;
  }

  // ---- subsystem lifecycle

  /**
   * Connects the components that themselves depend on the replication stream. Called once, before
   * the copy starts.
   */
  public void connect(ScriptScheduler scriptScheduler, RdbSaver saves, AofSubsystem aof) {
    snapshots.holdWhile(() ->
        scriptScheduler.isPaused()
            || replication.isDataReleased()
            || replication.replicaRole().released().hasDamagedFiles());
    // Abort a running save when the data is released, because it would keep the data in memory.
    replication.addListener(
        new ReplicationListener() {
          @Override
          public void onDataReleased() {
            saves.abort("a full resync needs the memory");
          }
        });
    replication.setDisk(aof.appendOnly());
    if (descriptor.isMember()) {
      replication.persistence().attach(saves);
    }
    replication.replicas().backlogFiles(aof::place);
  }

  @Override
  public void onStart(Optional<RecoveredState> data) {
    data.ifPresent(read -> replication.restore(read.history(), read.epoch()));
  }

  @Override
  public void tick() {
    replication.tick(copy.clock().monotonicMs());
  }

  @Override
  public long idleUntilMs() {
    return replication.idleUntilMs();
  }

  @Override
  public Runnable afterMessageHook() {
    return replication::afterBatch;
  }

  private void resetStats() {
    countersAtReset = ReplicationInfo.resyncCounters(replication);
  }

  @Override
  public void reportStats(InfoSection section, StatsSink out) {
    if (section == InfoSection.REPLICATION) {
      ReplicationInfo.report(out, replication, copy.clock().monotonicMs());
    } else if (section == InfoSection.STATS) {
      ReplicationInfo.resyncCounters(replication)
          .forEach(
              (name, count) -> out.count(name, count - countersAtReset.getOrDefault(name, 0L)));
    }
  }

  @Override
  public void onInputFromMaster(long bytes) {
    copy.stats().traffic().recordFromMaster(bytes);
  }

  @Override
  public void onMasterChange(Optional<Endpoint> master) {
    copy.subsystems().forEach(subsystem -> subsystem.onMasterChanged(master));
  }
}
