package io.vedette.node.subsystem.aof;

import io.vedette.node.engine.reply.Durability;
import io.vedette.node.log.ReplicationLog;
import io.vedette.protocol.aof.AofAnnotation;
import io.vedette.protocol.aof.AofManifest;
import io.vedette.runtime.state.ProtocolState;

/**
 * State machine that creates, rewrites, replaces and closes the append-only file, and tracks its
 * durable offset. Confined to the shard's thread; times are monotonic nanoseconds.
 *
 * <pre>
 * OFF --appendonly yes--> FRESH --base and incremental file durable--> ON
 * ON, FRESH --fsync failed--> LOST --retry delay--> FRESH
 * ON --replication history replaced--> REPLACED --immediately--> FRESH
 * ON, FRESH --files deleted, renamed or replaced--> MISSING --immediately--> FRESH
 * ON --appendonly no--> ENDING --all fsynced--> OFF        (others --appendonly no--> OFF)
 * </pre>
 */
final class AofLifecycle {
  private enum State implements ProtocolState<State> {
    OFF,
    FRESH,
    ON,
    LOST,
    REPLACED,
    MISSING,
    ENDING;

    @Override
    public boolean canTransitionTo(State next) {
      return switch (next) {
        case OFF, LOST -> true;
        case FRESH -> this == OFF || this == LOST || this == REPLACED || this == MISSING;
        case MISSING -> this == ON || this == FRESH;
        case ON -> this == OFF || this == FRESH;
        case REPLACED -> this != OFF && this != ENDING;
        case ENDING -> this == ON;
      };
    }
  }

  private final AofSettings settings;
  private final ReplicationLog log;
  private final AofContext context;
  private final BaseSnapshots bases;
  private final AofListener listener;
  private final Runnable onTaskAvailable;
  private final AofErrorState errorState = new AofErrorState();
  private final AofRewrite rewrite = new AofRewrite();
  private final AofWriter writer;
  private final AofChain chain;

  private State state = State.OFF;
  private boolean started;

  /**
   * Whether replies wait for the disk even while the first base and incremental file are being
   * created.
   */
  private boolean holdsRepliesDuringCreation;

  /** Numbers the chains, to recognize results that belong to an abandoned one. */
  private long chainNumber;

  /** Whether the directory has been prepared for the chain that is about to begin. */
  private boolean prepared;

  private long durableOffset = Durability.NOTHING;
  private long storedOffset;

  /** The end of the last write. Below {@link #storedOffset} only just after a file's creation. */
  private long kernelOffset;

  private String storedId;

  /** The offset whose fsync an automatic rewrite waits for. */
  private long rewriteAfterOffset = Durability.NOTHING;

  /** Whether the data was replaced, and the new file is not complete yet. */
  private boolean isReplacing;

  /** Whether a complete file went missing, and the new one is not complete yet. */
  private boolean isRestoring;

  /** Which file was deleted, renamed or replaced, until a new AOF is complete; otherwise null. */
  private String unrepairedChange;

  /** The latest history that the file does not have yet, or null. */
  private AofAnnotation.History unwrittenHistory;

  /** Where the first such history begins. */
  private long unwrittenHistoryOffset;

  /**
   * @param onTaskAvailable called when there may be a new task for the disk thread
   */
  AofLifecycle(
      AofSettings settings,
      ReplicationLog log,
      AofContext context,
      BaseSnapshots bases,
      AofListener listener,
      Runnable onTaskAvailable) {
    this.settings = settings;
    this.log = log;
    this.context = context;
    this.bases = bases;
    this.listener = listener;
    this.onTaskAvailable = onTaskAvailable;
    this.writer = new AofWriter(settings, log, context, errorState);
    this.chain = new AofChain(settings.fileName);
  }

  /** Starts to follow the {@code appendonly} setting. */
  void start() {
    started = true;
    holdsRepliesDuringCreation = settings.enabled;
  }

