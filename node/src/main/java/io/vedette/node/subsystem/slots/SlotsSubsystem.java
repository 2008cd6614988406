package io.vedette.node.subsystem.slots;

import io.vedette.control.message.CatchUp;
import io.vedette.control.message.CaughtUp;
import io.vedette.control.message.CopyWeight;
import io.vedette.control.message.SlotMoveProgress;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.engine.SubsystemDescriptor;
import io.vedette.node.engine.admission.SlotGuard;
import io.vedette.node.engine.runtime.BackgroundScheduler;
import io.vedette.node.engine.runtime.TickPacer;
import io.vedette.node.stats.InfoSection;
import io.vedette.node.stats.StatsSink;
import io.vedette.node.subsystem.control.ControlSubsystem;
import io.vedette.node.subsystem.control.CopyMembership;
import io.vedette.node.subsystem.control.NodeIdentity;
import io.vedette.node.subsystem.control.SlotMigrationControl;
import io.vedette.node.subsystem.control.endpoint.ClusterDirectives;
import io.vedette.node.subsystem.diagnostics.CommandRecorder;
import io.vedette.node.subsystem.memory.MaxMemoryEnforcer;
import io.vedette.node.subsystem.pubsub.PubSub;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.node.subsystem.replication.master.SourcePersistence;
import io.vedette.node.subsystem.replication.replica.MasterConnector;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotMove;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.store.command.ClientKind;
import io.vedette.transport.Dialer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Runs a shard copy's side of slot migrations, as source or target, and reports progress and slot
 * weights to the sentinels.
 */
public final class SlotsSubsystem implements Subsystem, SlotMigrationControl {
  /** The Prometheus metric definitions. */
  private static final String METRICS =
      """
      moving_keys vedette_moving_keys 1 Keys on this copy in slots that are being migrated
      moving_keys_copied vedette_moving_keys_copied 1 \
      Keys copied from another shard by slot migration
      moving_keys_deleted vedette_moving_keys_deleted 1 \
      Keys deleted because their slots belong to another shard
      """;

  public static final SubsystemDescriptor DESCRIPTOR = new SubsystemDescriptor(List.of(), METRICS);

  /** The maximum replica lag at which an import is reported as ready. */
  private static final long MAX_BEHIND_BYTES = 4L << 20;

  private final ShardCopyContext copy;
  private final ControlSubsystem control;
  private final Dialer dialer;
  private final Optional<MasterConnector> connector;
  private final CommandPath commandPath;
  private final CopyMembership membership;
  private final SlotMigrationState migrationState;
  private final Replication replication;

  private final SlotOwnership own;
  private final HiddenKeys hidden;
  private final MisplacedKeyCheck keyCheck;
  private final MaxMemoryEnforcer memory;
  private final SlotWeightSampler weightSampler;
  private final ImportDurability durability;

  /** The running import, or null. */
  private SlotImport arriving;

  /** The leader's pending catch-up request for a slot handover, or null. */
  private CatchUp asked;

  /** The number of database flushes and swaps at the last check. */
  private long exchanges;

  /**
   * Creates the subsystem.
   *
   * @param connector replaces the link to the source shard of a slot migration, if present
   */
  public SlotsSubsystem(
      ShardCopyContext copy,
      CopyMembership membership,
      Replication replication,
      ControlSubsystem control,
      PubSub pubSub,
      CommandRecorder recorder,
      MaxMemoryEnforcer memory,
      Dialer dialer,
      Optional<MasterConnector> connector,
      CommandPath commandPath) {
    this.copy = copy;
    this.control = control;
    this.dialer = dialer;
    this.connector = connector;
    this.commandPath = commandPath;
    this.membership = membership;
    this.migrationState = new SlotMigrationState(membership.shard());
    this.replication = replication;
    this.own =
        new SlotOwnership(
            copy, membership.node().database(), migrationState, pubSub, commandPath::onSlotsLeft);
    this.hidden = new HiddenKeys(copy, migrationState, replication, commandPath::isScriptPaused);
    this.keyCheck =
        new MisplacedKeyCheck(
            copy.keyspace(),
            migrationState,
            own,
            hidden,
            replication::isReplica,
            commandPath::isScriptPaused);
    this.memory = memory;
    this.weightSampler = new SlotWeightSampler(copy, recorder, memory);
    this.durability = new ImportDurability(copy, migrationState, replication);
    replication.requests().setExportedSlots(migrationState::exportedSlots);
    control.slots(this);
    copy.keyspace().setReplacementListener(this::beforeReplacing);
    copy.messages().register(ImportLinkEvent.class, this::on);
  }

