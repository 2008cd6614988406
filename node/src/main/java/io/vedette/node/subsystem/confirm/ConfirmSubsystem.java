package io.vedette.node.subsystem.confirm;

import io.vedette.auth.login.ClientReplies;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.engine.SubsystemDescriptor;
import io.vedette.node.engine.reply.Durability;
import io.vedette.node.engine.reply.HeldReplies;
import io.vedette.node.engine.reply.WriteConfirmation;
import io.vedette.node.engine.runtime.TickPacer;
import io.vedette.node.engine.wait.Quorum;
import io.vedette.node.engine.wait.ReplicatedStream;
import io.vedette.node.engine.wait.WaitResult;
import io.vedette.node.engine.wait.WaiterId;
import io.vedette.node.stats.InfoSection;
import io.vedette.node.stats.StatsSink;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.Refusals;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.store.command.Session;
import io.vedette.store.keyspace.listener.AccessListener;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements write confirmation: a master replies to a write only after the shard copies or disks
 * required by {@code confirm-writes} have it. A connection or user can override the policy.
 */
public final class ConfirmSubsystem implements Subsystem, WriteConfirmation {
  /** The Prometheus metric definitions. */
  private static final String METRICS =
      """
      unconfirmed_replies vedette_unconfirmed_replies 1 Replies waiting for write confirmation
      unconfirmed_timeouts vedette_unconfirmed_timeouts_total 1 Write confirmations that timed out
      confirm_fallback_active vedette_confirm_fallback_active 1 \
      Whether confirm-fallback is in effect
      confirm_fallbacks vedette_confirm_fallbacks_total 1 Times that confirm-fallback took effect
      """;

  public static final SubsystemDescriptor DESCRIPTOR =
      new SubsystemDescriptor(ConfirmDirectives.all(), METRICS);

  /** The maximum time counted per tick. Ticks are 100 ms apart unless the process stalls. */
  private static final long MAX_PER_TICK_MS = 200;

  /**
   * The extra time that {@code in-sync} waits for replicas. Within it, a busy replica answers, or
   * the sentinels exclude it.
   */
  private static final long EXCLUSION_MS = 11_000;

  /**
   * The extra time for replicas to connect, used when {@code min-in-sync-copies} forbids excluding
   * them.
   */
  private static final long RECONNECT_MS = 3_000;

  private static final Logger LOG = LoggerFactory.getLogger("Server");

  private final ShardCopyContext copy;
  private final HeldReplies held;
  private final ActiveFallbacks fallbacks = new ActiveFallbacks();
  private final ConfirmPolicyResolver policyResolver = new ConfirmPolicyResolver(fallbacks);
  private ReplicatedStream replication;
  private Durability disk;
  private Consumer<Boolean> diskConfirms;

  /** The confirmed offset of each policy, indexed by its ordinal. */
  private ConfirmedOffset[] thresholds;

  private boolean guardsReads;
  private long timeoutMs;
  private int minInSyncCopies;

  /** Whether any reply may have to wait. */
  private boolean isWanted;

  /** The keys with unconfirmed changes; null if reads never wait. */
  private UnconfirmedKeys changes;

  /** The end of the writes from before this master's promotion, until they are confirmed. */
  private long inheritedOffset = Durability.NOTHING;

  private long tickedAtMs;
  private long timeouts;
  private boolean isClusterReplica;

  /** Whether the current message has made this copy a replica. */
  private boolean isDemoting;

  public ConfirmSubsystem(ShardCopyContext copy) {
    this.copy = copy;
    this.held = copy.held();
    held.setConfirmation(this);
    copy.commands()
        .register(
            "client|confirm",
            x ->
                ClientReplies.confirm(
                    x.request(),
                    x.session(),
                    policy -> {
                      choose(x.session(), policy);
                      ProxyPolicyNotifier.writeExactlyOnceIfChanged(copy, x.session(), x.reply());
                    }));
    copy.clients().onLeave(session -> choose(session, null));
  }

  // ---- subsystem lifecycle

