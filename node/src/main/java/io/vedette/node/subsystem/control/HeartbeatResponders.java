package io.vedette.node.subsystem.control;

import io.vedette.control.lease.HeartbeatResponder;
import io.vedette.control.message.HealthCheck;
import io.vedette.control.message.HealthReport;
import io.vedette.control.message.ToSentinel;
import io.vedette.protocol.topology.Endpoint;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Holds a {@link HeartbeatResponder} for each shard copy of a node, which answers heartbeats while
 * the copy is busy. Messages from the copies to the sentinels pass through this class, so each
 * responder sees its copy's latest health report.
 */
public final class HeartbeatResponders implements ControlOutbox {
  private final ControlOutbox outbox;
  private final Map<String, HeartbeatResponder> responders = new ConcurrentHashMap<>();

  public HeartbeatResponders(ControlOutbox outbox) {
    this.outbox = outbox;
  }

  HeartbeatResponder of(String shard) {
    return responders.computeIfAbsent(shard, name -> new HeartbeatResponder());
  }

  @Override
  public void send(Endpoint sentinel, ToSentinel message) {
    if (message instanceof HealthReport report) {
      of(report.shard()).onReport(report);
    }
    outbox.send(sentinel, message);
  }

  /** Answers at once if the copy is busy; the check goes to it all the same. */
  public void onCheck(HealthCheck check, long nowMs) {
    of(check.shard()).onCheck(check, nowMs).ifPresent(report -> outbox.send(check.from(), report));
  }
}