  private void on(ImportLinkEvent message) {
    if (arriving != null) {
      arriving.onLink(message.event(), copy.clock().monotonicMs());
      answer();
    }
  }

  private void importSlice() {
    if (arriving != null) {
      arriving.slice();
      answer();
    }
  }

  public SlotMigrationState migrationState() {
    return migrationState;
  }

  public SlotGuard guard() {
    return own;
  }

  // ---- subsystem lifecycle

  /**
   * Starts to follow {@code cluster-clients}. Called once, after the copy's state is bound: the
   * state depends on this subsystem, and redirections depend on the state.
   */
  public void connect() {
    ClusterRedirection redirection =
        new ClusterRedirection(copy, control.control(), migrationState, membership.directory());
    copy.settings()
        .subscribe(
            ClusterDirectives.CLUSTER_CLIENTS,
            isOn -> {
              own.redirect(isOn ? redirection : null);
              if (isOn) {
                closeOtherDatabases();
              }
            });
  }

  /** Redis Cluster clients use only database 0, so clients of other databases are disconnected. */
  private void closeOtherDatabases() {
    copy.clients().sessions().stream()
        .filter(session -> session.kind() == ClientKind.NORMAL && session.proxy() == null)
        .filter(session -> session.db() != 0)
        .forEach(session -> session.socket().close());
  }

  @Override
  public void onMasterChanged(Optional<Endpoint> master) {
    if (master.isPresent()) {
      endImport();
    }
  }

  @Override
  public void reportStats(InfoSection section, StatsSink out) {
    if (section == InfoSection.CLUSTER) {
      hidden.report(out);
      if (arriving != null) {
        out.count("moving_keys_copied", arriving.importedKeyCount());
      }
    }
  }

  @Override
  public void tick() {
    hidden.tick();
    keyCheck.tick();
    weightSampler.tick();
    detectDataReplacement();
    if (arriving != null) {
      arriving.tick(copy.clock().monotonicMs());
      answer();
    }
    durability.tick(
        arriving != null && arriving.hasAllKeys(),
        arriving == null ? SourcePersistence.UNKNOWN : arriving.sourcePersistence());
    if (!migrationState.leaving().isEmpty()) {
      replication.persistence().announceIfChanged();
    }
  }

  @Override
  public long idleUntilMs() {
    return arriving == null && hidden.isIdle() && durability.isIdle() && weightSampler.isIdle()
        ? TickPacer.IDLE
        : TickPacer.BUSY;
  }

  @Override
  public Runnable afterMessageHook() {
    return durability::replyIfConfirmed;
  }

  private void beforeReplacing(int[] databases) {
    detectDataReplacement();
    if (arriving != null && arriving.tryProtect(databases)) {
      exchanges++;
    }
  }

  private void detectDataReplacement() {
    long current = copy.keyspace().listeners().exchanges();
    if (current != exchanges) {
      exchanges = current;
      if (arriving != null) {
        arriving.onFlushed();
      }
    }
  }

  // ---- sentinel messages

  @Override
  public void onTopology(Topology topology) {
    migrationState.onTopology(topology);
    copy.keyspace().setPlacement(topology.placement());
    if (migrationState.shard().isEmpty()) {
      endImport();
      rest();
    }
    own.onTopology();
    hidden.onTopology();
    durability.onTopology();
    weightSampler.setPlacement(topology.placement());
    weightSampler.setSlots(migrationState.shard().map(Shard::slots).orElse(SlotSet.NONE));
    commandPath.setLeaving(migrationState.leaving());
    boolean isLocal =
        migrationState.shard().flatMap(shard -> shard.copy(membership.node().name())).isPresent();
    Optional<SlotMove> wanted =
        isLocal && !replication.isReplica() ? migrationState.arriving() : Optional.empty();
    if (arriving != null
        && wanted.filter(move -> move.since().equals(arriving.move().since())).isEmpty()) {
      endImport();
    }
    if (wanted.isPresent()) {
      Shard from = topology.shard(wanted.get().from()).orElseThrow();
      Endpoint master = from.masterCopy().endpoint();
      if (arriving == null) {
        detectDataReplacement();
        arriving = begin(wanted.get(), master);
      }
      arriving.follow(master, from.epoch(), copy.clock().monotonicMs());
    }
  }

