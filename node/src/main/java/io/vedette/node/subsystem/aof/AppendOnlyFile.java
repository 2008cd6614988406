package io.vedette.node.subsystem.aof;

import io.vedette.control.message.DiskHealth;
import io.vedette.node.engine.reply.Durability;
import io.vedette.node.log.ReplicationLog;
import io.vedette.protocol.aof.AofManifest;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Writes a shard copy's replication log to disk, decides when to fsync, and tracks the durable
 * offset. A write is acknowledged only after the kernel has it. Fsyncs run on other threads, and so
 * do the writes that {@link LoopWritePolicy} does not expect to be fast.
 *
 * <p>All side effects go through {@link AofDisk}, {@link AofListener} and {@link BaseSnapshots}.
 * Confined to the shard's thread. Call {@link #afterBatch} after each message, but never inside a
 * command or transaction, because a block may end at that point.
 */
public final class AppendOnlyFile implements Durability {

  private static final Refusal HUNG =
      Refusal.of(ErrorCode.MISCONF, "Errors writing to the AOF file: the disk does not respond");

  /**
   * A write can wait for a running fsync, five that start a rewrite, three that end it, and its
   * own.
   */
  private static final int MAX_FSYNCS_PER_WAIT = 10;

  /**
   * A larger write outlasts the wait, which would only confine the disk thread to this thread's
   * CPU.
   */
  private static final long MAX_AWAITED_BYTES = 1 << 20;

  private static final long CHECK_INTERVAL_NS = 2_000_000_000;

  private final AofSettings settings;
  private final ReplicationLog log;
  private final AofContext context;
  private final BaseSnapshots bases;

  private final AofListener listener;
  private final AofLifecycle lifecycle;
  private final AofTaskScheduler tasks;
  private final AofWriter writer;
  private final FsyncPromise promise;

  /** Evaluated only for a stalled disk, because it reads a counter of the disk thread. */
  private final LongSupplier runningOperation;

  private final FsyncWaitPolicy fsyncWaitPolicy = new FsyncWaitPolicy();
  private final GroupCommitWindow groupCommitWindow = new GroupCommitWindow();
  private final RetryThrottle writeWaits = new RetryThrottle();
  private final DiskMonitor monitor = new DiskMonitor();
  private final DiskMonitor writeMonitor = new DiskMonitor();
  private final AofWakeUps wakeUps;
  private boolean needsReconcile;
  private long checkedNs;

  /** Creates an append-only file that is off until {@link #start} or {@link #resume} is called. */
  public AppendOnlyFile(
      AofSettings settings,
      ReplicationLog log,
      AofContext context,
      BaseSnapshots bases,
      AofDisk disk,
      AofListener listener) {
    this.settings = settings;
    this.log = log;
    this.context = context;
    this.bases = bases;
    this.wakeUps = new AofWakeUps(disk::wakeAfter);
    this.listener = listener;
    this.lifecycle = new AofLifecycle(settings, log, context, bases, listener, this::pump);
    this.tasks = new AofTaskScheduler(lifecycle, disk, listener);
    this.writer = lifecycle.writer();
    this.promise = new FsyncPromise(settings, lifecycle, listener);
    this.runningOperation = tasks::runningOperation;
  }

  // ---- startup

  /**
   * Starts after the data is loaded, when there is no existing AOF to continue. From now on {@code
   * appendonly} decides whether one is written. The directory's contents are replaced as soon as
   * the new file is durable.
   */
  public void start() {
    lifecycle.start();
    needsReconcile = true;
  }

  /**
   * Continues the chain of files from which the data was loaded, up to the log's current offset.
   *
   * @param read the manifest
   * @param validBytes the valid length of the last incremental file; anything beyond is a torn
   *     write
   * @param baseBytes the size of the base file
   * @param incrementBytes the total size of the incremental files
   * @param checksummed whether the last incremental file has Vedette's checksums; if not, a new one
   *     is started
   */
  public void resume(
      AofManifest read, long validBytes, long baseBytes, long incrementBytes, boolean checksummed) {
    needsReconcile = true;
    tasks.submit(lifecycle.resume(read, validBytes, baseBytes, incrementBytes, checksummed));
  }

