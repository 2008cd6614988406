package io.vedette.tests.simulation.server;

import io.vedette.control.lease.LoopWriteMonitor;
import io.vedette.node.subsystem.aof.LoopWritePolicyAccess;

/** Runs the AOF writes of a node's event loop. A write to a hung disk blocks the loop. */
final class SimLoopWrites {
  private final SimNode node;
  private final LoopWritePolicyAccess policy = new LoopWritePolicyAccess();
  private final LoopWriteMonitor monitor = new LoopWriteMonitor();

  /** Completes the write that blocks the loop; null if there is none. */
  private Runnable blockedWrite;

  SimLoopWrites(SimNode node) {
    this.node = node;
  }

  LoopWritePolicyAccess policy() {
    return policy;
  }

  LoopWriteMonitor monitor() {
    return monitor;
  }

  void run(SimCopy copy, Runnable write) {
    if (!node.isDiskHung()) {
      write.run();
      return;
    }
    long startMs = node.monotonicMs();
    monitor.onWriteStarted();
    node.blockEventLoop();
    blockedWrite =
        () -> {
          copy.tell(
              LoopWritePolicyAccess.blockedMessage(
                  node.monotonicMs() - startMs, monitor.onWriteEnded()));
          write.run();
        };
  }

  /** Completes a blocked write if the disk works again. */
  void resume() {
    if (blockedWrite != null && !node.isDiskHung()) {
      blockedWrite.run();
      blockedWrite = null;
      node.unblockEventLoop();
    }
  }
}
