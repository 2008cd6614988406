package io.vedette.node.copy;

import io.vedette.node.engine.ClientPause;
import io.vedette.node.engine.Copy;
import io.vedette.node.engine.CopyPlace;
import io.vedette.node.engine.InternalCommands;
import io.vedette.node.engine.Part;
import io.vedette.node.engine.ScriptTurn;
import io.vedette.node.engine.Serving;
import io.vedette.node.engine.ShardCore;
import io.vedette.node.engine.ShardDuties;
import io.vedette.node.engine.SlotGuard;
import io.vedette.node.engine.blocking.BlockedClients;
import io.vedette.node.figures.ProcessFacts;
import io.vedette.node.part.access.AccessPart;
import io.vedette.node.part.aof.AofPart;
import io.vedette.node.part.aof.AppendOnly;
import io.vedette.node.part.client.ClientPart;
import io.vedette.node.part.cluster.ClusterPart;
import io.vedette.node.part.confirm.ConfirmPart;
import io.vedette.node.part.control.ControlPart;
import io.vedette.node.part.control.Membership;
import io.vedette.node.part.debug.DebugPart;
import io.vedette.node.part.drill.DrillPart;
import io.vedette.node.part.keyspace.KeyspacePart;
import io.vedette.node.part.loss.LossPart;
import io.vedette.node.part.memory.MemoryLimit;
import io.vedette.node.part.memory.MemoryPart;
import io.vedette.node.part.memory.MemoryShare;
import io.vedette.node.part.observe.Observation;
import io.vedette.node.part.observe.ObservePart;
import io.vedette.node.part.pubsub.PubSub;
import io.vedette.node.part.pubsub.PubSubPart;
import io.vedette.node.part.recovery.Loading;
import io.vedette.node.part.recovery.RecoveryPart;
import io.vedette.node.part.replication.Replication;
import io.vedette.node.part.replication.ReplicationPart;
import io.vedette.node.part.script.ScriptPart;
import io.vedette.node.part.server.ServerPart;
import io.vedette.node.part.shutdown.ShutdownPart;
import io.vedette.node.part.slots.CommandPath;
import io.vedette.node.part.slots.SlotsPart;
import io.vedette.node.part.snapshot.FileSnapshots;
import io.vedette.node.part.snapshot.Saves;
import io.vedette.node.part.snapshot.SnapshotPart;
import io.vedette.node.part.standalone.StandalonePart;
import io.vedette.node.part.tracking.TrackingPart;
import io.vedette.node.part.transaction.KeyIsolation;
import io.vedette.node.part.transaction.PeerConnector;
import io.vedette.node.part.transaction.TransactionPart;
import io.vedette.protocol.login.AccessGuard;
import io.vedette.protocol.message.CopyRole;
import io.vedette.protocol.topology.SlotSet;
import java.util.ArrayList;
import java.util.List;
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
  private final Copy copy;
  private final CopyEnvironment environment;

  /** The subsystems, in the order in which their hooks run. */
  private final List<Part> parts = new ArrayList<>();

  private final Replication replication;
  private final FileSnapshots snapshots;
  private final AppendOnly appendOnly;
  private final RecoveryPart recovery;
  private final SlotGuard slotGuard;
  private final Serving serving;
  private final ScriptTurn turn;
  private final ShardCore core;

  // Null outside a cluster.
  private ControlPart control;
  private SlotsPart slots;
  private TransactionPart transactions;

  /** Creates and connects all subsystems. The copy does nothing until {@link #start}. */
  public CopyAssembly(Copy copy, CopyEnvironment environment, CopyAdapters adapters) {
    this.copy = copy;
    this.environment = environment;
    CopyPlace place = environment.place();
    Membership membership = environment.membership().orElse(null);
    BooleanSupplier scriptPaused = this::isScriptPaused;

    // Keys and clients.
    add(new KeyspacePart(copy));
    AccessPart access =
        add(new AccessPart(copy, environment.port(), environment.accounts(), this::slotGuard));
    ClientPause pause = add(new ClientPart(copy, environment.port(), this::blockedClients)).pause();
    Observation observation = add(new ObservePart(copy)).observation();
    ConfirmPart confirm = add(new ConfirmPart(copy));

    // Replication and persistence.
    ReplicationPart replicationPart =
        add(
            new ReplicationPart(
                copy, place, observation, environment.sockets(), adapters.replication()));
    replication = replicationPart.replication();
    SnapshotPart snapshotPart =
        add(
            new SnapshotPart(
                copy, place, replication, replicationPart.snapshots(), adapters.snapshotFiles()));
    snapshots = snapshotPart.snapshots();
    Saves saves = snapshotPart.saves();
    AofPart aof = add(new AofPart(copy, place, replication, snapshots, adapters.aofFiles()));
    appendOnly = aof.appendOnly();
    add(new LossPart(copy, place, replication, aof));
    recovery = add(new RecoveryPart(copy, place, environment.host(), adapters.loader()));
    Loading loading = recovery.loading();
    DebugPart debug = add(new DebugPart(copy, place, replication, loading, saves, appendOnly));

    // Memory, messages and shutdown.
    ProcessFacts process = environment.process();
    MemoryShare share = environment.memory();
    MemoryLimit memory =
        add(new MemoryPart(copy, share, process, replication, appendOnly, scriptPaused)).limit();
    PubSub pubSub = add(new PubSubPart(copy)).pubSub();
    add(new TrackingPart(copy, place));
    ShutdownPart shutdown =
        add(
            new ShutdownPart(
                copy, replication, appendOnly, snapshots, saves, loading, scriptPaused));

    // The copy's role and slots.
    if (membership == null) {
      add(new StandalonePart(copy, replication, saves));
      slotGuard = SlotGuard.NONE;
    } else {
      control =
          add(
              new ControlPart(
                  copy,
                  membership,
                  replicationPart,
                  confirm,
                  access,
                  environment.accounts(),
                  scriptPaused,
                  this::slotGuard));
      slots =
          add(
              new SlotsPart(
                  copy,
                  membership,
                  replication,
                  control,
                  pubSub,
                  observation,
                  memory,
                  environment.sockets(),
                  adapters.imports(),
                  new SlotsCommandPath()));
      slotGuard = slots.guard();
      add(new DrillPart(copy, appendOnly));
      add(DatabaseConfigCommand.of(copy.commands(), copy.settings().config()));
    }

    // The command path.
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
                memory));
    copy.bindState(state);
    KeyIsolation isolation = new KeyIsolation(copy, replication, pubSub);
    AccessGuard acl = access.guard();
    serving =
        add(
            new Serving(
                copy, replication, acl, slotGuard, observation, confirm, isolation.hooks()));
    ScriptPart script =
        add(new ScriptPart(copy, replication, acl, serving.calls(), isolation, copy.clock()));
    add(
        new ServerPart(
            copy,
            process,
            replication,
            slotGuard,
            environment.configFile(),
            environment.shutdowns()));
    turn = new ScriptTurn(script.scripts(), serving.calls(), copy.clock(), copy.ports());
    core = new ShardCore(copy, serving, replication, observation, pause, memory, turn);

    // Dependencies on subsystems that were created later.
    confirm.connect(replication, appendOnly, aof::confirms);
    replicationPart.connect(turn, saves, aof);

    // The cluster subsystems that need the command path.
    if (membership != null) {
      control.connect(serving.blocking().proxied());
      slots.connect();
      ClusterPart cluster =
          new ClusterPart(copy, membership, replication, control, slots.moving(), pubSub);
      transactions =
          new TransactionPart(
              copy,
              membership.shard(),
              replication,
              appendOnly,
              confirm,
              memory,
              isolation,
              new InternalCommands(copy, core, serving, replication, pause, turn),
              adapters.peers().orElseGet(this::peerConnector),
              () -> control.control().role() == CopyRole.MASTER);
      control.onTopology(transactions::onTopology);
      // Their hooks run before those of the command path.
      parts.addAll(parts.indexOf(slots) + 1, List.of(cluster, transactions));
    }
    copy.install(parts);
  }

  private <P extends Part> P add(P part) {
    parts.add(part);
    return part;
  }

  private PeerConnector peerConnector() {
    return TransactionPart.connector(copy, environment.sockets(), replication);
  }

  /** Starts to load the copy's data files and returns the handler of its messages. */
  public ShardDuties start() {
    return new ShardDuties(copy, core, turn, replication, environment.host(), recovery);
  }

  // ---- the receivers of the events that replaced adapters produce

  public Replication replication() {
    return replication;
  }

  public FileSnapshots snapshots() {
    return snapshots;
  }

  public AppendOnly appendOnly() {
    return appendOnly;
  }

  public Loading loading() {
    return recovery.loading();
  }

  /** Returns null outside a cluster. */
  public ControlPart control() {
    return control;
  }

  /** Returns null outside a cluster. */
  public SlotsPart slots() {
    return slots;
  }

  // ---- references from earlier subsystems to later ones

  private boolean isScriptPaused() {
    return turn.isPaused();
  }

  private SlotGuard slotGuard() {
    return slotGuard;
  }

  private BlockedClients blockedClients() {
    return serving.blocking().clients();
  }

  private final class SlotsCommandPath implements CommandPath {
    @Override
    public boolean isScriptPaused() {
      return turn.isPaused();
    }

    @Override
    public void setLeaving(SlotSet leaving) {
      serving.calls().leaving(leaving);
    }

    @Override
    public void onSlotsLeft(SlotGuard guard) {
      serving.blocking().slotsLeft(guard);
    }

    @Override
    public boolean drainTransactions(SlotSet leaving) {
      return transactions.drain(leaving);
    }
  }
}