  // ---- events

  /** Called after each message that the shard handles. Cheap if nothing was written. */
  public void afterBatch() {
    fsyncWaitPolicy.handled();
    boolean hasGrown = writer.pollGrowth();
    if (formsGroups()) {
      countReplies();
    }
    if (holdsReplies() && !awaitsFsync()) {
      requestWrite(context.awaitedOffset());
    }
    if (hasGrown && tasks.canWrite()) {
      grown();
    }
    if (needsReconcile) {
      needsReconcile = false;
      reconcile(context.nowNs());
      pump();
    }
  }

  private boolean formsGroups() {
    return awaitsFsync() && !context.isReplica();
  }

  private void countReplies() {
    groupCommitWindow.onReplies(
        context.totalHeldWrites(), context.totalReleasedWrites(), context.nowNs());
  }

  private boolean hasOpenGroup() {
    return formsGroups()
        && writer.isOpen()
        && writer.fsyncScheduler().mayDelay(log.writtenOffset());
  }

  @Override
  public boolean delaysGroup() {
    return hasOpenGroup() && (!tasks.canWrite() || groupCommitWindow.lacksWriters());
  }

  private void grown() {
    if (settings.policy == FsyncPolicy.ALWAYS) {
      long nowNs = context.nowNs();
      wakeUps.requestAfter(nowNs, hasOpenGroup() ? groupCommitWindow.delayNs(nowNs) : 0);
    } else if (writer.fsyncScheduler().untakenBytes() >= FsyncScheduler.COALESCE_BYTES) {
      pump();
    } else if (!wakeUps.isPending()) {
      wakeUps.requestAfter(context.nowNs(), FsyncScheduler.COALESCE_NS);
    }
  }

  /** Called when a requested timer expires, and whenever the disk may have work to do. */
  public void onWakeUp() {
    wakeUps.onWakeUp();
    needsReconcile |= !lifecycle.isOn();
    pump();
  }

  /** Does periodic work. Call it about ten times a second. */
  public void tick() {
    long nowNs = context.nowNs();
    reconcile(nowNs);
    pump();
    if (errorState().lacksSpace() && canSync() && !tasks.isBusy()) {
      tasks.submit(new AofTask.Reserve());
    }
    if (lifecycle.isOn() && Math.abs(nowNs - checkedNs) >= CHECK_INTERVAL_NS) {
      checkedNs = nowNs;
      tasks.check(false);
    }
    monitorDisk(nowNs);
    if (writer.checkHolding(isTimed(), nowNs)) {
      listener.logInfo(
          "Asynchronous AOF fsync is taking too long (disk is busy?). Writes are delayed.");
    }
  }

  /** Whether the file is off or in normal use, and its disk is healthy and has no task. */
  boolean isIdle() {
    return !tasks.isBusy()
        && promise.isIdle()
        && (settings.enabled
            ? lifecycle.isOn()
                && monitor.health() == DiskHealth.OK
                && !errorState().lacksSpace()
                && !writer.holdsWrites()
            : !writer.isOpen());
  }

  private void monitorDisk(long nowNs) {
    boolean wasHung = isHung();
    monitor.tick(
        tasks.runningOperation(),
        errorState().writeRefusal() != null,
        TimeUnit.NANOSECONDS.toMillis(nowNs));
    writeMonitor.tick(tasks.runningWrite(), false, TimeUnit.NANOSECONDS.toMillis(nowNs));
    if (isHung() && !wasHung) {
      listener.warn("The disk of the AOF does not respond. Writes are refused until it does.");
      listener.onDurabilityLost();
    }
  }

