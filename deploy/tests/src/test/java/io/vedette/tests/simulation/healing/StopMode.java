package io.vedette.tests.simulation.healing;

/** How a process stops. */
enum StopMode {
  /** SIGTERM. A node syncs its files before it exits. */
  SHUTDOWN,
  /** SIGKILL. The page cache survives, and the boot ID stays the same. */
  CRASH,
  /** The host loses unsynced data, and gets a new boot ID. */
  POWER_FAILURE
}