  /**
   * Connects the subsystems that are created after this one. Called once, before the copy starts.
   *
   * @param diskConfirms is told whether replies wait for an fsync by default
   */
  public void connect(
      ReplicatedStream replication, Durability disk, Consumer<Boolean> diskConfirms) {
    this.replication = replication;
    this.disk = disk;
    this.diskConfirms = diskConfirms;
    replication.waits().register(WaiterId.Owner.CONFIRMATION, this::onWaitEnded);
    replication.waits().onAcknowledgment(this::releaseConfirmed);
    thresholds =
        Arrays.stream(ConfirmPolicy.values())
            .map(policy -> new ConfirmedOffset(policy, copy.clock(), replication))
            .toArray(ConfirmedOffset[]::new);
    tickedAtMs = copy.ticks().activeMs();
    copy.settings()
        .subscribe(
            List.of(
                ConfirmDirectives.WRITES,
                ConfirmDirectives.USERS,
                ConfirmDirectives.READS,
                ConfirmDirectives.TIMEOUT,
                ConfirmDirectives.FALLBACK,
                ConfirmDirectives.MIN_IN_SYNC,
                ConfirmDirectives.EXACTLY_ONCE),
            this::configure);
  }

  private void configure() {
    guardsReads = copy.settings().get(ConfirmDirectives.READS);
    timeoutMs = copy.settings().get(ConfirmDirectives.TIMEOUT);
    minInSyncCopies = copy.settings().get(ConfirmDirectives.MIN_IN_SYNC).intValue();
    ConfirmPolicy before = policyResolver.writePolicy(null);
    ConfirmPolicy wanted = copy.settings().get(ConfirmDirectives.WRITES);
    fallbacks.setFallbackPolicy(copy.settings().get(ConfirmDirectives.FALLBACK));
    policyResolver.applySettings(wanted, copy.settings().get(ConfirmDirectives.USERS));
    diskConfirms.accept(wanted.wantsDisk());
    ProxyPolicyNotifier.notifyProxies(copy);
    decideWhetherWanted();
    ConfirmPolicy current = policyResolver.writePolicy(null);
    if (current != before) {
      held.move(before, current, client -> policyResolver.writePolicy(client) != before);
    }
  }

  /** Sets a connection's own policy; null clears it. */
  private void choose(Session client, ConfirmPolicy policy) {
    if (client.confirmedBy() != policy) {
      policyResolver.choose(client, policy);
      decideWhetherWanted();
    }
  }

  /**
   * Whether to track unconfirmed changes by key. A replica in a cluster does not, because {@link
   * #onAppointed} treats all its keys as unconfirmed when it is promoted.
   */
  private boolean tracksChanges() {
    return guardsReads && isWanted && !isClusterReplica;
  }

  private void decideWhetherWanted() {
    isWanted = policyResolver.isAnyConfirmed();
    if (isWanted) {
      replication.quorum().markAwaited();
    }
    if (tracksChanges() != (changes != null)) {
      // If the default policy is "no", earlier writes were acknowledged without confirmation, so
      // reads need not wait for them either.
      boolean ofAll = policyResolver.defaultPolicy() != ConfirmPolicy.NO;
      watch(ofAll ? Durability.NOTHING : replication.writtenOffset());
    }
  }

  /**
   * Restarts the tracking of changed keys, if reads must wait for confirmation.
   *
   * @param since the offset at which all keys count as changed
   */
  private void watch(long since) {
    if (changes != null) {
      copy.keyspace().listeners().removeChangeListener(changes);
    }
    changes = tracksChanges() ? new UnconfirmedKeys(since) : null;
    copy.keyspace().listeners().setAccessListener(changes == null ? AccessListener.NONE : changes);
    if (changes != null) {
      copy.keyspace().listeners().addChangeListener(changes);
    }
  }

  /** Resets the confirmed offsets. */
  private void begin() {
    inheritedOffset = Durability.NOTHING;
    for (ConfirmedOffset each : thresholds) {
      if (each.policy != ConfirmPolicy.NO) {
        each.reset();
        held.onConfirmed(each.policy, Durability.NOTHING);
      }
    }
    fallbacks.deactivateAll();
    tickedAtMs = copy.ticks().activeMs();
    awaitHeldReplies();
  }

