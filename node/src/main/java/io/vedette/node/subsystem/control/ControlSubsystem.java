package io.vedette.node.subsystem.control;

import io.vedette.auth.acl.UserReplication;
import io.vedette.control.lease.HeartbeatResponder;
import io.vedette.control.lease.ReplicaLeaseGrantor;
import io.vedette.control.message.CatchUp;
import io.vedette.control.message.ClusterStatus;
import io.vedette.control.message.CopyRole;
import io.vedette.control.message.CopyWeight;
import io.vedette.control.message.Fence;
import io.vedette.control.message.FenceAck;
import io.vedette.control.message.FilesDamaged;
import io.vedette.control.message.HealthCheck;
import io.vedette.control.message.HealthReport;
import io.vedette.control.message.Heartbeat;
import io.vedette.control.message.LeaseGrant;
import io.vedette.control.message.LeaseRequest;
import io.vedette.control.message.OverdueScript;
import io.vedette.control.message.Published;
import io.vedette.control.message.ToMember;
import io.vedette.control.message.ToSentinel;
import io.vedette.control.message.TopologyUpdate;
import io.vedette.control.message.VerifyReport;
import io.vedette.node.engine.RecoveredState;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.engine.admission.SlotGuard;
import io.vedette.node.engine.execution.ProxiedBlockedClients;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.node.engine.runtime.TickPacer;
import io.vedette.node.subsystem.acl.AccessSubsystem;
import io.vedette.node.subsystem.confirm.ConfirmSubsystem;
import io.vedette.node.subsystem.control.proxy.DatabaseGuard;
import io.vedette.node.subsystem.control.proxy.ProxyHandlers;
import io.vedette.node.subsystem.control.proxy.ProxyWaits;
import io.vedette.node.subsystem.control.proxy.SilentProxies;
import io.vedette.node.subsystem.control.role.ClusteredReplication;
import io.vedette.node.subsystem.control.role.CopyRoleController;
import io.vedette.node.subsystem.control.role.RestartRecords;
import io.vedette.node.subsystem.pubsub.ProxySubscribers;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.node.subsystem.replication.ReplicationDirectives;
import io.vedette.node.subsystem.replication.ReplicationSubsystem;
import io.vedette.node.subsystem.replication.common.ReplicationListener;
import io.vedette.protocol.topology.DatabaseCheck;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SiteRole;
import io.vedette.protocol.topology.Topology;
import io.vedette.store.keyspace.SubscribedProxies;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Handles the sentinels' messages to a shard copy (topologies, heartbeats with leases, and fences)
 * and registers the commands for proxies. A topology that arrives before the copy can serve is
 * deferred until it can.
 */
public final class ControlSubsystem implements Subsystem {
  /**
   * How long health reports include the copy's memory and load after an epoch change. It must be at
   * least one health check interval.
   */
  private static final int WEIGHT_REPORT_WINDOW_MS = 2_000;

  /** How long an unconfirmed Pub/Sub message can delay handovers and slot migrations. */
  private static final int MAX_MESSAGE_WAIT_MS = 10_000;

  private final ShardCopyContext copy;
  private final NodeIdentity node;
  private BooleanSupplier expectsMessages = () -> false;
  private final DelayedHandovers delayedHandovers = new DelayedHandovers();
  private final ReplicationSubsystem replicationSubsystem;
  private final ConfirmSubsystem confirm;
  private final ConditionReporter conditions;
  private final RestartRecords restarts;
  private final ProxySubscribers subscribers;
  private final SilentProxies silentProxies;
  private final BooleanSupplier scriptPaused;
  private final Supplier<SlotGuard> slotGuard;
  private final ShardClock clock;
  private final Replication replication;
  private final ControlOutbox outbox;
  private final HeartbeatResponder responder;
  private final BiConsumer<Endpoint, ToMember> peers;
  private final CopyRoleController control;
  private final ReplicaLeaseGrantor grantor;
  private final SlotFenceGate slotFences;
  private final DownReports down = new DownReports();
  private final DatabaseGuard database = new DatabaseGuard();

  private SlotMigrationControl slots = SlotMigrationControl.NONE;
  private Consumer<Published> listener = published -> {};
  private Consumer<OverdueScript> scriptListener = _ -> {};
  private Consumer<VerifyReport> reportListener = _ -> {};
  private Runnable fenceListener = () -> {};
  private Consumer<Topology> topologyListener = _ -> {};
  private Predicate<Topology> topologyGuard = _ -> true;

