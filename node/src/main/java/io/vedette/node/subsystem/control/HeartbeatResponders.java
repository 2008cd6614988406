package io.vedette.node.subsystem.control;

import io.vedette.control.lease.HeartbeatResponder;
import io.vedette.control.message.HealthCheck;
import io.vedette.control.message.Heartbeat;
import io.vedette.control.message.ToSentinel;
import io.vedette.protocol.topology.Endpoint;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Holds a {@link HeartbeatResponder} for each shard copy of a node, and sends the messages of the
 * node and its copies to the sentinels. Thread-safe.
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
    outbox.send(sentinel, message);
  }

  /** Answers for all copies from their published reports. */
  public void onHeartbeat(Heartbeat heartbeat, long nowMs) {
    heartbeat
        .reply(check -> of(check.shard()).onHeartbeat(check, nowMs))
        .ifPresent(reply -> send(heartbeat.from(), reply));
  }

  /** Answers if the copy is busy. The caller must still forward the check to the copy. */
  public void onCheck(HealthCheck check, long nowMs) {
    of(check.shard()).onCheck(check, nowMs).ifPresent(report -> send(check.from(), report));
  }
}
