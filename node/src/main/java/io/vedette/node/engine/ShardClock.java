package io.vedette.node.engine;

import io.vedette.control.lease.SuspendAwareClock;
import io.vedette.transport.FaultPoints;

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
        public long leaseMs() {
          return leases.nowMs();
        }

        @Override
        public long lastLeaseMs() {
          return leases.lastKnownMs();
        }
      };

  /** Milliseconds since 1970; may jump. */
  long wallMs();

  /** Nanoseconds since some instant; never goes back. */
  long monotonicNs();

  /** Milliseconds since some instant; never goes back. */
  default long monotonicMs() {
    return monotonicNs() / 1_000_000;
  }

  /** The clock by which leases go: see {@link SuspendAwareClock}. */
  default long leaseMs() {
    return monotonicMs();
  }

  /** The same for every command; {@link #leaseMs} has the last word before it is answered. */
  default long lastLeaseMs() {
    return monotonicMs();
  }
}