  /** Continues a chain that was loaded from disk; see {@link AppendOnlyFile#resume}. */
  AofTask resume(
      AofManifest read, long validBytes, long baseBytes, long incrementBytes, boolean checksummed) {
    started = true;
    chain.recovered(read, baseBytes, incrementBytes, validBytes);
    chainNumber++;
    kernelOffset = log.offset();
    writer.open();
    storedId = context.history().replicationId();
    transitionTo(State.ON);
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
   * Reconciles the state with {@code appendonly}.
   *
   * @param tasks the tasks in flight, which can delay a new chain or a rewrite
   * @return a task that must run first, or null
   */
  AofTask reconcile(AofTaskScheduler tasks, long nowNs) {
    if (!started) {
      return null;
    }
    if (!settings.enabled) {
      if (state != State.OFF && state != State.ENDING) {
        switchOff();
      }
      return null;
    }
    // Writes after the start of a rewrite would wait for the fsync.
    if (state == State.ON ? tasks.isSyncing() : tasks.isBusy()) {
      return null;
    }
    boolean fresh =
        switch (state) {
          case OFF, REPLACED, MISSING -> true;
          case LOST -> errorState.mayRetry(nowNs);
          case ON, FRESH, ENDING -> false;
        };
    if (fresh && !prepared) {
      return new AofTask.Prepare();
    }
    if (fresh) {
      startNewAof(nowNs);
    } else if (state == State.ON) {
      beginRewrite(nowNs);
    }
    return null;
  }

  private void startNewAof(long nowNs) {
    chain.startOver();
    if (!beginBase()) {
      return;
    }
    writer.open();
    prepared = false;
    rewrite.begin(nowNs, !holdsRepliesDuringCreation);
    transitionTo(State.FRESH);
    cutToNextIncrement(rewrite.number());
  }

  private void beginRewrite(long nowNs) {
    if (isRewriteDue(nowNs) && trySyncBeforeRewrite() && !bases.isBusy()) {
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

  /**
   * Returns whether a rewrite may begin. It blocks writes while it fsyncs the old file, so a plain
   * fsync takes most of the bytes first.
   */
  private boolean trySyncBeforeRewrite() {
    if (rewriteAfterOffset == Durability.NOTHING
        && log.offset() - durableOffset > FsyncScheduler.MAX_UNSYNCED_BYTES) {
      rewriteAfterOffset = log.offset();
      writer.fsyncScheduler().requestSync(rewriteAfterOffset);
    }
    return durableOffset >= rewriteAfterOffset;
  }

  /** Whether {@link #reconcile} has a rewrite to begin. */
  boolean wantsRewrite(long nowNs) {
    return isOn() && (rewrite.isScheduled() || isRewriteDue(nowNs));
  }

  /** An automatic rewrite must not take the space that was released for executed writes. */
  private boolean isRewriteDue(long nowNs) {
    return !errorState.lacksSpace() && rewrite.isDue(settings, chain, nowNs);
  }

  /** Stops a rewrite that would take the released space. Its partial base file frees more. */
  void onSpaceShortage(String reason) {
    if (isOn() && rewrite.isWritingBase()) {
      bases.cancel();
      rewriteFailed(reason);
    }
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
              onTaskAvailable.run();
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
    rewriteAfterOffset = Durability.NOTHING;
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

  /** Replaces a file whose contents can no longer be trusted. */
  void fileLost(String cause) {
    String reason =
        unrepairedChange == null
            ? cause
            : unrepairedChange
                + ", and cannot be written again. A restart loses data until that is fixed, so fetch"
                + " the data first with 'redis-cli --rdb FILE'. The cause: "
                + cause;
    listener.warn("The append only file is unusable; trying to write a new one: " + reason);
    transitionTo(State.LOST);
    errorState.fileLost(reason, context.nowNs());
    abandon();
  }

  /**
   * Replaces files that a restart would not find. The disk works, so clients get no error. Their
   * writes are served from memory meanwhile, unless they wait for an fsync.
   */
  void filesChanged(String reason) {
    unrepairedChange = reason;
    listener.warn(reason + ". Rewriting the append only file from memory.");
    storedOffset = log.offset();
    durableOffset = Durability.NOTHING;
    transitionTo(State.MISSING);
    closeChain();
    listener.onDurable(durableOffset);
  }

  private void abandon() {
    closeChain();
    listener.onDurabilityLost();
  }

  private void closeChain() {
    chainNumber++;
    cancelRewrite();
    writer.close();
    prepared = false;
    errorState.setSpaceShortage(null);
    unwrittenHistory = null;
    durableOffset = Durability.NOTHING;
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
      transitionTo(State.ENDING);
      writer.cut(new AofRotationPoint.End(log.offset()));
      return;
    }
    boolean open = state == State.FRESH || state == State.ON || state == State.MISSING;
    transitionTo(State.OFF);
    if (open) {
      abandon();
    }
    errorState.clearErrors();
  }

  /** See {@link io.vedette.node.engine.reply.Durability#historyReplaced}. */
  void historyReplaced() {
    if (state == State.OFF) {
      return;
    }
    boolean open = writer.isOpen() || state == State.MISSING;
    transitionTo(state == State.ENDING ? State.OFF : State.REPLACED);
    if (open) {
      abandon();
    }
  }

  /** See {@link io.vedette.node.engine.reply.Durability#historyChanged}. */
  void historyChanged() {
    if (writer.isOpen() && state != State.ENDING) {
      unwrittenHistoryOffset = unwrittenHistory == null ? log.offset() : unwrittenHistoryOffset;
      unwrittenHistory = context.history();
      writer.cut(new AofRotationPoint.NewHistory(log.offset(), unwrittenHistory));
    }
  }

  // ---- disk results

  /** Called when the directory has been prepared. */
  void prepared(AofManifest usedSequences) {
    prepared = true;
    chain.skipTo(usedSequences);
  }

  /**
   * Called when the kernel has the stream up to the offset.
   *
   * @param history the history that was written with it, or null
   */
  void onWritten(AofAnnotation.History history, long offset) {
    if (history != null) {
      storedId = history.replicationId();
      if (unwrittenHistory != null
          && storedId.equals(unwrittenHistory.replicationId())
          && history.epoch() >= unwrittenHistory.epoch()) {
        unwrittenHistory = null;
      }
    }
    kernelOffset = state == State.FRESH ? offset : Math.max(kernelOffset, offset);
    if (state == State.ON || state == State.ENDING) {
      storedOffset = Math.max(storedOffset, offset);
      listener.onStored();
    }
  }

  /** Called when the stream is fsynced up to the offset. */
  void onSynced(long offset) {
    writer.fsyncScheduler().synced(offset);
    if (chain.isManifestCommitted()) {
      publish(offset);
    }
  }

  private void publish(long offset) {
    if (offset > durableOffset) {
      durableOffset = offset;
      listener.onDurable(offset);
    }
  }

  /** Called when the rewritten manifest is active and the stream is fsynced up to the offset. */
  void onInstalled(AofManifest rewritten, long offset) {
    chain.installed(rewritten, rewrite.baseBytes());
    rewrite.succeeded(context.nowNs());
    if (state == State.FRESH) {
      transitionTo(State.ON);
      holdsRepliesDuringCreation = false;
      errorState.clearErrors();
    } else {
      listener.logInfo("Background AOF rewrite finished successfully");
    }
    onSynced(offset);
  }

  /** Called when a rewrite's incremental file cannot be created; the previous one stays open. */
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

  /** Called when the disabled AOF has been closed; {@code failure} is null on success. */
  void onClosed(String failure) {
    if (failure != null) {
      listener.warn("The append only file was not closed cleanly: " + failure);
    }
    transitionTo(State.OFF);
    abandon();
    errorState.clearErrors();
  }

  // ---- state

  /**
   * Whether writes wait for the first file after a start or a full resync, because nothing could
   * store them yet.
   */
  boolean holdsFirstWrites() {
    return started
        && settings.enabled
        && state != State.ON
        && (holdsRepliesDuringCreation || isReplacing && !context.isReplica());
  }

  /** Returns the offset that the kernel has of a file that is or was {@link #isOn on}. */
  long storedOffset() {
    return storedOffset;
  }

  /**
   * Like {@link #storedOffset}, but without what a new file still lacks, and short of an unwritten
   * epoch, because an acknowledgment also promises the epoch.
   */
  long confirmableOffset() {
    return unwrittenHistory == null
        ? kernelOffset
        : Math.clamp(unwrittenHistoryOffset - 1, 0, kernelOffset);
  }

  /** Whether the file has caught up on what was acknowledged from memory during its creation. */
  boolean hasWrittenAllAcknowledged() {
    return unwrittenHistory == null && kernelOffset >= storedOffset;
  }

  /** Returns the replication ID that the files have at {@link #storedOffset}. */
  String storedId() {
    return storedId;
  }

  boolean isOn() {
    return state == State.ON;
  }

  boolean isFresh() {
    return state == State.FRESH;
  }

  /** Whether an operator has enabled the AOF and its base has not been started. */
  boolean awaitsFirstBase() {
    return settings.enabled && started && !holdsRepliesDuringCreation && !writer.isOpen();
  }

  /** Whether the first base file will be started as soon as the directory is prepared. */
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

  /** Whether the state allows replies to be held for an fsync. */
  boolean holdsReplies() {
    return switch (state) {
      case ON -> true;
      case OFF, FRESH, MISSING -> holdsRepliesDuringCreation || isRestoring;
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

  private void transitionTo(State next) {
    boolean wasOn = isOn();
    state = state.transitionTo(next);
    boolean isCreating = next == State.FRESH || next == State.MISSING;
    isReplacing = next == State.REPLACED || isReplacing && isCreating;
    isRestoring = (wasOn || isRestoring) && isCreating;
    unrepairedChange = next == State.ON || next == State.OFF ? null : unrepairedChange;
    if (isOn() != wasOn) {
      // Whatever came before may have been acknowledged from memory.
      storedOffset = isOn() ? log.offset() : storedOffset;
      listener.onStored();
    }
  }
}
