package io.vedette.drill.fault;

import io.vedette.client.Await;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.cluster.local.LocalCluster;
import io.vedette.cluster.process.ProcessId;
import java.time.Duration;

/** Kills or suspends the master's process with a signal. */
record SignalFault(MasterFault fault, LocalCluster cluster, Running process)
    implements FaultInjector {
  /** A thread reacts to a signal only after its fsync. */
  private static final Duration INJECTION_TIMEOUT = Duration.ofSeconds(30);

  @Override
  public String victim() {
    return process.member().name() + ", pid " + process.id().pid();
  }

  @Override
  public void prepare() {
    ProcessId.prepareSignals();
  }

  @Override
  public void injectFault() {
    process.id().signal(fault == MasterFault.KILL_MASTER ? "KILL" : "STOP");
    if (!Await.until(INJECTION_TIMEOUT, process.id()::isHalted)) {
      throw new ClusterException(fault.command() + " did not halt process " + process.id().pid());
    }
  }

  @Override
  public void heal() {
    if (fault == MasterFault.KILL_MASTER) {
      cluster.restart(cluster.require(), process.member());
    } else {
      release();
    }
  }

  @Override
  public void release() {
    process.id().signal("CONT");
  }
}
