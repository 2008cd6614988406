package io.vedette.sentinel;

import io.vedette.control.message.Announce;
import io.vedette.control.message.ControlMessage;
import io.vedette.control.message.CopyRole;
import io.vedette.control.message.ExternalAddress;
import io.vedette.control.message.Fence;
import io.vedette.control.message.FenceAck;
import io.vedette.control.message.HealthCheck;
import io.vedette.control.message.HealthReport;
import io.vedette.control.message.MessageCodec;
import io.vedette.control.message.ReplicationProgress;
import io.vedette.control.message.Role;
import io.vedette.control.message.ToSentinel;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.consensus.LedgerState;
import io.vedette.sentinel.effect.Effect;
import io.vedette.sentinel.monitor.LivenessEnd;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

/**
 * Runs a failover between scratch sentinels and stub nodes, in virtual time and without sockets or
 * files. Most failovers are the first in their process, and loading and linking the code takes
 * longer than running it.
 */
final class ElectionWarmUp {
  private static final String NAME = "scratch";
  private static final int NODES = 3;
  private static final List<Endpoint> SENTINELS = List.of(endpoint(1), endpoint(2));
  private static final int DOWN_AFTER_MS = 1_000;
  private static final int STEP_MS = 200;
  private static final int MAX_TIME_MS = 10_000;

  private final Map<Endpoint, SentinelCore> sentinels = new LinkedHashMap<>();
  private final Map<Endpoint, StubNode> nodes = new LinkedHashMap<>();
  private final Queue<Runnable> deliveries = new ArrayDeque<>();
  private Topology topology = Topology.none();
  private long nowMs;

  ElectionWarmUp() {
    for (Endpoint control : SENTINELS) {
      sentinels.put(
          control,
          new SentinelCore(
              config(control), new SplittableRandom(control.port()), LedgerState.EMPTY, nowMs));
    }
    for (int i = 1; i <= NODES; i++) {
      Endpoint control = endpoint(100 * i);
      nodes.put(control, new StubNode(control));
    }
  }

  private static Endpoint endpoint(int port) {
    return new Endpoint(NAME, port);
  }

  private static SentinelConfig config(Endpoint control) {
    String id = Integer.toString(control.port()).repeat(40);
    return new SentinelConfig(
        control.toString(),
        NAME,
        id,
        control.port(),
        0,
        control,
        control,
        ExternalAddress.NONE,
        SENTINELS,
        SENTINELS.size(),
        NODES,
        1,
        NODES - 1,
        DOWN_AFTER_MS,
        MAX_TIME_MS,
        0,
        0,
        0,
        0,
        0,
        "",
        false,
        KeyPlacement.DEFAULT);
  }

  /** Places a shard and crashes its master. Returns whether the master was replaced. */
  boolean run() {
    if (!runUntil(() -> !topology.isNone())) {
      return false;
    }
    step();
    CopyLocation master = shard().masterCopy();
    nodes.remove(master.control());
    for (SentinelCore core : sentinels.values()) {
      perform(
          core, core.onLivenessConnectionClosed(master.endpoint(), LivenessEnd.FIN, nowMs, nowMs));
      perform(core, core.onLivenessConnectionRefused(master.endpoint(), nowMs, nowMs));
    }
    boolean isReplaced = runUntil(() -> !shard().master().equals(master.node()));
    step();
    return isReplaced;
  }

  private Shard shard() {
    return topology.shards().getFirst();
  }

  private boolean runUntil(BooleanSupplier condition) {
    while (!condition.getAsBoolean() && nowMs < MAX_TIME_MS) {
      step();
    }
    return condition.getAsBoolean();
  }

  private void step() {
    nowMs += STEP_MS;
    sentinels.forEach((control, core) -> {
      nodes.values().forEach(node -> send(control, node.announce()));
      perform(core, core.tick(nowMs));
    });
    while (!deliveries.isEmpty()) {
      deliveries.remove().run();
    }
  }

  private void perform(SentinelCore core, List<Effect> effects) {
    for (Effect effect : effects) {
      switch (effect) {
        case Effect.Send send -> send(send.to(), send.message());
        case Effect.Persist _ -> deliveries.add(() -> perform(core, core.onPersisted(nowMs)));
        case Effect.Publish publish -> topology = publish.topology();
        default -> {}
      }
    }
  }

  private void send(Endpoint to, ControlMessage message) {
    deliveries.add(() -> deliver(to, MessageCodec.decode(MessageCodec.encode(message))));
  }

  private void deliver(Endpoint to, ControlMessage message) {
    SentinelCore core = sentinels.get(to);
    StubNode node = nodes.get(to);
    if (core != null && message instanceof ToSentinel input) {
      perform(core, core.onMessage(input, nowMs));
    } else if (node != null && message instanceof HealthCheck check) {
      send(check.from(), node.report(check));
    } else if (node != null && message instanceof Fence fence) {
      send(fence.from(), node.acknowledge(fence));
    }
  }

  /** A node whose copy always has its role in the newest topology, and all data. */
  private final class StubNode {
    private static final long INCARNATION = 42;
    private static final int PRIORITY = 100;
    private static final String ID = ReplicationProgress.EMPTY.replId();

    private final Endpoint control;
    private final String name;

    StubNode(Endpoint control) {
      this.control = control;
      name = "node-" + control.port();
    }

    Announce announce() {
      return new Announce(
          control,
          NAME,
          Role.NODE,
          name,
          INCARNATION,
          control.host(),
          control.port() + 1,
          0,
          topology.version());
    }

    HealthReport report(HealthCheck check) {
      boolean isMaster = shard().master().equals(name);
      return new HealthReport(
          control,
          check.shard(),
          name,
          INCARNATION,
          ID,
          check.seq(),
          nowMs,
          isMaster ? CopyRole.MASTER : CopyRole.REPLICA,
          shard().epoch(),
          topology.version(),
          progress(),
          true,
          0,
          isMaster ? Optional.empty() : Optional.of(shard().masterCopy().endpoint()),
          PRIORITY,
          isMaster,
          List.of(),
          new HealthReport.More(true, List.of(), Optional.empty()));
    }

    FenceAck acknowledge(Fence fence) {
      return new FenceAck(
          control,
          fence.shard(),
          name,
          INCARNATION,
          fence.epoch(),
          fence.epoch(),
          CopyRole.REPLICA,
          progress(),
          PRIORITY);
    }

    private ReplicationProgress progress() {
      return new ReplicationProgress(ID, shard().epoch(), 1, 1, true);
    }
  }
}