  public void enableProxyNotifications() {
    ProxyPolicyNotifier.register(copy);
  }

  /** Reevaluates the waiting replies, because the voters of the {@link Quorum} have changed. */
  public void onVotersChanged() {
    for (ConfirmedOffset each : thresholds) {
      each.cancelWait();
    }
    releaseConfirmed();
    awaitHeldReplies();
  }

  /**
   * Returns the smallest allowed number of voters, or 0 if no replica may be excluded. Under {@code
   * majority}, an exclusion must not reduce the number of copies that form a majority, because that
   * would weaken cross-shard commits. Under {@code majority-disk}, an exclusion does not help
   * elections.
   */
  public int minInSyncCopies() {
    return switch (policyResolver.defaultPolicy()) {
      case MAJORITY -> 2 * replication.quorum().minReplicas(ConfirmPolicy.MAJORITY);
      case MAJORITY_DISK -> 0;
      case NO, REPLICA, DISK, IN_SYNC ->
          policyResolver.isWanted(ConfirmPolicy.IN_SYNC) ? minInSyncCopies : 0;
    };
  }

  /** Returns the database's policy, or the fallback that may replace it. */
  public ConfirmPolicy weakestDefaultPolicy() {
    return fallbacks.weakest(policyResolver.defaultPolicy());
  }

  public boolean hasWaitingReplies() {
    return held.unconfirmed() > 0;
  }

  /** Whether the effective policy of any client passes the test. */
  public boolean usesPolicy(Predicate<ConfirmPolicy> test) {
    return policyResolver.anyEffectivePolicy(test);
  }

  /** Returns whether a client without a policy of its own waits for a replica. */
  public boolean waitsForReplicas() {
    return replication.quorum().minReplicas(policyResolver.writePolicy(null)) > 0;
  }

  @Override
  public void onMasterChanged(Optional<Endpoint> master) {
    master.ifPresent(_ -> held.refuseAll(ConfirmErrors.DEMOTED));
    isDemoting = master.isPresent();
    if (master.isPresent() && replication.epoch() > 0) {
      isClusterReplica = true;
      watch(Durability.NOTHING);
    }
    begin();
  }

  /** Called when a master loses its role without becoming a replica. Its offsets are void. */
  public void onRoleLost() {
    held.refuseAll(ConfirmErrors.DEMOTED);
    isDemoting = true;
  }

  /** Called on promotion. Data that only this copy has is not confirmed yet. */
  public void onAppointed() {
    isClusterReplica = false;
    begin();
    inheritedOffset = replication.writtenOffset();
    watch(inheritedOffset);
  }

  /**
   * Confirms the inherited writes as soon as the replicas have connected. Otherwise the first read
   * would need the replicas, and would have them excluded if they have stopped since.
   */
  private void confirmInherited() {
    boolean isConfirmed = true;
    for (ConfirmedOffset each : thresholds) {
      if (each.policy.countsCopies() && policyResolver.isWanted(each.policy)) {
        advance(each);
        isConfirmed &= each.confirmedOffset() >= inheritedOffset;
      }
    }
    if (isConfirmed) {
      inheritedOffset = Durability.NOTHING;
    }
  }

