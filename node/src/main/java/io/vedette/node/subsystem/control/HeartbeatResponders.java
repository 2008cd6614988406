package io.vedette.node.subsystem.control;

import io.vedette.control.lease.HeartbeatResponder;
import io.vedette.control.message.Fence;
import io.vedette.control.message.HealthCheck;
import io.vedette.control.message.HealthReport;
import io.vedette.control.message.Heartbeat;
import io.vedette.control.message.ToMember;
import io.vedette.control.message.ToSentinel;
import io.vedette.control.message.TopologyUpdate;
import io.vedette.protocol.topology.Endpoint;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Holds a {@link HeartbeatResponder} for each shard copy of a node, and sends the messages of the
 * node and its copies to the sentinels. Thread-safe.
 */
public final class HeartbeatResponders implements ControlOutbox {
  private final ControlOutbox outbox;
  private final Supplier<HeartbeatResponder> factory;
  private final Map<String, HeartbeatResponder> responders = new ConcurrentHashMap<>();

  public HeartbeatResponders(ControlOutbox outbox) {
    this(outbox, HeartbeatResponder::new);
  }

  public HeartbeatResponders(ControlOutbox outbox, Supplier<HeartbeatResponder> factory) {
    this.outbox = outbox;
    this.factory = factory;
  }

  HeartbeatResponder of(String shard) {
    return responders.computeIfAbsent(shard, _ -> factory.get());
  }

  @Override
  public void send(Endpoint sentinel, ToSentinel message) {
    outbox.send(sentinel, message);
  }

  /**
   * Handles a message on the control thread. Returns false if the caller must forward it to the
   * node.
   */
  public boolean tryAnswer(ToMember message, long nowMs) {
    if (message instanceof Heartbeat heartbeat) {
      onHeartbeat(heartbeat, nowMs);
      return true;
    }
    observe(message, nowMs);
    return message instanceof HealthCheck check && tryAnswerCheck(check, nowMs);
  }

  /** Answers for all copies from their published reports. */
  private void onHeartbeat(Heartbeat heartbeat, long nowMs) {
    heartbeat
        .reply(check -> of(check.shard()).onHeartbeat(check, nowMs))
        .ifPresent(reply -> send(heartbeat.from(), reply));
  }

  /**
   * Answers if the copy is busy, so that checks do not pile up on an overloaded event loop. Returns
   * false if the caller must forward the check, because only the copy can answer it completely.
   */
  private boolean tryAnswerCheck(HealthCheck check, long nowMs) {
    Optional<HealthReport> answer = of(check.shard()).onCheck(check, nowMs);
    answer.ifPresent(report -> send(check.from(), report));
    return answer.isPresent() && !HealthCheck.requestsWeight(check.seq());
  }

  /** Shows the responders a message for the copies, whose threads may be blocked. */
  private void observe(ToMember message, long nowMs) {
    if (message instanceof Fence fence && !fence.mayMoveSlots()) {
      of(fence.shard()).onFence(fence.epoch(), nowMs);
    } else if (message instanceof TopologyUpdate update) {
      update.topology().shards().forEach(shard -> of(shard.name()).onTopology(shard));
    }
  }
}