  /** The newest topology received before the copy could serve, or null. */
  private TopologyUpdate deferred;

  private boolean writesHeld;

  /** The time until which every health report includes the copy's memory and load statistics. */
  private long reportWeightUntilMs;

  /** The number of each sentinel's last check that asked for a weight before it was computed. */
  private final Map<Endpoint, Long> checksAwaitingWeight = new LinkedHashMap<>();

  /**
   * Creates the subsystem.
   *
   * @param scriptPaused whether a script is paused halfway; a supplier because the script engine
   *     depends on this subsystem through the copy's state
   * @param slotGuard a supplier because slot ownership depends on this subsystem
   */
  public ControlSubsystem(
      ShardCopyContext copy,
      CopyMembership membership,
      ReplicationSubsystem replicationSubsystem,
      ConfirmSubsystem confirm,
      ConditionReporter conditions,
      RestartRecords restarts,
      ProxySubscribers subscribers,
      AccessSubsystem access,
      UserReplication shared,
      BooleanSupplier scriptPaused,
      Supplier<SlotGuard> slotGuard) {
    this.copy = copy;
    this.node = membership.node();
    this.replicationSubsystem = replicationSubsystem;
    this.confirm = confirm;
    this.conditions = conditions;
    this.restarts = restarts;
    this.subscribers = subscribers;
    this.scriptPaused = scriptPaused;
    this.slotGuard = slotGuard;
    this.clock = copy.clock();
    this.silentProxies = new SilentProxies(copy.clients(), clock.monotonicMs());
    this.replication = replicationSubsystem.replication();
    this.outbox = membership.outbox();
    this.peers = membership.peers();
    this.grantor =
        new ReplicaLeaseGrantor(
            node.control(), node.name(), node.incarnation(), clock.monotonicMs());
    this.slotFences = new SlotFenceGate(replication, this::repeatFence);
    this.responder = membership.outbox().of(membership.shard());
    this.control =
        new CopyRoleController(
            node.control(),
            membership.shard(),
            node.name(),
            node.incarnation(),
            replication.runId(),
            membership.sentinels(),
            responder,
            new ClusteredReplication(replication, clock));
    copy.settings().subscribe(ReplicationDirectives.REPLICA_PRIORITY, control::priority);
    copy.settings().subscribe(ReplicationDirectives.REPLICA_ANNOUNCED, control::announced);
    copy.messages().register(CopyControlMessage.class, this::onMessage);
    copy.ticks().onSkip(this::onSkippedTick);
    conditions.setReplicaLease(() -> control.hasOnlyReplicaLease(clock.leaseMs()));
    replication.ackGate().requireLease(() -> control.mayAcknowledge(clock.leaseMs()));
    join(membership, access, shared);
  }

  public CopyRoleController control() {
    return control;
  }

  public DownReports downReports() {
    return down;
  }

  /** Connects the copy to the database-wide users and to member authentication. */
  private void join(CopyMembership membership, AccessSubsystem access, UserReplication shared) {
    copy.authenticator().admitMembers(membership.admission()::isMember);
    replication.settings().node = membership.node().name();
    replication.settings().memberPassword = membership.admission()::loginPassword;
    shared.applyRemoteChanges(membership.users().texts());
    membership
        .users()
        .subscribe(
            copy.settings().thread(),
            rules -> {
              if (shared.applyRemoteChanges(rules)) {
                access.closeForbidden();
              }
            });
  }

  // ---- subsystem lifecycle

  /**
   * Connects the command path, which depends on this subsystem through the copy's state. Called
   * once, before the copy starts.
   */
  public void connect(ProxiedBlockedClients waits) {
    ProxyHandlers.register(
        copy.commands(), control, replication, waits, subscribers, silentProxies, clock);
    ProxyWaits.register(copy, replication);
    copy.commands().register("vedette|database", database::check);
    confirm.enableProxyNotifications();
    replicationSubsystem.onSynced(() -> {
      control.onSynced();
      restarts.update();
    });
    replication.addListener(
        new ReplicationListener() {
          @Override
          public void onDataReleased() {
            control.onDataReleased();
          }

          @Override
          public void onDataReloaded() {
            control.onDataReloaded();
            restarts.update();
          }
        });
  }

