package io.vedette.node.subsystem.cluster;

import io.vedette.auth.login.MaintenanceNotices;
import io.vedette.auth.login.MaintenanceNotices.Cause;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.runtime.SubsystemMessage;
import io.vedette.node.subsystem.slots.SlotMigrationState;
import io.vedette.store.command.Session;
import java.util.function.Consumer;

/**
 * Sends {@link MaintenanceNotices} to a shard copy's clients while their writes wait for a handover
 * to finish. Only Redis Cluster clients wait in this way. Confined to the shard's thread.
 */
final class CopyMaintenanceNotifier implements MaintenanceNotices.Port<Session> {
  /** The timer message; sent only while there are notices to follow up. */
  private enum Tick implements SubsystemMessage {
    INSTANCE
  }

  private final ShardCopyContext copy;
  private final String shard;
  private final SlotMigrationState slots;
  private final MaintenanceNotices<Session> notices = new MaintenanceNotices<>(this);
  private boolean ticks;

  CopyMaintenanceNotifier(ShardCopyContext copy, String shard, SlotMigrationState slots) {
    this.copy = copy;
    this.shard = shard;
    this.slots = slots;
    copy.messages().register(Tick.class, _ -> tick());
  }

  void onFenceAck() {
    if (!ticks) {
      tick();
    }
  }

  private void tick() {
    long nowMs = copy.clock().monotonicMs();
    if (copy.state().awaitsSuccessor()) {
      notices.reportWaiting(Cause.at(shard, slots.topology()), shard, nowMs);
    }
    ticks = notices.tick(nowMs);
    if (ticks) {
      copy.ports().schedule(MaintenanceNotices.TICK_MS, Tick.INSTANCE);
    }
  }

  @Override
  public void forEachClient(Consumer<Session> action) {
    copy.clients().sessions().forEach(action);
  }

  @Override
  public long idleMs(Session client) {
    return client.isPostponed() ? 0 : copy.clock().wallMs() - client.lastActiveMs();
  }

  @Override
  public void push(Session client, byte[] frame) {
    if (copy.clients().isConnected(client)) {
      copy.pushes().push(client, frame, 0, frame.length);
    }
  }
}
