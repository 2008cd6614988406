package io.vedette.node.subsystem.replication.common;

import io.vedette.node.engine.runtime.ChildActorsAdapter;
import io.vedette.node.engine.wait.WaitMessage;
import io.vedette.node.subsystem.aof.backlog.BacklogRange;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.store.command.ClientSocket;

/**
 * The side effects that {@code Replication} delegates to its environment. Called on the shard's
 * thread.
 */
public interface ReplicationPort {
  /** A reader of the append-only file, which gives one piece for each pull. */
  interface FileFeed {
    /** Requests the next piece. */
    void pull();

    void stop();
  }

  /** Reads a range of the stream from the append-only file; the results arrive as events. */
  FileFeed readFiles(BacklogRange range);

  /** A temporary file that is read once, from its start. Results arrive as {@link SpillEvent}s. */
  interface SpillFile {
    void append(byte[] bytes);

    void read(int bytes);

    /** Deletes the file. */
    void close();
  }

  SpillFile openSpillFile(long sessionId);

  /** Starts a link to a master, in place of the present one. */
  void connectToMaster(MasterTarget target);

  /** Ends the link to the master, if there is one. */
  void disconnectFromMaster();

  /** Resumes or pauses reading from the master. */
  void readFromMaster(boolean on);

  /**
   * Sends the master this replica's offsets.
   *
   * @param fsyncedOffset negative to omit it
   */
  void acknowledgeToMaster(long appliedOffset, long fsyncedOffset);

  /** Sends the master our offsets and a report. A port may leave the optional report out. */
  default void reportToMaster(long appliedOffset, long fsyncedOffset, PersistenceReport report) {
    acknowledgeToMaster(appliedOffset, fsyncedOffset);
  }

  /** Called when this replica has all the data that the master had when the link opened. */
  void synced();

  /**
   * Reports that a batch of the stream was applied.
   *
   * @param isAwaited whether the master waits for its acknowledgment
   */
  default void onStreamApplied(int commands, boolean isAwaited) {}

  /** Returns an applied batch to the link to the master, if there is one. */
  void recycle(CommandBatch batch);

  /** Starts a {@code ReplicaLink}, which owns the socket from now on. */
  ChildActorsAdapter.Child<ReplicaLinkMessage> openReplicaLink(long sessionId, ClientSocket socket);

  /** Puts a message into the shard's own mailbox. */
  void tell(WaitMessage message);

  /** Sends the shard a message after a delay. Even without a delay, socket I/O comes first. */
  void schedule(long delayMs, ReplicationMessage message);

  /** Requests an additional {@code Replication.tick} after a delay. */
  default void requestTick(long delayMs) {
    schedule(delayMs, ReplicationMessage.WorkDue.INSTANCE);
  }

  /** Requests a {@code Replication.tick} for the next slice of a snapshot. */
  default void requestSlice() {
    requestTick(0);
  }

  /** Resumes the clients whose writes were held. */
  void resumeWrites();

  /** Called when a peer knows a newer epoch, which means that this master was replaced. */
  void newerEpochSeen(long epoch);

  void logInfo(String text);

  /** Logs a problem that an operator must resolve. */
  default void logWarning(String text) {
    logInfo(text);
  }
}
