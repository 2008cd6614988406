package io.vedette.node.copy;

import io.vedette.auth.login.AccessGuard;
import io.vedette.control.message.CopyRole;
import io.vedette.node.engine.CopyDescriptor;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.engine.admission.ClientPause;
import io.vedette.node.engine.admission.CutHolds;
import io.vedette.node.engine.admission.SlotGuard;
import io.vedette.node.engine.blocking.BlockedClients;
import io.vedette.node.engine.dispatch.InternalCommands;
import io.vedette.node.engine.dispatch.ScriptScheduler;
import io.vedette.node.engine.dispatch.ShardCore;
import io.vedette.node.engine.dispatch.ShardMessageHandler;
import io.vedette.node.engine.execution.CommandPipeline;
import io.vedette.node.stats.ProcessInfo;
import io.vedette.node.subsystem.acl.AccessSubsystem;
import io.vedette.node.subsystem.aof.AofSubsystem;
import io.vedette.node.subsystem.aof.AppendOnlyFile;
import io.vedette.node.subsystem.client.ClientSubsystem;
import io.vedette.node.subsystem.cluster.ClusterSubsystem;
import io.vedette.node.subsystem.confirm.ConfirmSubsystem;
import io.vedette.node.subsystem.control.ConditionReporter;
import io.vedette.node.subsystem.control.ControlSubsystem;
import io.vedette.node.subsystem.control.CopyMembership;
import io.vedette.node.subsystem.control.CrashRecordFile;
import io.vedette.node.subsystem.control.NodeIdentity;
import io.vedette.node.subsystem.control.RestartRecords;
import io.vedette.node.subsystem.control.ScriptFailover;
import io.vedette.node.subsystem.cut.CutSubsystem;
import io.vedette.node.subsystem.debug.DebugSubsystem;
import io.vedette.node.subsystem.diagnostics.CommandRecorder;
import io.vedette.node.subsystem.diagnostics.DiagnosticsSubsystem;
import io.vedette.node.subsystem.drill.DrillSubsystem;
import io.vedette.node.subsystem.keyspace.KeyspaceSubsystem;
import io.vedette.node.subsystem.lostwrites.DamagedFilesSubsystem;
import io.vedette.node.subsystem.lostwrites.LostWritesSubsystem;
import io.vedette.node.subsystem.lostwrites.PreservationQueue;
import io.vedette.node.subsystem.lostwrites.ReplacedFilesSubsystem;
import io.vedette.node.subsystem.memory.MaxMemoryEnforcer;
import io.vedette.node.subsystem.memory.MemoryShare;
import io.vedette.node.subsystem.memory.MemorySubsystem;
import io.vedette.node.subsystem.once.ExactlyOnceSubsystem;
import io.vedette.node.subsystem.pubsub.PubSub;
import io.vedette.node.subsystem.pubsub.PubSubSubsystem;
import io.vedette.node.subsystem.reads.ReplicaReadCommands;
import io.vedette.node.subsystem.recovery.DataFileGuard;
import io.vedette.node.subsystem.recovery.LoadingState;
import io.vedette.node.subsystem.recovery.RecoverySubsystem;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.node.subsystem.replication.ReplicationSubsystem;
import io.vedette.node.subsystem.replication.SharedBacklog;
import io.vedette.node.subsystem.script.ScriptSubsystem;
import io.vedette.node.subsystem.server.ServerSubsystem;
import io.vedette.node.subsystem.shutdown.ShutdownSubsystem;
import io.vedette.node.subsystem.site.SiteSubsystem;
import io.vedette.node.subsystem.slots.CommandPath;
import io.vedette.node.subsystem.slots.SlotsSubsystem;
import io.vedette.node.subsystem.snapshot.FileSnapshots;
import io.vedette.node.subsystem.snapshot.RdbSaver;
import io.vedette.node.subsystem.snapshot.SnapshotSubsystem;
import io.vedette.node.subsystem.standalone.StandaloneSubsystem;
import io.vedette.node.subsystem.tracking.TrackingSubsystem;
import io.vedette.node.subsystem.transaction.TransactionSubsystem;
import io.vedette.node.subsystem.transaction.isolation.KeyIsolation;
import io.vedette.node.subsystem.transaction.peer.PeerConnector;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.runtime.RedisVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The composition root of a shard copy: creates its subsystems in dependency order and passes each
 * one its dependencies. Runs on the shard's thread.
 *
 * <p>The order matters beyond dependencies, because constructors register listeners that later run
 * in the same order. A subsystem that needs a later one gets it through a {@code connect} method or
 * a supplier; neither may be used during construction.
 */