  @Override
  public void tick() {
    // Cap the elapsed time: after a pause of this process, unread acknowledgments may be queued.
    long activeMs = copy.ticks().activeMs();
    long passedMs = Math.min(activeMs - tickedAtMs, MAX_PER_TICK_MS);
    tickedAtMs = activeMs;
    if (!isWanted && held.unconfirmed() == 0) {
      return;
    }
    held.advanceTime(passedMs);
    for (ConfirmedOffset each : thresholds) {
      // The sentinels exclude a majority only for a waiting write, so the first one must not be
      // refused.
      boolean isUntried =
          each.policy == ConfirmPolicy.IN_SYNC && hasEnoughCopies() && !held.isAwaited(each.policy);
      each.trackMissingReplicas(isUntried ? 0 : passedMs);
      each.trackFailingDisks(disk.writeRefusal() != null, passedMs);
      fallBackIfDue(each);
    }
    awaitHeldReplies();
    for (ConfirmedOffset each : thresholds) {
      long limitMs = timeoutMs(each.policy);
      if (each.policy != ConfirmPolicy.NO && held.hasTimedOut(each.policy, limitMs)) {
        timeouts += held.refuseLate(each.policy, limitMs, ConfirmErrors.late(each.policy, limitMs));
      }
    }
  }

  @Override
  public long idleUntilMs() {
    for (ConfirmedOffset each : thresholds) {
      if (isWanted && (each.lacksReplicas(1) || fallbacks.isActive(each.policy))) {
        return TickPacer.BUSY;
      }
    }
    return held.unconfirmed() == 0 ? TickPacer.IDLE : TickPacer.BUSY;
  }

  /**
   * Returns the confirmation timeout. Under {@code in-sync}, it includes time for the sentinels to
   * exclude failed replicas, unless this master has no lease and so cannot expect that.
   */
  private long timeoutMs(ConfirmPolicy policy) {
    return policy == ConfirmPolicy.IN_SYNC
            && policyResolver.isWanted(policy)
            && copy.state().mayAcknowledge()
        ? inSyncTimeoutMs()
        : timeoutMs;
  }

  private long inSyncTimeoutMs() {
    return timeoutMs + (hasEnoughCopies() ? disk.extendTimeoutMs(EXCLUSION_MS) : RECONNECT_MS);
  }

  private boolean hasEnoughCopies() {
    return replication.quorum().connectedReplicas() + 1 >= minInSyncCopies;
  }

  /** Activates the fallback policy when it is due, and checks whether it is still needed. */
  private void fallBackIfDue(ConfirmedOffset wanted) {
    ConfirmPolicy policy = wanted.policy;
    if (fallbacks.isActive(policy)) {
      wanted.awaitWrites();
    } else if (fallbacks.canActivate(policy)
        && policyResolver.isWanted(policy)
        && (wanted.lacksReplicas(timeoutMs(policy)) || held.isLate(policy, timeoutMs(policy)))) {
      fallbacks.activate(policy);
      ConfirmPolicy weaker = fallbacks.effectivePolicy(policy);
      LOG.warn(
          "Write confirmation falls back from '{}' to '{}' (confirm-fallback) because"
              + " the policy was not met within {} ms. Acknowledged writes may be lost.",
          policy.word(),
          weaker.word(),
          timeoutMs(policy));
      held.move(policy, weaker, _ -> true);
      wanted.awaitWrites();
    }
  }

  @Override
  public Runnable afterMessageHook() {
    return () -> {
      if (isDemoting) {
        // Since the demotion, other subsystems have replied to their blocked clients. Those replies
        // can no longer be confirmed.
        isDemoting = false;
        held.refuseAll(ConfirmErrors.DEMOTED);
      }
      // The writes of a paused script get their offsets only when it ends.
      if (isWanted && !replication.log().isInTransaction()) {
        long written = replication.log().dataOffset();
        if (changes != null) {
          changes.settle(written);
        }
        if (held.settle(written)) {
          // The replicas may have acknowledged the earlier writes while no reply waited for them.
          releaseConfirmed();
        }
        if (inheritedOffset != Durability.NOTHING) {
          confirmInherited();
        }
        refuseUnstorable();
      }
    };
  }

  /**
   * Fails the replies that wait for a failed disk, because they delay all clients of a proxy's
   * connection.
   */
  private void refuseUnstorable() {
    Refusal failure = disk.writeRefusal();
    if (failure == null || held.unconfirmed() == 0) {
      return;
    }
    for (ConfirmedOffset each : thresholds) {
      if (held.isAwaited(each.policy) && !fallbacks.canActivate(each.policy)) {

        held.refuseBeyond(
            each.policy, each.reachableOffset(disk), ConfirmErrors.notStorable(failure));
      }
    }
  }

