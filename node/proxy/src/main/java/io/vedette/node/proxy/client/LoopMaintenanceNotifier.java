package io.vedette.node.proxy.client;

import io.vedette.auth.login.MaintenanceNotices;
import io.vedette.auth.login.MaintenanceNotices.Cause;
import io.vedette.node.proxy.upstream.ShardState;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import java.util.function.Consumer;

/**
 * Decides when the clients of an event loop receive {@link MaintenanceNotices}: while commands wait
 * for a master during a handover or failover, and when a new topology changes a shard's master or
 * slots. Does no I/O.
 */
public final class LoopMaintenanceNotifier implements MaintenanceNotices.Port<ProxyClientInfo> {
  /**
   * Commands must wait this long before clients are notified. Shorter waits also occur while
   * connecting.
   */
  private static final int NOTIFICATION_DELAY_MS = 10;

  private static final long NEVER = Long.MAX_VALUE;

  private final ProxyCore core;
  private final ProxyCore.Shell shell;
  private final MaintenanceNotices<ProxyClientInfo> notices = new MaintenanceNotices<>(this);
  private long notifyAfterMs = NEVER;

  LoopMaintenanceNotifier(ProxyCore core, ProxyCore.Shell shell) {
    this.core = core;
    this.shell = shell;
  }

  void onTopology(Topology before, Topology current) {
    for (Shard shard : current.shards()) {
      if (before
          .shard(shard.name())
          .filter(was -> !was.master().equals(shard.master()) || !was.slots().equals(shard.slots()))
          .isPresent()) {
        waiting(shard.name(), current);
      }
    }
  }

  /** Does periodic work; returns whether it needs another tick. */
  boolean tick() {
    ShardState awaited = core.shards().awaited();
    notifyAfterMs =
        awaited == null ? NEVER : Math.min(notifyAfterMs, core.nowMs() + NOTIFICATION_DELAY_MS);
    if (core.nowMs() >= notifyAfterMs) {
      waiting(awaited.name(), core.routing().topology());
    }
    return notices.tick(core.nowMs());
  }

  private void waiting(String shard, Topology topology) {
    notices.reportWaiting(Cause.at(shard, topology), shard, core.nowMs());
  }

  /** See {@link MaintenanceNotices#close}. */
  public void close() {
    notices.close();
  }

  @Override
  public void forEachClient(Consumer<ProxyClientInfo> action) {
    shell.sessions().forEach(session -> action.accept(session.info()));
  }

  @Override
  public long idleMs(ProxyClientInfo client) {
    return core.nowMs() - client.lastActiveMs();
  }

  @Override
  public void push(ProxyClientInfo client, byte[] frame) {
    client.session.output.push(frame, 0, frame.length);
  }
}