public final class CopyAssembly {
  private final ShardCopyContext copy;
  private final CopyEnvironment environment;

  /** The subsystems, in the order in which their hooks run. */
  private final List<Subsystem> subsystems = new ArrayList<>();

  private final Replication replication;
  private final FileSnapshots snapshots;
  private final AppendOnlyFile appendOnly;
  private final RecoverySubsystem recovery;
  private final SlotGuard slotGuard;
  private final CommandPipeline pipeline;
  private final ScriptScheduler scriptScheduler;
  private final ShardCore core;

  // Null outside a cluster.
  private ControlSubsystem control;
  private SlotsSubsystem slots;
  private TransactionSubsystem transactions;

  /** Creates and connects all subsystems. The copy does nothing until {@link #start}. */
  public CopyAssembly(ShardCopyContext copy, CopyEnvironment environment, CopyAdapters adapters) {
    this.copy = copy;
    this.environment = environment;
    CopyDescriptor descriptor = environment.descriptor();
    CopyMembership membership = environment.membership().orElse(null);
    BooleanSupplier scriptPaused = this::isScriptPaused;

    // Keys and clients.
    add(new KeyspaceSubsystem(copy));
    AccessSubsystem access =
        add(
            new AccessSubsystem(
                copy, environment.port(), environment.userReplication(), this::slotGuard));
    ClientPause pause =
        add(new ClientSubsystem(copy, environment.port(), this::blockedClients)).pause();
    CommandRecorder recorder = add(new DiagnosticsSubsystem(copy)).recorder();
    ConfirmSubsystem confirm = add(new ConfirmSubsystem(copy));

    // Replication and persistence.
    ReplicationSubsystem replicationSubsystem =
        add(
            new ReplicationSubsystem(
                copy, descriptor, recorder, environment.sockets(), adapters.replication()));
    replication = replicationSubsystem.replication();
    SnapshotSubsystem snapshotSubsystem =
        add(
            new SnapshotSubsystem(
                copy,
                descriptor,
                replication,
                replicationSubsystem.snapshots(),
                adapters.snapshotFiles()));
    snapshots = snapshotSubsystem.snapshots();
    RdbSaver saves = snapshotSubsystem.saver();
    AofSubsystem aof =
        add(
            new AofSubsystem(
                copy,
                descriptor,
                replication,
                snapshots,
                adapters.aofFiles(),
                adapters.guardsFiles()));
    appendOnly = aof.appendOnly();
    PreservationQueue preservation =
        new PreservationQueue(copy, snapshots, adapters.preservation());
    add(new LostWritesSubsystem(copy, descriptor, replication, aof, preservation));
    if (membership != null) {
      // Added directly after LostWritesSubsystem, so that both see the same offset in a tick.
      add(
          new SharedBacklog(
              copy, replication, environment.memory().backlogs(), this::replicaCount));
    }
    add(new ReplacedFilesSubsystem(copy, descriptor, replication, saves, aof, preservation));
    recovery = add(new RecoverySubsystem(copy, descriptor, environment.host(), adapters.loader()));
    recovery.setFileLock(aof::lockFiles);
    LoadingState loading = recovery.loading();

    // Memory, messages and shutdown.
    ProcessInfo process = environment.process();
    MemoryShare share = environment.memory();
    MaxMemoryEnforcer memory =
        add(new MemorySubsystem(copy, share, process, replication, appendOnly, scriptPaused))
            .limit();
    DebugSubsystem debug =
        add(new DebugSubsystem(copy, descriptor, replication, loading, saves, appendOnly, memory));
    PubSubSubsystem pubSubSubsystem = add(new PubSubSubsystem(copy));
    PubSub pubSub = pubSubSubsystem.pubSub();
    add(new TrackingSubsystem(copy, descriptor));
    ShutdownSubsystem shutdown =
        add(
            new ShutdownSubsystem(
                copy, replication, appendOnly, snapshots, saves, loading, environment.shutdowns()));

    // The copy's role and slots.
    if (membership == null) {
      add(new StandaloneSubsystem(copy, replication, saves));
      slotGuard = SlotGuard.NONE;
    } else {
      ConditionReporter conditions =
          add(
              new ConditionReporter(
                  copy,
                  replication,
                  confirm,
                  appendOnly,
                  saves,
                  shutdown::savesOnSignal,
                  this::overdueScript));
      control =
          add(
              new ControlSubsystem(
                  copy,
                  membership,
                  replicationSubsystem,
                  confirm,
                  conditions,
                  new RestartRecords(
                      descriptor.directory(),
                      adapters
                          .crashRecord()
                          .orElseGet(
                              () ->
                                  CrashRecordFile.open(
                                      membership.node().name(), descriptor.directory())),
                      aof,
                      replication),
                  pubSubSubsystem.proxies(),
                  access,
                  environment.userReplication(),
                  scriptPaused,
                  this::slotGuard));
      slots =
          add(
              new SlotsSubsystem(
                  copy,
                  membership,
                  replication,
                  control,
                  pubSub,
                  recorder,
                  memory,
                  environment.sockets(),
                  adapters.imports(),
                  new SlotsCommandPath()));
      slotGuard = slots.guard();
      DataFileGuard fileGuard = guardDataFiles(membership, preservation);
      replicationSubsystem.snapshots().setShardOrigin(fileGuard::origin);
      add(new DrillSubsystem(copy, appendOnly));
      add(DatabaseConfigCommand.of(copy.commands(), copy.settings().config()));
    }

    // The command path.
    CutHolds cutHolds = new CutHolds();
    ServingState state =
        add(
            new ServingState(
                copy,
                replication,
                control == null ? null : control.control(),
                slotGuard,
                confirm,
                loading,
                appendOnly,
                snapshots,
                saves,
                debug.reload(),
                shutdown.shutdown(),
                memory,
                cutHolds));
    copy.bindState(state);
    KeyIsolation isolation = new KeyIsolation(copy, replication, pubSub);
    AccessGuard acl = access.guard();
    pipeline =
        add(
            new CommandPipeline(
                copy, replication, acl, slotGuard, recorder, confirm, isolation.hooks()));
    ScriptSubsystem script =
        add(
            new ScriptSubsystem(
                copy, replication, acl, pipeline.invoker(), isolation, copy.clock()));
    add(
        new ServerSubsystem(
            copy,
            process,
            replication,
            slotGuard,
            environment.configFile(),
            shutdown,
            environment
                .membership()
                .map(CopyMembership::defaultVersion)
                .orElse(RedisVersion.CURRENT)));
    scriptScheduler = new ScriptScheduler(script.scripts(), pipeline.invoker(), copy.clock(), copy);
    core = new ShardCore(copy, pipeline, replication, recorder, pause, memory, scriptScheduler);

    // Dependencies on subsystems that were created later.
    confirm.connect(replication, appendOnly, aof::confirms);
    replicationSubsystem.connect(scriptScheduler, saves, aof);
    replication.replicaRole().limitFullResyncs(memory, recovery);
    replication.replicas().freeMemory(memory::freeBytes);
    snapshots.setMemoryShortage(memory::checkShortage);
    memory.connectSnapshots(
        () -> snapshots.memoryBytes() + replication.replicas().unsentSnapshotBytes(),
        replication.replicas()::abortTransferForMemory);

    // The cluster subsystems that need the command path.
    if (membership != null) {
      control.connect(pipeline.blocking().proxied());
      slots.connect();
      ReplicaReadCommands.register(copy, control.control(), replication);
      ClusterSubsystem cluster =
          new ClusterSubsystem(
              copy, membership, replication, control, slots.migrationState(), pubSub);
      InternalCommands internal =
          new InternalCommands(copy, core, pipeline, replication, pause, scriptScheduler);
      transactions =
          new TransactionSubsystem(
              copy,
              membership.shard(),
              replication,
              confirm,
              memory,
              isolation,
              internal,
              cutHolds,
              adapters.peers().orElseGet(this::peerConnector),
              peer ->
                  !control.control().hasOnlyReplicaLease(copy.clock().leaseMs())
                      && control
                              .downReports()
                              .count(peer.name(), peer.master(), copy.clock().monotonicMs())
                          == 0,
              () -> control.control().role() == CopyRole.MASTER);
      control.setExpectsMessages(transactions::expectsMessages);
      add(new ExactlyOnceSubsystem(copy, internal));
      add(new ScriptFailover(copy, membership, scriptScheduler, control, replication));
      add(new SiteSubsystem(copy, control.control(), replication, memory::dataPercent));
      CutSubsystem cuts =
          add(
              new CutSubsystem(
                  copy,
                  cutHolds,
                  replication,
                  confirm,
                  slots.migrationState(),
                  internal,
                  replicationSubsystem.snapshots()::isTaken));
      control.onTopology(
          topology -> {
            script.onTopology(topology);
            cuts.onTopology(topology);
            transactions.onTopology(topology);
          });
      // Insert these two subsystems so that their hooks run before those of the command path.
      subsystems.addAll(subsystems.indexOf(slots) + 1, List.of(cluster, transactions));
    }
    copy.install(subsystems);
  }

