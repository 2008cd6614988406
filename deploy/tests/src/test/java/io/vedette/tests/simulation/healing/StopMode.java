package io.vedette.tests.simulation.healing;

/** How a process stops. */
enum StopMode {
  /** SIGTERM. A node syncs its files before it exits. */
  SHUTDOWN,
  /** SIGKILL. The page cache and shared memory survive. */
  CRASH,
  /** The host loses unsynced data and shared memory. */
  POWER_FAILURE
}
