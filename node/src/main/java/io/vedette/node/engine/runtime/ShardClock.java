package io.vedette.node.engine.runtime;

import io.vedette.control.lease.SuspendAwareClock;
import io.vedette.transport.FaultPoints;
import java.lang.management.ManagementFactory;

/** The clocks that a shard reads, so that tests and simulations can set them. */
public interface ShardClock {
  /** The machine's clocks. */
  ShardClock SYSTEM =
      new ShardClock() {
        private final SuspendAwareClock leases =
            new SuspendAwareClock(
                () -> FaultPoints.clocks().monotonicMs(), () -> FaultPoints.clocks().wallMs());

        @Override
        public long wallMs() {
          return System.currentTimeMillis();
        }

        @Override
        public long monotonicNs() {
          return System.nanoTime();
        }

        @Override
        public long threadCpuMs() {
          return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() / 1_000_000;
        }

        @Override
        public long leaseMs() {
          return leases.nowMs();
        }

        @Override
        public long lastLeaseMs() {
          return leases.lastKnownMs();
        }
      };

  /** Returns the Unix time, which may jump. */
  long wallMs();

  long monotonicNs();

  default long monotonicMs() {
    return monotonicNs() / 1_000_000;
  }

  /** Returns the CPU time of the calling thread, or a constant if it is unknown. */
  default long threadCpuMs() {
    return 0;
  }

  /** Returns the time for lease checks; see {@link SuspendAwareClock}. */
  default long leaseMs() {
    return monotonicMs();
  }

  /**
   * Returns a cheaper, less exact lease time for per-command checks. {@link #leaseMs} is checked
   * again before the reply is sent.
   */
  default long lastLeaseMs() {
    return monotonicMs();
  }
}
