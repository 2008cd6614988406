package io.vedette.node.subsystem.aof;

import io.vedette.node.engine.Durability;
import io.vedette.node.log.ReplicationLog;
import io.vedette.protocol.aof.AofManifest;

/**
 * State machine that creates, rewrites, replaces and closes the append-only file, and tracks its
 * durable offset. Confined to the shard's thread; times are monotonic nanoseconds.
 *
 * <pre>
 * OFF --appendonly yes--> FRESH --base and incremental file durable--> ON
 * ON, FRESH --fsync failed--> LOST --retry delay--> FRESH
 * ON --replication history replaced--> REPLACED --immediately--> FRESH
 * ON --appendonly no--> ENDING --all fsynced--> OFF        (others --appendonly no--> OFF)
 * </pre>
 */
final class AofLifecycle {
  private enum State {
    OFF,
    FRESH,
    ON,
    LOST,
    REPLACED,
    ENDING
  }

  private final AofSettings settings;
  private final ReplicationLog log;
  private final AofContext context;
  private final BaseSnapshots bases;
  private final AofListener listener;
  private final Runnable goOn;
  private final AofErrorState errorState = new AofErrorState();
  private final AofRewrite rewrite = new AofRewrite();
  private final AofWriter writer;
  private final AofChain chain;

  private State state = State.OFF;
  private boolean started;

  /** Whether replies wait already while the first chain is being made. */
  private boolean holdsWhileFresh;

  /** Where the log was at the start: what came since is in no file before the first is there. */
  private long startOffset;

  private long unkeptSinceNs = FsyncScheduler.NEVER;
  private boolean isUnkeptForLong;

  /** Counts the chains, so that answers that concern an abandoned one are known. */
  private long chainNumber;

  /** Whether the directory has been prepared for the chain that is about to begin. */
  private boolean prepared;

  private long durableOffset = Durability.NOTHING;

  /**
   * @param goOn called when the disk may have something to do
   */
  AofLifecycle(
      AofSettings settings,
      ReplicationLog log,
      AofContext context,
      BaseSnapshots bases,
      AofListener listener,
      Runnable goOn) {
    this.settings = settings;
    this.log = log;
    this.context = context;
    this.bases = bases;
    this.listener = listener;
    this.goOn = goOn;
    this.writer = new AofWriter(settings, log, context, errorState);
    this.chain = new AofChain(settings.fileName);
  }

  /** From now on the setting decides. */
  void start() {
    started = true;
    holdsWhileFresh = settings.enabled;
    startOffset = log.offset();
  }

  /** A chain that was read from disk is written on; see {@link AppendOnlyFile#resume}. */
  AofTask resume(
      AofManifest read, long validBytes, long baseBytes, long incrementBytes, boolean checksummed) {
    started = true;
    chain.recovered(read, baseBytes, incrementBytes, validBytes);
    chainNumber++;
    writer.open();
    state = State.ON;
    context.forceSelect();
    if (checksummed) {
      writer.requestHistoryAnnotation();
    } else {
      cutToNextIncrement(0);
    }
    return new AofTask.Reopen(read, validBytes, log.offset());
  }

  // ---- chains

  /**
   * Brings the state in line with the setting.
   *
   * @param busy whether the disk is at work, so that no chain can begin
   * @return a task that must be done first, or null
   */
  AofTask reconcile(boolean busy, long nowNs) {
    if (!started) {
      return null;
    }
    if (!settings.enabled) {
      if (state != State.OFF && state != State.ENDING) {
        switchOff();
      }
      return null;
    }
    if (busy) {
      return null;
    }
    boolean fresh =
        switch (state) {
          case OFF, REPLACED -> true;
          case LOST -> errorState.mayRetry(nowNs);
          case ON, FRESH, ENDING -> false;
        };
    if (fresh && !prepared) {
      return new AofTask.Prepare();
    }
    if (fresh) {
      beginFresh(nowNs);
    } else if (state == State.ON) {
      beginRewrite(nowNs);
    }
    return null;
  }

  private void beginFresh(long nowNs) {
    chain.startOver();
    if (!beginBase()) {
      return;
    }
    writer.open();
    prepared = false;
    rewrite.begin(nowNs, !holdsWhileFresh);
    state = State.FRESH;
    cutToNextIncrement(rewrite.number());
  }

  private void beginRewrite(long nowNs) {
    if (!rewrite.isScheduled() && rewrite.isDue(settings, chain, nowNs)) {
      listener.logInfo("Starting automatic rewriting of AOF at " + chain.size() + " bytes");
      rewrite.schedule();
    }
    if (rewrite.isRunning() || !rewrite.isScheduled() || !beginBase()) {
      return;
    }
    rewrite.begin(nowNs, true);
    cutToNextIncrement(rewrite.number());
    listener.logInfo("Background append only file rewriting started");
  }

  private boolean beginBase() {
    if (bases.isBusy()) {
      return false;
    }
    long number = rewrite.number() + 1;
    return bases.begin(
        chain.takeBase().name(),
        new BaseSnapshots.Listener() {
          @Override
          public void completed(long bytes) {
            if (number == rewrite.number() && rewrite.isRunning()) {
              rewrite.baseWritten(bytes);
              goOn.run();
            }
          }

          @Override
          public void failed(String reason) {
            if (number == rewrite.number() && rewrite.isRunning()) {
              rewriteFailed(reason);
            }
          }
        });
  }

  private void cutToNextIncrement(long ofRewrite) {
    context.forceSelect();
    writer.cut(new AofRotationPoint.NextIncrement(log.offset(), context.history(), ofRewrite));
  }

  void rewriteFailed(String reason) {
    listener.warn("Background AOF rewrite failed: " + reason);
    rewrite.failed(context.nowNs());
    if (state == State.FRESH) {
      fileLost(reason);
    }
  }