  @Override
  public void onStart(Optional<RecoveredState> data) {
    restarts.onStart(control, data);
    takeDeferred();
  }

  @Override
  public void tick() {
    control.requestReplicaLease(clock.leaseMs(), peers);
    publish(control.report(0, clock.leaseMs()), Optional.empty());
    reportLateWeight();
    releaseWrites();
    // A proxy sends nothing on a socket that it drains after a handover.
    if (control.role() == CopyRole.MASTER && !control.isHandingOver() && !isDataInconsistent()) {
      silentProxies.tick(clock.monotonicMs());
    }
  }

  private void onSkippedTick() {
    long nowMs = clock.leaseMs();
    responder.republish(nowMs);
    control.requestReplicaLease(nowMs, peers);
  }

  /**
   * Answers again, because a reshard needs the weight and the next request can be ten seconds away.
   */
  private void reportLateWeight() {
    Optional<CopyWeight> weight =
        checksAwaitingWeight.isEmpty() ? Optional.empty() : slots.weight();
    if (weight.isPresent()) {
      checksAwaitingWeight.forEach((sentinel, seq) ->
          outbox.send(sentinel, publish(control.report(seq, clock.leaseMs()), weight)));
      checksAwaitingWeight.clear();
    }
  }

  /** A master's report changes when its lease expires. */
  @Override
  public long idleUntilMs() {
    if (writesHeld || isDataInconsistent()) {
      return TickPacer.BUSY;
    }
    return control.role() == CopyRole.MASTER
        ? clock.monotonicMs() + control.leaseRemainingMs(clock.leaseMs())
        : TickPacer.IDLE;
  }

  @Override
  public Runnable afterMessageHook() {
    return this::takeDeferred;
  }

  @Override
  public void retire() {
    control.retire();
    restarts.onRetired(conditions.condition().retention());
  }

  // ---- sentinel messages

  public void slots(SlotMigrationControl migrationControl) {
    slots = migrationControl;
  }

  /** Sets the listener for messages published on other copies. */
  public void onPublished(Consumer<Published> delivers) {
    listener = delivers;
  }

  void onOverdueScript(Consumer<OverdueScript> listener) {
    scriptListener = listener;
  }

  public void onVerifyReport(Consumer<VerifyReport> listener) {
    reportListener = listener;
  }

  /** Whether the sentinels are told about an overdue script, so that a handover may follow. */
  boolean reportsOverdueScript() {
    return conditions.condition().hasOverdueScript();
  }

  /** Sets the listener that gets each topology after the copy has taken its role in it. */
  public void onTopology(Consumer<Topology> listener) {
    topologyListener = listener;
  }

  /** Sets the check that sees each topology on arrival. The copy ignores one that fails it. */
  public void setTopologyGuard(Predicate<Topology> guard) {
    topologyGuard = guard;
  }

  /** Sets the action to run after each fence. */
  public void onFenceAck(Runnable action) {
    fenceListener = action;
  }

  /** Answers a sentinel. */
  public void send(Endpoint sentinel, ToSentinel message) {
    outbox.send(sentinel, message);
  }

  /** Completes a health report and stores it as the reply to the following heartbeats. */
  private HealthReport publish(HealthReport roleReport, Optional<CopyWeight> weight) {
    HealthReport.More more =
        new HealthReport.More(roleReport.announced(), slots.progress(), weight);
    HealthReport report = roleReport.with(more.with(conditions.condition()));
    if (isUnavailable()) {
      responder.suspend();
      return report;
    }
    return report.withRevision(responder.publish(report));
  }

  /**
   * A copy with damaged files and no master sends no reports. Elections and {@code vedette recover}
   * wait for every copy that runs, and this one cannot answer them.
   */
  private boolean isUnavailable() {
    return replication.replicaRole().released().hasDamagedFiles()
        && !replication.replicaRole().isReplicating(clock.monotonicMs());
  }

  public boolean followsCurrentMaster() {
    return control.followsCurrentMaster();
  }

  private void onMessage(CopyControlMessage message) {
    switch (message) {
      case CopyControlMessage.Received received -> on(received.message());
      case CopyControlMessage.DeferredTopologyApplied _ -> {
        // Nothing to do: this message only triggers the hooks that run after every message.
      }
    }
  }