  private <P extends Subsystem> P add(P subsystem) {
    subsystems.add(subsystem);
    return subsystem;
  }

  /** Keeps a cluster member from serving files that are damaged or belong to other slots. */
  private DataFileGuard guardDataFiles(CopyMembership membership, PreservationQueue preservation) {
    NodeIdentity node = membership.node();
    DataFileGuard guard =
        new DataFileGuard(
            node.database(), membership.shard(), copy.keyspace(), environment.host()::fail);
    DamagedFilesSubsystem damaged =
        add(
            new DamagedFilesSubsystem(
                copy,
                environment.descriptor().directory(),
                environment.host(),
                replication.replicaRole(),
                appendOnly,
                preservation,
                control::followsCurrentMaster));
    recovery.setGuard(guard);
    recovery.setDamageHandler(damaged::onDamage);
    control.setTopologyGuard(
        topology ->
            guard.admit(topology)
                && topology
                    .shard(membership.shard())
                    .map(shard -> damaged.admit(shard, node.name(), node.incarnation()))
                    .orElse(true));
    return guard;
  }

  private PeerConnector peerConnector() {
    return TransactionSubsystem.connector(copy, environment.sockets(), replication);
  }

  /** Starts to load the copy's data files and returns the handler of its messages. */
  public ShardMessageHandler start() {
    return new ShardMessageHandler(
        copy,
        core,
        pipeline.blocking(),
        scriptScheduler,
        replication,
        environment.host(),
        recovery);
  }

