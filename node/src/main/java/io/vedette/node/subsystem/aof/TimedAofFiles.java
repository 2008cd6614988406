package io.vedette.node.subsystem.aof;

import io.vedette.transport.FaultPoints;

/** Runs tasks on the real disk, and times the plain writes for a {@link LoopWritePolicy}. */
record TimedAofFiles(AofFiles files, LoopWritePolicy policy) {
  AofTaskResult run(long chain, AofTask task) {
    long startNs = System.nanoTime();
    FaultPoints.diskTask();
    AofTaskResult result = files.run(chain, task);
    if (task instanceof AofTask.Write write && write.fsync() != AofTask.Fsync.INLINE) {
      policy.onWritten(write.bytes(), startNs, System.nanoTime());
    }
    return result;
  }

  /** Whether a write is unlikely to block. Call it only while no task runs. */
  boolean isCheap(AofTask.Write write) {
    return policy.allows(write.bytes()) && files.isPlainAppend();
  }
}