  /** Clears the copy of a removed shard, so that a later shard of that name starts empty. */
  private void rest() {
    boolean ownsStreams = migrationState.topology().site().role().ownsStreams();
    if (replication.awaitsRole()) {
      // The loaded history may be another master's, so this copy must not append to it.
      replication.discardData(!ownsStreams);
    } else if (!replication.isReplica()) {
      ImportedKeys keys = new ImportedKeys(copy, replication);
      keys.execute(List.of(ascii("FLUSHALL")));
      keys.execute(List.of(ascii("FUNCTION"), ascii("FLUSH")));
    } else if (!ownsStreams) {
      // A relay cannot send the deletion to its replicas. A former primary may have unique writes.
      replication.discardData(true);
    }
    replication.cutLink();
    copy.clients().disconnectAll(own.redirectsClients());
  }

  private static byte[] ascii(String word) {
    return word.getBytes(StandardCharsets.US_ASCII);
  }

  private SlotImport begin(SlotMove move, Endpoint master) {
    return new SlotImport(
        move,
        master,
        new ImportLinkAdapter(
            copy,
            replication,
            memory,
            dialer,
            connector,
            migrationState,
            copy.background().newJob(BackgroundScheduler.Kind.SLOT_IMPORT, this::importSlice)),
        new UnownedKeyCleaner(copy, replication, commandPath::isScriptPaused),
        new ImportedKeys(copy, replication),
        copy.commands(),
        copy.clock()::monotonicNs);
  }

  private void endImport() {
    if (arriving != null) {
      arriving.stop();
      durability.resetImport();
      arriving = null;
      asked = null;
    }
  }

  @Override
  public void onCatchUp(CatchUp wanted) {
    asked = wanted;
    answer();
  }

  /** Answers the leader's catch-up request if the import has reached its offset. */
  private void answer() {
    detectDataReplacement();
    // Wait while the whole shard is locked. The lock may belong to a FLUSHALL that the old owner
    // has already applied, and which would delete the later writes here too.
    if (asked == null
        || copy.keyspace().locks().hasWholeShardLock()
        || arriving == null
        || !arriving.move().since().equals(asked.move())
        || !arriving.promise(asked.replicationId(), asked.offset(), asked.epoch())) {
      return;
    }
    CatchUp request = asked;
    asked = null;
    NodeIdentity node = membership.node();
    CaughtUp reply =
        new CaughtUp(
            node.control(),
            membership.shard(),
            node.name(),
            node.incarnation(),
            request.move(),
            request.replicationId(),
            arriving.reachedOffset());
    durability.onSource(arriving.sourcePersistence());
    durability.confirm(request.epoch(), () -> control.send(request.from(), reply));
  }

  /**
   * Whether a majority lags little enough for a slot handover, which blocks writes until a majority
   * has the keys.
   */
  private boolean checkReplicaLagLow() {
    long held = replication.quorum().heldOffset(ConfirmPolicy.MAJORITY);
    boolean isLow = held >= replication.offset() - MAX_BEHIND_BYTES;
    if (!isLow) {
      replication.quorum().markNeeded();
    }
    return isLow;
  }

  @Override
  public boolean mayHandOver(boolean withSlots) {
    return (!withSlots || copy.keyspace().migration().isCounted())
        && commandPath.drainTransactions(withSlots ? migrationState.leaving() : SlotSet.NONE);
  }

  @Override
  public Optional<CopyWeight> weight() {
    return weightSampler.weight(!replication.isReplica() || replication.isRelay());
  }

  @Override
  public List<SlotMoveProgress> progress() {
    List<SlotMoveProgress> all = new ArrayList<>(hidden.progress());
    if (arriving != null) {
      boolean isSafe = checkReplicaLagLow() && durability.isReadyForHandover();
      all.add(arriving.progress(isSafe, durability.problemReason()));
    }
    keyCheck.progress().ifPresent(all::add);
    durability.progressAfterHandover().ifPresent(all::add);
    return all;
  }
}
