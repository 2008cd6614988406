package io.vedette.tests.simulation.workload;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The application: clients that each run one random operation after the other through a proxy. */
public final class SimClients extends SimProcess {

  /** Clients work in bursts: short pauses cause conflicts, and long ones keep a run cheap. */
  private static final int MAX_SHORT_PAUSE_US = 2_000;

  private static final int MAX_LONG_PAUSE_US = 200_000;
  private static final int OPERATIONS_PER_BURST = 4;

  private final Map<SimRespConnection, Endpoint> connections = new LinkedHashMap<>();
  private int running;
  private boolean isStopping;

  public SimClients(SimNetwork network) {
    super(network, "clients");
  }

  /** Starts the clients. Each operation comes from a random entry of the workloads. */
  public void run(List<Endpoint> proxies, List<SimWorkload> workloads, int clientsPerProxy) {
    for (Endpoint proxy : proxies) {
      for (int i = 0; i < clientsPerProxy; i++) {
        running++;
        next(proxy, new SimRespConnection(this, proxy), workloads);
      }
    }
  }

  /** Lets each client finish its operation. Returns false if one still waits at the timeout. */
  public boolean finish(long timeoutMs) {
    isStopping = true;
    return scheduler.runUntil(() -> running == 0, timeoutMs);
  }

  /**
   * Whether a client of the proxy has got only the cluster's errors, or no reply, since this time.
   */
  public boolean hasFailedSince(Endpoint proxy, long sinceMs) {
    return connections.entrySet().stream()
        .filter(it -> it.getValue().equals(proxy))
        .anyMatch(it -> it.getKey().hasFailedSince(sinceMs));
  }

  private void next(Endpoint proxy, SimRespConnection previous, List<SimWorkload> workloads) {
    connections.remove(previous);
    if (isStopping) {
      running--;
      return;
    }
    SimRespConnection connection =
        previous.isLost() ? new SimRespConnection(this, proxy) : previous;
    connections.put(connection, proxy);
    scheduler
        .pick(workloads)
        .start(connection, () -> schedule(pauseUs(), () -> next(proxy, connection, workloads)));
  }

  private long pauseUs() {
    boolean isLong = scheduler.random().nextInt(OPERATIONS_PER_BURST) == 0;
    return scheduler.random().nextInt(1, isLong ? MAX_LONG_PAUSE_US : MAX_SHORT_PAUSE_US);
  }
}
