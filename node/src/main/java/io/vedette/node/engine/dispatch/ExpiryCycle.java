package io.vedette.node.engine.dispatch;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.admission.ClientPause;
import io.vedette.node.engine.admission.CopyState;
import io.vedette.node.engine.execution.CommandInvoker;
import io.vedette.node.engine.execution.CommandObserver;
import io.vedette.node.engine.execution.CommandPipeline;
import io.vedette.node.engine.propagation.ExpiryPropagation;
import io.vedette.node.engine.propagation.WriteStream;
import io.vedette.node.engine.runtime.BackgroundScheduler;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.node.stats.CopyStats;
import io.vedette.store.keyspace.ActiveExpiry;
import io.vedette.store.keyspace.Keyspace;

/** Deletes a shard copy's expired keys in the background. Confined to the shard's thread. */
final class ExpiryCycle {
  /** The time that each tick spends on expired keys. A backlog is left to a background job. */
  private static final long TICK_BUDGET_NS = 10 * BackgroundScheduler.SLICE_NS;

  private final Keyspace keyspace;
  private final CopyState copy;
  private final CopyStats stats;
  private final ShardClock clock;
  private final ActiveExpiry activeExpiry;
  private final CommandInvoker invoker;
  private final WriteStream stream;
  private final CommandObserver observation;
  private final ClientPause pause;
  private final BackgroundScheduler.Job expiryJob;

  ExpiryCycle(
      ShardCopyContext of,
      CommandPipeline pipeline,
      WriteStream stream,
      CommandObserver observation,
      ClientPause pause) {
    this.keyspace = of.keyspace();
    this.copy = of.state();
    this.stats = of.stats();
    this.clock = of.clock();
    this.activeExpiry = of.activeExpiry();
    this.invoker = pipeline.invoker();
    this.stream = stream;
    this.observation = observation;
    this.pause = pause;
    this.expiryJob =
        of.background()
            .newJob(BackgroundScheduler.Kind.EXPIRY, () -> expire(BackgroundScheduler.SLICE_NS));
    keyspace.hidesExpired(this::keepsExpired);
    keyspace
        .listeners()
        .expiryListener(
            new ExpiryPropagation(
                keyspace, stream, of.events(), pipeline.transactions().rollback()));
  }

  void tick() {
    expire(TICK_BUDGET_NS);
  }

  /** Whether no key can expire. */
  boolean isIdle() {
    return stream.isReplica() ? invoker.replicaExpiry().tracked() == 0 : !hasExpiries();
  }

  private boolean hasExpiries() {
    for (int i = 0; i < keyspace.databases(); i++) {
      if (keyspace.existing(i) != null && keyspace.existing(i).hasExpiries()) {
        return true;
      }
    }
    return false;
  }

  private void expire(long budgetNs) {
    keyspace.advanceTo(clock.wallMs());
    long startedNs = clock.monotonicNs();
    boolean isBehind;
    if (!stream.isReplica()) {
      activeExpiry.run(clock::monotonicNs, budgetNs);
      invoker.replicaExpiry().clear();
      isBehind = activeExpiry.isBehind();
    } else {
      isBehind = !invoker.replicaExpiry().run(clock::monotonicNs, budgetNs);
    }
    long tookNs = clock.monotonicNs() - startedNs;
    observation.recordExpiryCycle(clock.wallMs(), tookNs);
    stats.recordExpiryCycle(tookNs);
    if (isBehind) {
      expiryJob.request();
    }
  }

  /**
   * Whether expired keys are hidden instead of deleted. While writes are held, the data must not
   * change, or a reload would restore deleted keys. This does not apply during a write that was
   * already admitted, because replicas would execute it with the key still present.
   */
  private boolean keepsExpired() {
    return !invoker.isWriting() && (copy.keepsExpired() || pause.holdsWrites());
  }
}
