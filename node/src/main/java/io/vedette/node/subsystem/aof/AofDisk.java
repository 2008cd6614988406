package io.vedette.node.subsystem.aof;

import java.io.IOException;

/**
 * The asynchronous disk interface of {@link AppendOnlyFile}. Tasks are submitted, and results
 * delivered, on the shard's thread.
 */
public interface AofDisk {
  /**
   * Records the files that the start has found, before the first task. Blocks.
   *
   * @param hasReadFiles whether the start has read the AOF, or chosen a newer snapshot
   */
  default void adoptFiles(boolean hasReadFiles) {}

  /** Records a base file that this process has written. Blocks; any thread may call it. */
  default void onBaseCreated(String name) throws IOException {}

  /**
   * Submits a task. The result goes to {@link AppendOnlyFile#done}.
   *
   * @param chain returned in the result
   */
  void submit(long chain, AofTask task);

  /** Submits a check. Its result goes to {@link AppendOnlyFile#done} if it is to be reported. */
  void submitCheck(long chain, AofTask.Check check);

  /**
   * Submits a task and blocks the shard's thread for at most {@code maxNs}.
   *
   * @return whether it has finished; {@link AppendOnlyFile#done} is called in any case
   */
  boolean submitAndAwait(long chain, AofTask task, long maxNs);

  /**
   * Submits a write without an fsync to the shard's own thread, if it is unlikely to block.
   *
   * @return false if the caller must submit it to a disk thread
   */
  default boolean trySubmitToLoop(long chain, AofTask.Write write) {
    return false;
  }

  /**
   * Schedules one call of {@link AppendOnlyFile#onWakeUp}. With a delay of 0, it runs after the
   * commands already received. Any other delay may replace an earlier call's timer.
   */
  void wakeAfter(long delayNs);

  /** Returns a count that grows with each fsync, and so shows progress within a task. */
  long completedFsyncs();

  /**
   * Returns a count that grows while a large block is written, which is not a stall however long it
   * takes.
   */
  default long writtenParts() {
    return 0;
  }
}
