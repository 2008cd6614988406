package io.vedette.embedded;

import io.vedette.client.Address;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.process.ClusterMember;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.view.ClusterInventory;
import io.vedette.node.process.NodeProcess;
import io.vedette.node.process.ProxyProcess;
import io.vedette.runtime.process.EmbeddedContext;
import io.vedette.runtime.process.MemberFaults;
import io.vedette.sentinel.SentinelProcess;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.LoggerFactory;

/**
 * A node, sentinel or proxy of a {@link VedetteCluster}. Each method returns when it has taken
 * effect. Thread-safe.
 */
public final class VedetteMember {
  private static final long TIMEOUT_SECONDS = 120;
  private static final Duration MAX_DELAY = Duration.ofMinutes(1);
  private static final String LOGBACK = "ch.qos.logback.";

  private final VedetteCluster cluster;
  private final ClusterMember layout;
  private final List<String> arguments;
  private final Map<String, ByteBuffer> sharedMemory = new ConcurrentHashMap<>();

  /** The present or last run; null before the first. */
  private volatile EmbeddedContext run;

  private boolean isClosed;

  VedetteMember(VedetteCluster cluster, ClusterMember layout, List<String> arguments) {
    this.cluster = cluster;
    this.layout = layout;
    this.arguments = arguments;
  }

  public String name() {
    return layout.name();
  }

  /** Returns the role and the ports, which a restart keeps. */
  public ClusterMember layout() {
    return layout;
  }

  public boolean isRunning() {
    return run != null && !run.isHalted();
  }

  /** Stops the member as {@code kill -9} would: it saves nothing, and notifies no other member. */
  public void crash() {
    EmbeddedContext crashed = run;
    crashed.halt(1);
    await(crashed.exitStatus(), "has not stopped");
  }

  /**
   * Heals the member, and stops it as SIGTERM would. A node first hands over its masters and saves
   * its data.
   */
  public void stop() {
    EmbeddedContext stopping = run;
    stopping.faults().heal();
    if (!stopping.isHalted()) {
      stopping.signal("TERM");
    }
    await(stopping.exitStatus(), "has not stopped");
  }

  /**
   * Starts the member again with its files and ports, after {@linkplain #stop stopping} it if it
   * runs. It may not be in sync before {@link VedetteCluster#awaitReady} returns.
   */
  public void restart() {
    stop();
    start(List.of(this));
  }

  /** Moves the masters of this node to their replicas, without losing a write. */
  public void handOver() {
    ClusterException.require(
        layout.role() == ProcessRole.NODE, name() + " is not a node, so it has no master");
    requireReachable();
    cluster.handOver(this);
  }

  /**
   * Makes the member a silent host until {@link #heal}. It keeps running and its ports stay open,
   * but it receives nothing and sends nothing, to clients or to other members.
   */
  public void isolate() {
    faults().isolate();
  }

  /**
   * Delays all that the member sends until {@link #heal}, so each round trip to it takes this much
   * longer.
   *
   * @param delay at most one minute; it replaces an earlier delay
   */
  public void delay(Duration delay) {
    ClusterException.require(
        !delay.isNegative() && delay.compareTo(MAX_DELAY) <= 0,
        "the delay must be 0 to " + MAX_DELAY.toMillis() + " ms");
    faults().delay(delay);
  }

  /**
   * Makes this proxy run the next write of any client, and then close that client's connection in
   * place of the reply. A script, {@code EXEC} and {@code PUBLISH} count as writes. A command that
   * returns an error does not, nor does a probe of {@link VedetteCluster#awaitReady}.
   */
  public void dropNextReply() {
    dropNextReply(new AtomicBoolean(true));
  }

  void dropNextReply(AtomicBoolean isPending) {
    ClusterException.require(
        layout.role() == ProcessRole.PROXY, name() + " is not a proxy, so it has no clients");
    faults().dropNextReply(isPending);
  }

  /**
   * Ends the member's isolation, its delay and a pending {@link #dropNextReply}. The traffic that
   * has waited then arrives. A member that has crashed stays down until {@link #restart}.
   */
  public void heal() {
    run.faults().heal();
  }

  private MemberFaults faults() {
    requireRunning();
    return run.faults();
  }

  boolean isReachable() {
    return isRunning() && !run.faults().isIsolated();
  }

  void requireReachable() {
    ClusterException.require(!faults().isIsolated(), name() + " is isolated; heal it first");
  }

  /** Starts members in parallel. One that fails is stopped again. */
  static void start(List<VedetteMember> members) {
    List<Future<?>> starts = members.stream().<Future<?>>map(VedetteMember::beginStart).toList();
    List<ClusterException> failures = new ArrayList<>();
    for (int i = 0; i < members.size(); i++) {
      try {
        members.get(i).await(starts.get(i), "cannot start");
      } catch (ClusterException e) {
        failures.add(e);
        members.get(i).crash();
      }
    }
    if (!failures.isEmpty()) {
      throw failures.getFirst();
    }
  }

  private synchronized Future<?> beginStart() {
    ClusterException.require(!isClosed, "the cluster is closed");
    ClusterException.require(
        run == null || run.exitStatus().isDone(), name() + " has been restarted by another thread");
    run = new EmbeddedContext(name(), sharedMemory);
    List<String> line = new ArrayList<>();
    line.addAll(List.of("--config", layout.configFile(cluster.directory()).toString()));
    line.addAll(arguments);
    return run.submit(() -> {
      if (LoggerFactory.getILoggerFactory().getClass().getName().startsWith(LOGBACK)) {
        MemberLog.open(layout.logFile(cluster.directory()));
      }
      switch (layout.role()) {
        case NODE -> NodeProcess.start(line);
        case PROXY -> ProxyProcess.start(line);
        case SENTINEL -> SentinelProcess.start(line.subList(1, line.size()));
      }
      return null;
    });
  }

  /** Crashes all members at once, so that none of them reacts to the loss of another. */
  static void crashForGood(List<VedetteMember> members) {
    List<VedetteMember> started = members.stream().filter(VedetteMember::close).toList();
    started.forEach(member -> member.run.halt(1));
    started.forEach(VedetteMember::crash);
  }

  private synchronized boolean close() {
    isClosed = true;
    return run != null;
  }

  /** An interrupt does not end the wait, because it would leave a member half started. */
  private void await(Future<?> step, String failure) {
    boolean isInterrupted = false;
    try {
      while (true) {
        try {
          step.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
          return;
        } catch (InterruptedException _) {
          isInterrupted = true;
        }
      }
    } catch (ExecutionException e) {
      throw new ClusterException(
          name() + " " + failure + ": " + e.getCause().getMessage(), e.getCause());
    } catch (TimeoutException _) {
      throw ClusterException.format("%s %s after %d s", name(), failure, TIMEOUT_SECONDS);
    } finally {
      if (isInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void requireRunning() {
    if (!isRunning()) {
      throw ClusterException.format(
          "%s is not running; restart it first. Last lines of its log:\n%s",
          name(), Launcher.tailOf(layout.logFile(cluster.directory())));
    }
  }

  ClusterInventory.Entry entry() {
    return new ClusterInventory.Entry(
        layout.role(),
        name(),
        layout.address(),
        Optional.of(Address.local(layout.httpPort())),
        ProcessHandle.current().pid(),
        condition());
  }

  private ClusterInventory.Condition condition() {
    if (!isRunning()) {
      return ClusterInventory.Condition.ENDED;
    }
    return isReachable() ? ClusterInventory.Condition.RUNNING : ClusterInventory.Condition.SILENT;
  }

  @Override
  public String toString() {
    return name();
  }
}
