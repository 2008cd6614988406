package io.vedette.node.process;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Topology;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Gives the cluster simulation access to the package-private {@link ShutdownHandover}. */
public final class ShutdownHandoverAccess {
  private final ShutdownHandover handover;

  public ShutdownHandoverAccess(
      String node, Endpoint control, List<Endpoint> sentinels, long timeoutMs, long nowMs) {
    this.handover = new ShutdownHandover(node, control, sentinels, timeoutMs, nowMs);
  }

  public static void install(GracefulShutdown shutdown, Consumer<Runnable> handover) {
    shutdown.setHandover(handover);
  }

  public Optional<Endpoint> nextHandoverSentinel(
      Topology topology, Set<Endpoint> reached, long nowMs) {
    return handover.nextHandoverSentinel(topology, reached, nowMs);
  }
}