  /** Nothing is known of what the file holds: it is replaced by a fresh one. */
  void fileLost(String reason) {
    listener.warn("Discarding the append only file and creating a new one: " + reason);
    state = State.LOST;
    errorState.fileLost(reason, context.nowNs());
    abandon();
  }

  private void abandon() {
    chainNumber++;
    cancelRewrite();
    writer.close();
    prepared = false;
    durableOffset = Durability.NOTHING;
    listener.onDurabilityLost();
  }

  private void cancelRewrite() {
    if (rewrite.isRunning()) {
      bases.cancel();
      rewrite.cancel();
    }
  }

  private void switchOff() {
    listener.onDisabled();
    rewrite.unschedule();
    if (state == State.ON && errorState.isHealthy()) {
      cancelRewrite();
      state = State.ENDING;
      writer.cut(new AofRotationPoint.End(log.offset()));
      return;
    }
    boolean open = state == State.FRESH || state == State.ON;
    state = State.OFF;
    if (open) {
      abandon();
    }
    errorState.clearErrors();
  }

  /** See {@link io.vedette.node.engine.Durability#historyReplaced}. */
  void historyReplaced() {
    if (state == State.OFF) {
      return;
    }
    boolean open = writer.isOpen();
    state = state == State.ENDING ? State.OFF : State.REPLACED;
    if (open) {
      abandon();
    }
  }

  /** See {@link io.vedette.node.engine.Durability#historyChanged}. */
  void historyChanged() {
    if (writer.isOpen() && state != State.ENDING) {
      writer.cut(new AofRotationPoint.NewHistory(log.offset(), context.history()));
    }
  }

  // ---- what the disk has done

  /** Called when the directory has been prepared. */
  void prepared(AofManifest inForce) {
    prepared = true;
    chain.skipTo(inForce);
  }

  /** The stream up to the offset is synced. */
  void onSynced(long offset) {
    writer.fsyncScheduler().synced(offset);
    if (chain.isInForce()) {
      publish(offset);
    }
  }

  private void publish(long offset) {
    if (offset > durableOffset) {
      durableOffset = offset;
      listener.onDurable(offset);
    }
  }

  /** The rewritten manifest is in force, and the stream up to the offset is synced. */
  void onInstalled(AofManifest rewritten, long offset) {
    chain.installed(rewritten, rewrite.baseBytes());
    rewrite.succeeded(context.nowNs());
    if (state == State.FRESH) {
      state = State.ON;
      holdsWhileFresh = false;
      errorState.clearErrors();
    } else {
      listener.logInfo("Background AOF rewrite finished successfully");
    }
    onSynced(offset);
  }

  /** The increment of a rewrite could not be begun; the file before it is written on. */
  void incrementFailed(long ofRewrite, String reason) {
    if (state == State.FRESH) {
      fileLost(reason);
    } else if (rewrite.isRunning() && ofRewrite == rewrite.number()) {
      bases.cancel();
      rewriteFailed(reason);
    } else {
      listener.warn("Could not create a new incremental AOF file: " + reason);
    }
  }

  /** The file that was switched off is closed, in good order or not. */
  void onClosed(String failure) {
    if (failure != null) {
      listener.warn("The append only file was not closed cleanly: " + failure);
    }
    state = State.OFF;
    abandon();
    errorState.clearErrors();
  }

  /** Looks for how long writes have been in no file since the first one is still being made. */
  void checkFirstWrites(long nowNs) {
    if (!isMakingFirst() || log.offset() == startOffset) {
      unkeptSinceNs = FsyncScheduler.NEVER;
    } else if (unkeptSinceNs == FsyncScheduler.NEVER) {
      unkeptSinceNs = nowNs;
    }
    isUnkeptForLong =
        unkeptSinceNs != FsyncScheduler.NEVER
            && nowNs - unkeptSinceNs > FsyncScheduler.HOLD_AFTER_NS;
  }

  private boolean isMakingFirst() {
    return started && holdsWhileFresh && settings.enabled && state != State.ON;
  }

  // ---- what others read

  /**
   * Whether clients' writes wait for the first file: as for a slow disk, or from the first moment
   * on where each must be confirmed by it.
   */
  boolean holdsFirstWrites() {
    return isMakingFirst()
        && (settings.isForConfirmations
            || isUnkeptForLong && settings.policy == FsyncPolicy.EVERYSEC);
  }

  boolean isOn() {
    return state == State.ON;
  }

  boolean isFresh() {
    return state == State.FRESH;
  }

  /** Whether an operator asked for a file, and its base has not been begun. */
  boolean awaitsFirstBase() {
    return settings.enabled
        && started
        && !holdsWhileFresh
        && (state == State.OFF || state == State.REPLACED || state == State.LOST);
  }

  /** Whether that base begins as soon as the directory is ready, because nothing else delays it. */
  boolean isPreparingFirstBase() {
    return awaitsFirstBase() && state == State.OFF && !bases.isBusy();
  }

  boolean isClosing() {
    return state == State.ENDING;
  }

  long chainNumber() {
    return chainNumber;
  }

  long durableOffset() {
    return durableOffset;
  }

  boolean canSync() {
    return (state == State.ON || state == State.FRESH) && errorState.isHealthy();
  }

  /** Whether replies wait where the policy says so. */
  boolean holdsReplies() {
    return switch (state) {
      case ON -> true;
      case OFF, FRESH -> holdsWhileFresh;
      case LOST, REPLACED, ENDING -> false;
    };
  }

  AofWriter writer() {
    return writer;
  }

  AofRewrite rewrite() {
    return rewrite;
  }

  AofChain chain() {
    return chain;
  }

  AofErrorState errorState() {
    return errorState;
  }
}