  void onLoopWasBlocked(long durationMs) {
    monitor.onUntickedOperation(durationMs);
    if (durationMs >= DiskHealth.SLOW_MS) {
      listener.warn("A write to the AOF blocked all commands for at least " + durationMs + " ms.");
    }
  }

  private boolean isHung() {
    return settings.refusesWhileHung && monitor.isHung(runningOperation);
  }

  /** Whether nothing could be written for seconds, as opposed to an fsync that is slow. */
  public boolean areWritesBlocked() {
    return !writeMonitor.health().isWorking();
  }

  @Override
  public long extendTimeoutMs(long timeoutMs) {
    return Math.max(timeoutMs, MAX_FSYNCS_PER_WAIT * monitor.slowestOperationMs());
  }

  /** Returns the error for which writes are refused; empty if there is none or the disk hangs. */
  public String diskError() {
    return settings.enabled ? errorState().reason() : "";
  }

  public DiskHealth diskHealth() {
    if (promise.isStuck()) {
      return DiskHealth.FAILED;
    }
    return settings.enabled || promise.isBinding() ? monitor.health() : DiskHealth.OK;
  }

  private void reconcile(long nowNs) {
    AofTask first = lifecycle.reconcile(tasks, nowNs);
    if (first != null) {
      tasks.submit(first);
    }
  }

  /** Submits the next task, if there is one that can start. */
  private void pump() {
    if (!promise.isIdle()
        && !tasks.isBusy()
        && promise.takeTask(context.nowNs()) instanceof AofTask update) {
      tasks.submit(update);
    }
    if (!tasks.canWrite() || !writer.isOpen()) {
      return;
    }
    long nowNs = context.nowNs();
    // After an fsync that this thread has awaited, the other writers' commands have already
    // arrived.
    if (hasOpenGroup() && !fsyncWaitPolicy.isEnded()) {
      countReplies();
      groupCommitWindow.openIfUseful(nowNs);
      long delayNs = groupCommitWindow.delayNs(nowNs);
      if (delayNs > 0) {
        wakeUps.requestAfter(nowNs, delayNs);
        return;
      }
    }
    boolean timed = isTimed();
    boolean isWriteWanted = writer.fsyncScheduler().isWriteWanted();
    AofTask task = tasks.next(timed, promise.isBinding(), nowNs);
    if (task instanceof AofTask.Write && (formsGroups() || groupCommitWindow.isOpen())) {
      groupCommitWindow.onBlockTaken(nowNs);
      listener.onGroupClosed();
    }
    if (task != null) {
      submit(task, isWriteWanted);
      return;
    }
    long atNs = writer.nextTimeNs(timed);
    if (atNs != FsyncScheduler.NEVER) {
      wakeUps.requestAfter(nowNs, Math.max(1, atNs - nowNs));
    }
  }

  private void submit(AofTask task, boolean isWriteWanted) {
    if (task instanceof AofTask.Write plain && !plain.syncs() && tasks.trySubmitToLoop(plain)) {
      return;
    }
    AofTask.Fsync fsync = task instanceof AofTask.Write write ? write.fsync() : null;
    if (fsync == AofTask.Fsync.INLINE && fsyncWaitPolicy.decideToWait(repliesForThisDisk())) {
      fsyncWaitPolicy.ended(tasks.submitAndAwait(task, FsyncWaitPolicy.MAX_NS));
    } else if (fsync == AofTask.Fsync.NONE
        && isWriteWanted
        && ((AofTask.Write) task).bytes() <= MAX_AWAITED_BYTES
        && writeWaits.tryAttempt()) {
      // The disk thread starts sooner on the CPU that this thread frees, and need not wake it
      // again.
      writeWaits.ended(!tasks.submitAndAwait(task, FsyncWaitPolicy.MAX_NS));
    } else {
      tasks.submit(task);
    }
  }