  /** Handles a message from a sentinel or another node. */
  private void on(ToMember message) {
    if (message instanceof TopologyUpdate(_, Topology topology)) {
      database.onTopology(topology);
      replication.settings().database = DatabaseCheck.of(topology);
      if (!topologyGuard.test(topology)) {
        return;
      }
    }
    if (isDataInconsistent() && !isAboutLease(message)) {
      // Defer a topology and ignore a fence. The reply to a fence would misreport the data now, and
      // the sentinels retry it.
      if (message instanceof TopologyUpdate update) {
        deferred = update;
        replication.expectMaster(control.masterIn(update.topology()), clock.monotonicMs());
      } else if (message instanceof Fence fence
          && !fence.mayMoveSlots()
          && control.role() == CopyRole.MASTER
          && conditions.condition().hasOverdueScript()) {
        outbox.send(fence.from(), control.onFenceDuringScript(fence, replication.writtenOffset()));
      }
      return;
    }
    switch (message) {
      case HealthCheck check when isUnavailable() ->
          outbox.send(check.from(), new FilesDamaged(node.control(), check.shard(), node.name()));
      case HealthCheck check -> {
        down.on(check, clock.monotonicMs());
        HealthReport report = control.onHealthCheck(check, clock.leaseMs());
        replication.waits().recheckLease(clock.monotonicMs());
        boolean includesWeight =
            HealthCheck.requestsWeight(check.seq()) || clock.monotonicMs() < reportWeightUntilMs;
        Optional<CopyWeight> weight = includesWeight ? slots.weight() : Optional.empty();
        if (includesWeight && weight.isEmpty()) {
          checksAwaitingWeight.put(check.from(), check.seq());
        }
        outbox.send(check.from(), publish(report, weight));
        releaseWrites();
      }
      case LeaseRequest request -> onLeaseRequest(request);
      case LeaseGrant grant -> {
        control.onLeaseGrant(grant);
        replication.waits().recheckLease(clock.monotonicMs());
      }
      case Fence fence -> onFence(fence);
      case CatchUp asked -> slots.onCatchUp(asked);
      case VerifyReport report -> reportListener.accept(report);
      case OverdueScript script -> scriptListener.accept(script);
      case Published published -> listener.accept(published);
      case ClusterStatus _, Heartbeat _ -> {
        // The node handles these for all its copies.
      }
      case TopologyUpdate update -> {
        long epoch = control.epoch();
        long dataEpoch = replication.history().epoch();
        boolean wasRelay = replication.isRelay();
        boolean wasMaster = control.role() == CopyRole.MASTER;
        // For its clients, a master that starts or stops relaying changes its role.
        boolean changed =
            control.onTopology(update.topology(), clock.leaseMs())
                || wasRelay != replication.isRelay();
        if (wasMaster && control.role() == CopyRole.NONE) {
          confirm.onRoleLost();
        }
        grantor.follow(update.topology(), control.shardName());
        restarts.onTopology(update.topology());
        SiteRole site = control.site().role();
        replication.settings().acknowledgesAll = !site.ownsStreams();
        replication.settings().relayMayAdvance = site.isFollowing();
        boolean isMaster = control.role() == CopyRole.MASTER;
        control.shard().ifPresent(shard -> conditions.follow(shard, isMaster));
        OptionalLong masterEpoch =
            isMaster ? OptionalLong.of(control.epoch()) : OptionalLong.empty();
        subscribers.onTopology(update.topology(), control.shardName(), masterEpoch, dataEpoch);
        if (changed && isMaster && !replication.isRelay()) {
          confirm.onAppointed();
        }
        if (control.epoch() != epoch || !control.placement().equals(copy.keyspace().placement())) {
          reportWeightUntilMs = clock.monotonicMs() + WEIGHT_REPORT_WINDOW_MS;
        }
        if (changed) {
          copy.clients()
              .disconnectAllExcept(
                  session -> isMaster && PromotionConnections.isKept(session, clock.wallMs()),
                  slotGuard.get().redirectsClients());
        } else if (control.epoch() != epoch) {
          copy.clients().onReappointed();
        }
        slots.onTopology(update.topology());
        topologyListener.accept(update.topology());
        writesHeld = control.awaitsFirstLease(clock);
      }
    }
  }

