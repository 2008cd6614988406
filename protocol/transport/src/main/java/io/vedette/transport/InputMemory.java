package io.vedette.transport;

import io.netty.channel.Channel;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.runtime.memory.MemoryBudgets;
import io.vedette.runtime.memory.MemoryGrant;
import io.vedette.runtime.memory.MemoryKind;
import io.vedette.runtime.memory.MemoryLedger;

/** Counts a client's commands from their arrival until they have run, and pauses large ones. */
public final class InputMemory extends ConnectionMemory {
  /**
   * The input that a proxy or another shard may always send. Many clients wait for it, perhaps
   * those that hold the memory. Larger commands have connections of their own.
   */
  private static final int INTERNAL_BYTES =
      MemoryBudgets.DEDICATED_BYTES + MemoryBudgets.SMALL_BYTES;

  private final MemoryKind kind;
  private boolean isPaused;
  private boolean hasQueued;
  private boolean isShared;
  private boolean hasReceived;
  private boolean hasLoggedRefusal;

  InputMemory(ClientChannelHandler connection, MemoryLedger ledger, MemoryKind kind) {
    super(connection, ledger);
    this.kind = kind;
  }

  /** Whether the connection must not read. */
  public boolean isPaused() {
    return isPaused;
  }

  public boolean isCounted() {
    return reservation != null;
  }

  void onReceived() {
    hasReceived = true;
  }

  /**
   * Adjusts the reservation, and discards an arriving command that could never run.
   *
   * @param arriving the batch that may end with an incomplete command, or null
   * @param queuedBytes the complete commands that have not finished
   * @param transactionBytes the commands that wait for EXEC
   */
  public void update(CommandBatch arriving, long queuedBytes, long transactionBytes) {
    boolean wasPaused = isPaused;
    reserve(arriving, queuedBytes, transactionBytes);
    if (isPaused) {
      connection.markActive();
    }
    if (isPaused != wasPaused) {
      connection.updateAutoRead();
    }
  }

  private void reserve(CommandBatch arriving, long queuedBytes, long transactionBytes) {
    long partialBytes = arriving == null ? 0 : arriving.announcedBytes();
    long missingBytes = arriving == null ? 0 : arriving.missingBytes();
    long wantedBytes = partialBytes - missingBytes + queuedBytes + transactionBytes;
    if (wantedBytes <= MemoryBudgets.SMALL_BYTES || !connection.channel.isActive()) {
      release();
      isPaused = false;
      return;
    }
    if (reservation == null) {
      open(kind);
    }
    reservation.setGroup(connection.inputGroup());
    isShared = connection.isInternal() && partialBytes + transactionBytes <= INTERNAL_BYTES;
    if (isShared) {
      isPaused = false;
      reservation.charge(wantedBytes);
    } else if (transactionBytes == 0 && queuedBytes > 0) {
      // The queued commands free their memory without further input.
      isPaused = !reservation.tryReserve(wantedBytes, true);
      if (isPaused) {
        reservation.charge(queuedBytes);
      }
    } else {
      if (transactionBytes == 0 && hasQueued) {
        // Each command of a pipeline takes its own turn.
        reservation.release();
      }
      MemoryGrant grant =
          partialBytes > MemoryBudgets.SMALL_BYTES
              ? reservation.reserveCommand(
                  wantedBytes,
                  missingBytes,
                  heapBytes(arriving),
                  arriving.pagedHeapBytes(),
                  arriving.nextArrayBytes())
              : reservation.reserve(wantedBytes);
      isPaused = grant == MemoryGrant.WAIT;
      if (grant.isRefused()) {
        discard(arriving, grant);
        release();
      }
    }
    hasQueued = queuedBytes > 0;
  }

  /**
   * The index exists once, not in each copy. A proxy has room for it, because it stores no copy.
   */
  private long heapBytes(CommandBatch arriving) {
    long indexBytes = ledger.budgets().isProxy() ? 0 : arriving.partialIndexBytes();
    return arriving.announcedHeapBytes() + indexBytes / MemoryBudgets.COPIES_PER_COMMAND;
  }

  private void discard(CommandBatch arriving, MemoryGrant grant) {
    if (!hasLoggedRefusal) {
      hasLoggedRefusal = true;
      Channel channel = connection.channel;
      LOG.warn(
          "Refusing a command of at least {} bytes from client {}: {}",
          arriving.announcedBytes(),
          channel.remoteAddress(),
          grant == MemoryGrant.HEAP_FULL
              ? "it needs three times its size in free heap; raise maxmemory or the memory limit"
              : "the process would exceed its memory limit");
    }
    arriving.discardPartial();
  }

  @Override
  void onGranted() {
    connection.updateInput();
  }

  @Override
  void onTick() {
    boolean dependsOnClient = hasQueued ? connection.isStoppedByClient() : !isPaused;
    reservation.tick(dependsOnClient && !hasReceived && !isShared);
    hasReceived = false;
    connection.updateInput();
  }
}
