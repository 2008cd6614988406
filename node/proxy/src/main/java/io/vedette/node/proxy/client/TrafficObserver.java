package io.vedette.node.proxy.client;

import io.vedette.node.proxy.service.ServiceMonitor;
import io.vedette.node.proxy.service.TrafficCounter;
import io.vedette.node.proxy.upstream.ShardState;
import io.vedette.node.proxy.upstream.queue.Carrier;
import io.vedette.node.proxy.upstream.queue.PendingCommand;

/**
 * Counts what one event loop's clients get, for the {@link ServiceMonitor}. Confined to the loop.
 */
public final class TrafficObserver {
  private static final int INTERVAL_MS = 400;

  private final ProxyCore core;
  private final ProxyCore.Shell shell;
  private final TrafficCounter withoutShard = new TrafficCounter();
  private long dueMs = Long.MIN_VALUE;

  TrafficObserver(ProxyCore core, ProxyCore.Shell shell) {
    this.core = core;
    this.shell = shell;
  }

  private TrafficCounter counterOf(PendingCommand command) {
    return command.route().carrier() instanceof Carrier carrier && !carrier.isRetired()
        ? carrier.shard().traffic
        : withoutShard;
  }

  void onEnded(PendingCommand command, long tookMicros) {
    if (tookMicros >= 0 && isDataCommand(command)) {
      long waitedMicros = tookMicros - command.timing().memoryMicros();
      TrafficCounter counter = counterOf(command);
      counter.onEnded(waitedMicros);
      counter.onWaited(waitedMicros / 1000, core.nowMs());
    }
  }

  /** Other commands, such as WAIT and SAVE, take as long as the client has asked for. */
  private static boolean isDataCommand(PendingCommand command) {
    return (command.request().isStored() || command.timing().requests() != null)
        && command.kind() != PendingCommand.Kind.WAIT;
  }

  void onError(PendingCommand command, byte[] bytes, int from, int to) {
    counterOf(command).onError(bytes, from, to, core.nowMs());
  }

  /** Counts an error that the proxy has returned without starting the command. */
  void onError(byte[] bytes, int length) {
    withoutShard.onError(bytes, 0, length, core.nowMs());
  }

  /** Passes the counts to the monitor. Call it at least once a second. */
  public void flushIfDue(ServiceMonitor monitor) {
    if (core.nowMs() < dueMs) {
      return;
    }
    dueMs = core.nowMs() + INTERVAL_MS;
    for (ProxySession session : shell.sessions()) {
      if (session.hasUnanswered() && session.state().deliversReplies()) {
        // The first is a cross-shard transaction, and the second may be part of a split command.
        observe(session.firstUnanswered());
        observe(session.queue().first());
      }
    }
    long wallMs = core.wallMicros() / 1000;
    monitor.drain(ServiceMonitor.NO_SHARD, withoutShard, core.nowMs(), wallMs);
    for (int i = 0; i < core.shards().size(); i++) {
      ShardState shard = core.shard(i);
      // This also covers blocking commands, and the requests that the proxy makes for them.
      shard.traffic.onWaited(shard.longestWaitMs(), core.nowMs());
      monitor.drain(shard.name(), shard.traffic, core.nowMs(), wallMs);
    }
  }

  private void observe(PendingCommand command) {
    if (command != null && isDataCommand(command)) {
      counterOf(command).onWaited(command.timing().waitedMs(core.nowNs()), core.nowMs());
    }
  }
}