  /** Returns 0 for a group that the replicas must get, because that needs this thread. */
  private int repliesForThisDisk() {
    boolean isGroup = context.totalHeldWrites() - context.totalReleasedWrites() > 1;
    return isGroup && context.awaitsReplicas() ? 0 : context.heldReplies();
  }

  /** Called when the disk has finished a task. */
  public void done(AofTaskResult done) {
    needsReconcile = true;
    tasks.done(done);
    if (done.task() instanceof AofTask.RecordPromise
        || done.task() instanceof AofTask.RemovePromise) {
      promise.onResult(done, context.nowNs());
    }
    if (done.task() instanceof AofTask.Write write && write.syncs()) {
      groupCommitWindow.onDiskFree(context.nowNs());
    }
    if (writer.holdsWrites()) {
      writer.checkHolding(isTimed(), context.nowNs());
    }
    // A rewrite begins in afterBatch, and only between two fsyncs.
    if (!lifecycle.wantsRewrite(context.nowNs())) {
      pump();
    }
  }

  @Override
  public void historyReplaced() {
    lifecycle.historyReplaced();
    needsReconcile = true;
  }

  @Override
  public void historyChanged() {
    lifecycle.historyChanged();
    needsReconcile = true;
  }

  // ---- requests

  @Override
  public void requestSync(long offset) {
    writer.fsyncScheduler().requestSync(Math.min(offset, log.offset()));
    if (!tasks.isBusy() && writer.isOpen()) {
      wakeUps.requestNow();
    }
  }

  @Override
  public void expedite() {
    writer.fsyncScheduler().expedite(log.offset());
    if (groupCommitWindow.isOpen()) {
      wakeUps.requestNow();
    }
  }

  @Override
  public void requestCheck() {
    if (lifecycle.isOn()) {
      tasks.check(true);
    }
  }

  @Override
  public boolean awaitsCheck() {
    return tasks.awaitsCheck();
  }

  @Override
  public void requestWrite(long offset) {
    long end = Math.min(offset, log.offset());
    boolean isNew =
        promise.isBinding() && !promisesFsync()
            ? writer.fsyncScheduler().requestSync(end)
            : writer.fsyncScheduler().requestWrite(end);
    if (isNew && tasks.canWrite() && lifecycle.isOn()) {
      wakeUps.requestNow();
    }
  }

  /**
   * Schedules a rewrite for BGREWRITEAOF. It begins after the current message, or once no other
   * snapshot is in progress.
   *
   * @return whether it begins at once
   */
  public boolean requestRewrite() {
    lifecycle.rewrite().schedule();
    needsReconcile = true;
    return !bases.isBusy() && lifecycle.isOn() && !lifecycle.rewrite().isRunning();
  }

  public void setStanding(FsyncPromise.Standing standing) {
    promise.setStanding(standing);
    needsReconcile |= !promise.isIdle();
  }

  public void settingsChanged() {
    needsReconcile = true;
  }

  // ---- state

  private boolean isTimed() {
    return !(settings.skipsFsyncWhileSaving && context.isSaving());
  }

  /** Whether the files on disk hold the log, except for the bytes that are still to be written. */
  public boolean isManifestCommitted() {
    return lifecycle.isOn();
  }

  @Override
  public boolean isEnabled() {
    return settings.enabled;
  }

  @Override
  public long durableOffset() {
    return lifecycle.durableOffset();
  }

  @Override
  public boolean canSync() {
    return lifecycle.canSync();
  }

  @Override
  public long storedOffset() {
    return promise.isBinding() ? Math.clamp(durableOffset(), 0, kernelOffset()) : kernelOffset();
  }

  @Override
  public boolean acknowledgesOnlyFsynced() {
    return promise.isBinding();
  }

  @Override
  public boolean hasFsyncPromise() {
    return promise.isRecorded();
  }

