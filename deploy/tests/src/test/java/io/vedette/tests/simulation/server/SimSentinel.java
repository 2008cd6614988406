package io.vedette.tests.simulation.server;

import io.vedette.control.message.ControlMessage;
import io.vedette.control.message.ToSentinel;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.SentinelCore;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.consensus.LedgerEvent;
import io.vedette.sentinel.consensus.LedgerState;
import io.vedette.sentinel.effect.Effect;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import io.vedette.tests.simulation.world.SimSocket;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** A sentinel process: the real {@link SentinelCore} with a ledger that survives restarts. */
public final class SimSentinel extends SimProcess {
  private static final int DOWN_AFTER_MS = 500;
  private static final int FAILOVER_TIMEOUT_MS = 2_000;
  private static final long FSYNC_US = 1_000;
  private static final long RECONNECT_US = 100_000;

  /** A refusal that took longer than this does not prove that the process is dead now. */
  private static final long MAX_REFUSAL_MS = 200;

  private final int index;
  private final SimClusterLayout layout;
  private final Map<Endpoint, LivenessConnection> connections = new HashMap<>();
  private LedgerState ledger = LedgerState.EMPTY;
  private SentinelCore core;
  private long tickAtMs;

  SimSentinel(SimNetwork network, int index, SimClusterLayout layout) {
    super(network, layout.sentinels().get(index).host());
    this.index = index;
    this.layout = layout;
  }

  /** The newest topology that this sentinel has stored as committed. */
  Topology topology() {
    return ledger.committed();
  }

  /** Does what {@code SENTINEL FAILOVER} does. */
  public void requestFailover(String shard) {
    core.requestFailover(shard, monotonicMs());
    tick();
  }

  /** Does what {@code SENTINEL RESHARD} does. Returns whether the request was accepted. */
  public boolean requestReshard(int shards) {
    boolean isAccepted = core.requestReshard(shards, monotonicMs()).isEmpty();
    tick();
    return isAccepted;
  }

  @Override
  protected void onStart() {
    SentinelConfig config =
        new SentinelConfig(
            host(),
            SimClusterLayout.DATABASE,
            String.format(Locale.ROOT, "%040d", index + 1),
            incarnation(),
            1,
            controlAddress(),
            new Endpoint(host(), 26_379),
            layout.sentinels(),
            layout.sentinels().size() / 2 + 1,
            layout.nodes(),
            layout.shards(),
            SimClusterLayout.REPLICAS,
            DOWN_AFTER_MS,
            FAILOVER_TIMEOUT_MS,
            0,
            0,
            0,
            SimClusterLayout.zoneOf(host()));
    connections.clear();
    tickAtMs = Long.MAX_VALUE;
    core = new SentinelCore(config, scheduler.random().split(), ledger, monotonicMs());
    core.onSettings(Map.of());
    tick();
  }

  @Override
  protected void onControlMessage(ControlMessage message) {
    perform(core.onMessage((ToSentinel) message, monotonicMs()));
  }

  private void tick() {
    perform(core.tick(monotonicMs()));
  }

  private void perform(List<Effect> effects) {
    effects.forEach(this::perform);
    long dueMs = core.tickDueMs();
    if (dueMs < tickAtMs) {
      tickAtMs = dueMs;
      schedule(
          Math.max(1, dueMs - monotonicMs()) * 1000,
          () -> {
            if (tickAtMs == dueMs) {
              tickAtMs = Long.MAX_VALUE;
              tick();
            }
          });
    }
  }

  private void perform(Effect effect) {
    switch (effect) {
      case Effect.Send send -> network.send(this, send.to(), send.message());
      case Effect.Persist persist -> schedule(FSYNC_US, () -> store(persist.events()));
      case Effect.OpenLivenessConnection open ->
          connections.computeIfAbsent(open.endpoint(), LivenessConnection::new);
      case Effect.CloseLivenessConnection close ->
          Optional.ofNullable(connections.remove(close.endpoint()))
              .ifPresent(connection -> connection.socket.close());
      case Effect.Emit _,
          Effect.Explain _,
          Effect.Publish _,
          Effect.DownMember _,
          Effect.InviteMember _ ->
          scheduler.trace(() -> host() + " " + effect);
    }
  }

  private void store(List<LedgerEvent> events) {
    for (LedgerEvent event : events) {
      ledger = ledger.apply(event);
    }
    perform(core.onPersisted(monotonicMs()));
  }

  /** An idle connection to a copy's port. A refused reconnect proves that the copy is dead. */
  private final class LivenessConnection implements SimSocket.Handler {
    private final Endpoint copy;
    private SimSocket socket;
    private long startedMs;
    private boolean isOpen;

    LivenessConnection(Endpoint copy) {
      this.copy = copy;
      connect();
    }

    private void connect() {
      startedMs = monotonicMs();
      isOpen = false;
      socket = network.connect(SimSentinel.this, copy, this);
    }

    @Override
    public void onOpen() {
      isOpen = true;
      perform(core.onLivenessConnectionOpened(copy, monotonicMs()));
    }

    @Override
    public void onBytes(byte[] bytes) {
      // Only the end of the connection matters.
    }

    @Override
    public void onEnd(SimSocket.End end) {
      if (isOpen) {
        perform(core.onLivenessConnectionClosed(copy, monotonicMs()));
      } else if (end == SimSocket.End.REFUSED && monotonicMs() - startedMs < MAX_REFUSAL_MS) {
        perform(core.onLivenessConnectionRefused(copy, monotonicMs()));
      }
      schedule(
          isOpen ? 0 : RECONNECT_US,
          () -> {
            if (connections.get(copy) == this) {
              connect();
            }
          });
    }
  }
}
