package io.vedette.drill.fault;

import io.vedette.client.Await;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.local.ClusterStateFile;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.cluster.local.LocalCluster;
import io.vedette.cluster.process.ProcessId;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/** Kills or stops several local processes at once, and restarts or resumes them. */
record ProcessFault(LocalCluster cluster, List<Running> processes, boolean kills)
    implements FaultInjector {
  private static final Duration SIGNAL_TIMEOUT = Duration.ofSeconds(30);

  @Override
  public String victim() {
    return processes.stream().map(one -> one.member().name()).collect(Collectors.joining(", "));
  }

  @Override
  public void injectFault() {
    ProcessId.signal(kills ? "KILL" : "STOP", ids());
    if (!Await.until(SIGNAL_TIMEOUT, () -> ids().stream().allMatch(this::hasTakenEffect))) {
      throw new ClusterException(victim() + " did not react to the signal");
    }
  }

  private boolean hasTakenEffect(ProcessId id) {
    return id.isHalted() && !(kills && id.isAlive());
  }

  @Override
  public void heal() {
    ProcessId.signal("CONT", ids());
    if (kills) {
      ClusterStateFile state = cluster.require();
      for (Running process : processes) {
        if (!process.id().isAlive()) {
          state = cluster.restart(state, process.member());
        }
      }
    }
  }

  private List<ProcessId> ids() {
    return processes.stream().map(Running::id).toList();
  }
}
