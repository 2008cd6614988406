package io.vedette.tests.simulation.server;

import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;

/** A process with a data directory, which can be wiped or restored while the process is stopped. */
public abstract class SimStatefulProcess extends SimProcess {
  SimStatefulProcess(SimNetwork network, String host) {
    super(network, host);
  }

  /** Deletes everything in the directory. */
  public abstract void wipeDirectory();

  /** Copies the directory, and returns the action that rolls it back to that copy. */
  public abstract Runnable backUpDirectory();
}