  // ---- accessors for simulations, which replace the network and disk adapters

  public Replication replication() {
    return replication;
  }

  public FileSnapshots snapshots() {
    return snapshots;
  }

  public AppendOnlyFile appendOnly() {
    return appendOnly;
  }

  public LoadingState loading() {
    return recovery.loading();
  }

  /** Returns null outside a cluster. */
  public ControlSubsystem control() {
    return control;
  }

  /** Returns null outside a cluster. */
  public SlotsSubsystem slots() {
    return slots;
  }

  // ---- references from earlier subsystems to later ones

  private boolean isScriptPaused() {
    return scriptScheduler.isPaused();
  }

  private Optional<String> overdueScript() {
    return scriptScheduler.overdueScript();
  }

  private int replicaCount() {
    return control.control().replicaCount();
  }

  private SlotGuard slotGuard() {
    return slotGuard;
  }

  private BlockedClients blockedClients() {
    return pipeline.blocking().clients();
  }

  private final class SlotsCommandPath implements CommandPath {
    @Override
    public boolean isScriptPaused() {
      return scriptScheduler.isPaused();
    }

    @Override
    public void setLeaving(SlotSet leaving) {
      pipeline.invoker().leaving(leaving);
    }

    @Override
    public void onSlotsLeft(SlotGuard guard) {
      pipeline.blocking().onSlotsLeft(guard);
    }

    @Override
    public boolean drainTransactions(SlotSet leaving) {
      return transactions.drain(leaving);
    }
  }
}