  /** Returns what {@link #storedOffset} is without an {@link FsyncPromise}. */
  public long kernelOffset() {
    return lifecycle.isOn() ? lifecycle.confirmableOffset() : Long.MAX_VALUE;
  }

  @Override
  public boolean isCreatingUnderWrites() {
    return !lifecycle.isOn()
        && settings.enabled
        && !lifecycle.holdsFirstWrites()
        && writeRefusal() == null;
  }

  /** Like {@link #kernelOffset}, but it never falls while the file is in use. */
  public long writtenOffset() {
    return lifecycle.isOn() ? lifecycle.storedOffset() : Long.MAX_VALUE;
  }

  /** Returns the replication ID that the files have at {@link #storedOffset}. */
  public String storedId() {
    return lifecycle.storedId();
  }

  /** Whether a reply to a write must wait for {@link #replyOffset}. */
  public boolean holdsReplies() {
    // A disk error refuses writes. Other commands that extend the log must not wait for the repair.
    return lifecycle.isOn() && failure() == null || awaitsFsync();
  }

  /** Returns the offset up to which this disk allows replies to writes. */
  long replyOffset() {
    return promisesFsync() ? durableOffset() : lifecycle.storedOffset();
  }

  /** Whether every client's reply to a write must wait until the write is durable. */
  public boolean awaitsFsync() {
    return promisesFsync() && settings.enabled && lifecycle.holdsReplies();
  }

  /**
   * Whether the replies that are already held need an fsync, even if the file has been lost since.
   */
  boolean promisesFsync() {
    return settings.policy == FsyncPolicy.ALWAYS && !settings.isForConfirmations && isTimed();
  }

  @Override
  public boolean pausesReplication() {
    return writer.mustRepeat() || writer.isOpen() && writer.fsyncScheduler().isBufferFull();
  }

  /** Whether clients' writes wait for the disk. After a disk error they are refused instead. */
  public boolean holdsClients() {
    return (writer.holdsWrites() || lifecycle.holdsFirstWrites()) && writeRefusal() == null;
  }

  @Override
  public Refusal writeRefusal() {
    if (!settings.enabled) {
      return null;
    }
    return isHung() ? HUNG : lifecycle.errorState().writeRefusal();
  }

  @Override
  public Refusal failure() {
    if (!settings.enabled) {
      return null;
    }
    return isHung() ? HUNG : errorState().failure();
  }

  @Override
  public long reachableOffset(boolean needsFsync) {
    if (failure() == null) {
      return Long.MAX_VALUE;
    }
    if (needsFsync || promise.isBinding()) {
      return durableOffset();
    }
    // Writes continue beside an fsync that hangs.
    return writer.mustRepeat() || areWritesBlocked() ? storedOffset() : Long.MAX_VALUE;
  }

  @Override
  public long unwrittenBytes() {
    return settings.enabled ? writer.fsyncScheduler().unwrittenBytes() : 0;
  }

  FsyncPromise promise() {
    return promise;
  }

  AofWriter writer() {
    return writer;
  }

  AofRewrite rewrite() {
    return lifecycle.rewrite();
  }

  /**
   * Whether clients see a rewrite in progress. As in Redis, they see one immediately after {@code
   * CONFIG SET appendonly yes}.
   */
  boolean isRewriting() {
    return lifecycle.rewrite().isShown() || lifecycle.isPreparingFirstBase();
  }

  /** Whether a rewrite, or the creation of the first base file, is waiting to begin. */
  boolean awaitsRewrite() {
    return lifecycle.rewrite().isScheduled()
        || lifecycle.awaitsFirstBase() && !lifecycle.isPreparingFirstBase();
  }

  AofChain chain() {
    return lifecycle.chain();
  }

  AofErrorState errorState() {
    return lifecycle.errorState();
  }

  /** Whether everything in the log is known to be durable. */
  boolean isClean() {
    return lifecycle.durableOffset() == log.offset();
  }
}
