package io.vedette.node.subsystem.aof;

/**
 * The asynchronous disk interface of {@link AppendOnlyFile}. Tasks are submitted, and results
 * delivered, on the shard's thread.
 */
public interface AofDisk {
  /**
   * Has the disk do a task; {@link AppendOnlyFile#done} follows.
   *
   * @param chain to be repeated in the answer
   */
  void submit(long chain, AofTask task);

  /**
   * The same, and the shard's thread rests until the disk has done it, no longer than this.
   *
   * @return whether it is done; {@link AppendOnlyFile#done} follows in any case
   */
  boolean submitAndAwait(long chain, AofTask task, long maxNs);

  /**
   * Has {@link AppendOnlyFile#onWakeUp} called once after about this time; 0: when the commands
   * that are there already have been executed.
   */
  void wakeAfter(long delayNs);
}
