package io.vedette.node.subsystem.slots;

import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.SlotMove;

/** The link to the source master and the other services that a {@link SlotImport} needs. */
interface SlotImportContext {
  /**
   * Connects, replacing any previous link.
   *
   * @param number identifies the link in its events
   * @param historyId the history to continue, or {@link PsyncDecision#NO_HISTORY}
   * @param nextByte the next offset, counted from 1; -1 without a history
   */
  void connect(int number, SlotMove move, Endpoint master, String historyId, long nextByte);

  /** Closes the link and frees the memory reserved for its snapshot. */
  void disconnect();

  /** Sends a heartbeat, which a master expects from every reader of its stream. */
  void sendHeartbeat();

  /** Resumes or pauses reading from the link. */
  void setReading(boolean isOn);

  /** Whether this master is fenced or has no lease, so that a successor may lack its writes. */
  boolean isReadOnly();

  /** Returns an applied batch to the link. */
  void recycle(CommandBatch batch);

  /** Schedules a call of {@link SlotImport#slice} after pending client work. */
  void requestSlice();

  /**
   * Whether this shard owns slots and so receives clients' FUNCTION commands. If not, it copies the
   * source's function libraries.
   */
  boolean ownsSlots();

  /** Whether there is no memory for more keys. */
  boolean lacksMemory();

  /** Sets the memory of the snapshot being loaded, and returns whether that much is free. */
  boolean reserveMemory(long bytes);

  /** Whether this shard's replicas must catch up first to avoid being disconnected. */
  boolean areReplicasBehind();

  void logInfo(String text);
}
