package io.vedette.tests.simulation.server;

import io.vedette.node.process.GracefulShutdown;
import io.vedette.node.process.ShutdownHandoverAccess;
import io.vedette.node.subsystem.shutdown.ShutdownCoordinator;
import io.vedette.node.subsystem.shutdown.ShutdownDirectives;
import io.vedette.protocol.topology.Endpoint;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Stops one run of a node with the real {@link GracefulShutdown}, including the handover. */
final class SimShutdown implements GracefulShutdown.Exit {
  private static final long ASK_EVERY_US = 100_000;

  /** The time between the retirement of the copies and the exit of the process. */
  private static final long EXIT_US = 50_000;

  private final SimNode node;
  private final List<Endpoint> sentinels;
  private final GracefulShutdown shutdown;

  SimShutdown(SimNode node, List<Endpoint> sentinels) {
    this.node = node;
    this.sentinels = sentinels;
    this.shutdown = new GracefulShutdown(this);
    ShutdownHandoverAccess.install(shutdown, this::handOver);
  }

  ShutdownCoordinator coordinator() {
    return shutdown;
  }

  void addCopy(SimCopy copy) {

    shutdown.addCopy(copy::tell);
  }

  void request() {
    shutdown.request(ShutdownDirectives.onSignal(node.config(), "TERM"));
  }

  private void handOver(Runnable then) {
    long timeoutMs = node.config().get(ShutdownDirectives.SHUTDOWN_TIMEOUT) * 1000L;
    askToLeave(
        new ShutdownHandoverAccess(
            node.host(), node.controlAddress(), sentinels, timeoutMs, node.monotonicMs()),
        then);
  }

  private void askToLeave(ShutdownHandoverAccess handover, Runnable then) {
    Set<Endpoint> reachable =
        sentinels.stream()
            .filter(sentinel -> node.network().isReachable(node, sentinel))
            .collect(Collectors.toSet());
    handover
        .nextHandoverSentinel(node.topology(), reachable, node.monotonicMs())
        .ifPresentOrElse(
            sentinel -> {
              node.network().send(node, sentinel, node.announcement().withLeaving(true));
              node.scheduleOnControlThread(ASK_EVERY_US, () -> askToLeave(handover, then));
            },
            then);
  }

  /** Replaces {@link GracefulShutdown#retireAll}, which would block the simulation's thread. */
  @Override
  public void proceedToExit() {
    shutdown.beginRetirement();
    node.schedule(EXIT_US, node::kill);
  }

  @Override
  public void fail(String reason) {
    throw new IllegalStateException(node.host() + " failed: " + reason);
  }

  @Override
  public void fail(Throwable cause) {
    throw new IllegalStateException(node.host() + " failed: " + cause, cause);
  }
}