  @Override
  public void reportStats(InfoSection section, StatsSink out) {
    if (section == InfoSection.CLIENTS) {
      out.text("confirm_writes", policyResolver.defaultPolicy().word());
      out.count("unconfirmed_replies", held.unconfirmed());
      out.count("unconfirmed_timeouts", timeouts);
      out.flag("confirm_fallback_active", fallbacks.isAnyActive());
      out.count("confirm_fallbacks", fallbacks.activations());
    }
  }

  // ---- confirmation

  @Override
  public boolean isOn() {
    return isWanted && !replication.isReplica();
  }

  @Override
  public ConfirmPolicy writePolicy(Session client) {
    return policyResolver.writePolicy(client);
  }

  @Override
  public ConfirmPolicy readPolicy(Session client) {
    return policyResolver.readPolicy(client);
  }

  @Override
  public ConfirmPolicy pushPolicy() {
    return guardsReads && !replication.isReplica()
        ? policyResolver.writePolicy(null)
        : ConfirmPolicy.NO;
  }

  @Override
  public long swapExposedOffset(long next) {
    return changes == null ? Durability.NOTHING : changes.swapExposedOffset(next);
  }

  @Override
  public void request(ConfirmPolicy policy) {
    thresholds[policy.ordinal()].awaitWrites();
  }

  private void awaitHeldReplies() {
    for (ConfirmedOffset each : thresholds) {
      if (held.isAwaited(each.policy)) {
        each.awaitWrites();
      }
    }
  }

  private void onWaitEnded(WaitResult result) {
    ConfirmedOffset ended = thresholds[(int) result.request().waiter().number()];
    ended.onWaitEnded();
    if (result.outcome() != WaitResult.Outcome.MET) {
      return;
    }
    ConfirmPolicy policy = ended.policy;
    if (fallbacks.isActive(policy)) {
      fallbacks.deactivate(policy);
      LOG.warn("Writes are confirmed by '{}' again.", policy.word());
    }
    releaseConfirmed();
    awaitHeldReplies();
  }

  /**
   * Releases replies after an acknowledgment or fsync, which may confirm some writes before the
   * pending request completes.
   */
  private void releaseConfirmed() {
    for (ConfirmedOffset each : thresholds) {
      if (held.isAwaited(each.policy)) {
        advance(each);
      }
    }
  }

  private void advance(ConfirmedOffset threshold) {
    if (threshold.advance()) {
      held.onConfirmed(threshold.policy, threshold.confirmedOffset());
    }
  }

  // ---- refusals

  /**
   * Returns why a write cannot be confirmed, or null.
   *
   * @param client null for a client with the default policy
   */
  public Refusal writeRefusal(Session client) {
    if (!isWanted) {
      return null;
    }
    ConfirmPolicy policy = policyResolver.writePolicy(client);
    if (policy.wantsDisk() && !disk.isEnabled()) {
      return ConfirmErrors.noAof(policy);
    }
    if (policy.countsCopies() && !replication.quorum().isKnown()) {
      return ConfirmErrors.noCluster(policy);
    }
    ConfirmedOffset confirmed = thresholds[policy.ordinal()];
    boolean lacksReplicas =
        policy == ConfirmPolicy.IN_SYNC
            ? confirmed.lacksReplicas(timeoutMs) && confirmed.lacksReplicas(inSyncTimeoutMs())
                || replication.quorum().size() < minInSyncCopies
            : confirmed.lacksReplicas(timeoutMs);
    if (lacksReplicas) {
      replication.quorum().markNeeded();
    }
    return lacksReplicas ? Refusals.NO_REPLICAS : null;
  }

  /**
   * Whether the client must be protected from stale reads on a replaced master.
   *
   * @param client as for {@link #writeRefusal}
   */
  public boolean guardsReads(Session client) {
    return guardsReads && isWanted && policyResolver.readPolicy(client) != ConfirmPolicy.NO;
  }
}
