package io.vedette.drill.power;

import io.vedette.client.Await;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.Timeout;
import io.vedette.cluster.local.ClusterStateFile;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.cluster.local.LocalCluster;
import io.vedette.cluster.process.ProcessId;
import io.vedette.drill.fault.FaultInjector;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Simulates a simultaneous power loss on several hosts, followed by a reboot.
 *
 * <p>A host without power sends nothing, not even a connection reset. Its processes are therefore
 * suspended first and killed only when the power returns, just as a rebooted host resets its old
 * connections.
 *
 * @param processes all processes on these hosts
 * @param disks all disks of these hosts
 */
record PowerLoss(
    String victim,
    LocalCluster cluster,
    List<Running> processes,
    List<LoopDisk> disks,
    Consumer<String> progress)
    implements FaultInjector {
  private static final Duration INJECTION_TIMEOUT = Duration.ofMinutes(1);

  @Override
  public void prepare() {
    ProcessId.prepareSignals();
  }

  @Override
  public void injectFault() {
    signal("STOP");
    require("been suspended", ProcessId::isHalted);
    disks.forEach(LoopDisk::cutPower);
  }

  /** Restarts the processes. After a total power loss, also waits until the cluster is ready. */
  @Override
  public void heal() {
    signal("KILL");
    require("exited", id -> !id.isAlive());
    disks.forEach(LoopDisk::restorePower);
    ClusterStateFile state = ClusterStateFile.load(cluster.dir()).orElseThrow();
    boolean affectsAllProcesses = processes.size() == state.processes().size();
    for (Running one : processes) {
      state = cluster.restart(state, one.member());
    }
    if (affectsAllProcesses) {
      cluster.awaitReady(state, Timeout.whileProgressing(), progress);
    }
  }

  private void signal(String name) {
    ProcessId.signal(name, processes.stream().map(Running::id).toList());
  }

  private void require(String what, Predicate<ProcessId> condition) {
    if (!Await.until(
        INJECTION_TIMEOUT, () -> processes.stream().map(Running::id).allMatch(condition))) {
      throw new ClusterException("not all processes of " + victim + " have " + what);
    }
  }
}