  private static boolean isAboutLease(ToMember message) {
    return message instanceof HealthCheck
        || message instanceof LeaseRequest
        || message instanceof LeaseGrant;
  }

  /** Refuses while the sentinels could replace the master, because a grant would delay that. */
  private void onLeaseRequest(LeaseRequest request) {
    if (!control.hearsSentinels(clock.leaseMs())) {
      grantor
          .tryGrant(request, control.promisedEpoch(), clock.monotonicMs())
          .ifPresent(grant -> peers.accept(request.from(), grant));
    }
  }

  /** Makes planned switches wait for the messages that other shards are forwarding. */
  public void setExpectsMessages(BooleanSupplier expects) {
    expectsMessages = expects;
  }

  private void onFence(Fence fence) {
    if (replication.replicaRole().released().hasDamagedFiles()) {
      // An answer would report an empty copy, although a repair may recover writes that no other
      // copy has.
      return;
    }
    if (fence.handover()) {
      if (subscribers.tryDelayFence(control.shardName(), fence.epoch())
          || !slots.mayHandOver(fence.mayMoveSlots())) {
        // The sentinel repeats the fence.
        return;
      }
      announceSubscribers(fence);
      replication.disk().expedite();
    }
    FenceAck ack = control.onFence(fence);
    if (control.isHandingOver()) {
      subscribers.onFenced(ack.epoch());
    }
    // A copy that has released its data reloads its files first, and answers a later fence.
    if (!replication.replicaRole().released().isReloadPending()
        && grantor.mayAnswer(fence, clock.monotonicMs())
        && !awaitsReplicas(fence)
        && !awaitsMessages(fence)) {
      if (control.isHandingOver()) {
        replication.ackGate().onFenceAnswered();
      }
      outbox.send(fence.from(), ack);
    }
    fenceListener.run();
  }

  private void repeatFence(Fence fence) {
    if (control.isHandingOver()) {
      copy.ports().inbox().tell(new CopyControlMessage.Received(fence));
    }
  }

  private boolean awaitsReplicas(Fence fence) {
    return fence.mayMoveSlots()
        && control.isHandingOver()
        && !slotFences.tryPass(fence, conditions.condition(), clock.monotonicMs());
  }

  /** Tells the successor which proxies to wait for, in the last entry before the fence. */
  private void announceSubscribers(Fence fence) {
    List<String> loopIds = subscribers.loopIds();
    if (control.role() == CopyRole.MASTER
        && !replication.isRelay()
        && !control.isHandingOver()
        && fence.epoch() > control.epoch()
        && !loopIds.isEmpty()) {
      replication.log().appendControl(SubscribedProxies.encode(fence.epoch(), loopIds));
    }
  }

  /**
   * Whether a planned switch must wait until this master has sent its held Pub/Sub messages. A
   * demotion would discard them, and proxies would hold the messages of a slot's new owner for
   * them. A master with a failed disk does not wait, because its messages may never be confirmed.
   */
  private boolean awaitsMessages(Fence fence) {
    return fence.handover()
        && delayedHandovers.tryDelay(
            fence.epoch(),
            (subscribers.hasUnsentMessagesYoungerThan(MAX_MESSAGE_WAIT_MS)
                    || expectsMessages.getAsBoolean())
                && conditions.condition().disk().isWorking());
  }

  private boolean isDataInconsistent() {
    return copy.state().isLoading() || scriptPaused.getAsBoolean();
  }

  /** Returns the shard in the topology that the copy has not been able to apply yet. */
  Optional<Shard> deferredShard() {
    return Optional.ofNullable(deferred).flatMap(it -> it.topology().shard(control.shardName()));
  }

  void takeDeferred() {
    if (deferred != null && !isDataInconsistent()) {
      TopologyUpdate update = deferred;
      deferred = null;
      replication.expectMaster(Optional.empty(), clock.monotonicMs());
      on(update);
      copy.ports().inbox().tell(CopyControlMessage.DeferredTopologyApplied.INSTANCE);
    }
  }

  /** Resumes the writes that waited for a new master's first lease. */
  private void releaseWrites() {
    if (writesHeld && !control.awaitsFirstLease(clock)) {
      writesHeld = false;
      copy.ports().resumeAll().run();
    }
  }
}
