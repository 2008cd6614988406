package io.vedette.sentinel;

import io.netty.channel.EventLoop;
import io.vedette.control.MembershipAdapter;
import io.vedette.control.lease.LivenessClientName;
import io.vedette.control.message.ClusterChange;
import io.vedette.control.message.ControlMessage;
import io.vedette.control.message.Role;
import io.vedette.control.wire.ControlTransport;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Topology;
import io.vedette.runtime.process.MemberContext;
import io.vedette.sentinel.api.SentinelPort;
import io.vedette.sentinel.consensus.LedgerState;
import io.vedette.sentinel.effect.Effect;
import io.vedette.sentinel.effect.SentinelEvent;
import io.vedette.sentinel.history.HistoryAdapter;
import io.vedette.sentinel.history.HistoryEntry;
import io.vedette.transport.Transport;
import java.io.ByteArrayOutputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes the effects of {@link SentinelCore}: sends messages, manages connections and publishes
 * events. Confined to the actor's thread.
 */
final class SentinelEffectsAdapter implements SentinelActor.World {
  private static final Logger LOG = LoggerFactory.getLogger("Sentinel");

  private final MemberContext member = MemberContext.current();
  private final ControlTransport wire;
  private final MembershipAdapter membership;
  private final EventLoop loop;
  private final Transport transport;
  private final byte[] greeting;
  private final LivenessConnection.Listener listener;
  private final Consumer<Topology> topologies;
  private final Runnable shutdown;
  private final SentinelPort port;
  private final Consumer<SentinelEvent> events;
  private final HistoryAdapter history;
  private final CompletableFuture<LedgerState> recovery;
  private final Map<Endpoint, LivenessConnection> livenessConnections = new HashMap<>();
  private Future<?> timer = CompletableFuture.completedFuture(null);

  /**
   * @param greeting the commands that a liveness connection sends after connecting
   * @param events receives the events that are published to clients
   * @param recovery completed when the actor is ready or has failed to recover
   */
  SentinelEffectsAdapter(
      MembershipAdapter membership,
      ControlTransport wire,
      EventLoop loop,
      Transport transport,
      byte[] greeting,
      LivenessConnection.Listener listener,
      Consumer<Topology> topologies,
      Runnable shutdown,
      SentinelPort port,
      Consumer<SentinelEvent> events,
      HistoryAdapter history,
      CompletableFuture<LedgerState> recovery) {
    this.wire = wire;
    this.membership = membership;
    this.loop = loop;
    this.transport = transport;
    this.greeting = greeting;
    this.listener = listener;
    this.topologies = topologies;
    this.shutdown = shutdown;
    this.port = port;
    this.events = events;
    this.history = history;
    this.recovery = recovery;
  }

  /** Encodes the handshake: AUTH if there is a password, and the connection's client name. */
  static byte[] greeting(String password, String id) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    if (!password.isEmpty()) {
      out.writeBytes(CommandText.of("AUTH", password));
    }

    out.writeBytes(CommandText.of("CLIENT", "SETNAME", LivenessClientName.of(id)));
    return out.toByteArray();
  }

  @Override
  public void perform(Effect effect) {
    switch (effect) {
      case Effect.Send(Role role, Endpoint to, ControlMessage message) ->
          wire.send(role, to, message);
      case Effect.OpenLivenessConnection(Endpoint copy) ->
          livenessConnections.computeIfAbsent(copy, this::openLivenessConnection);
      case Effect.CloseLivenessConnection(Endpoint copy) -> closeLivenessConnection(copy);
      case Effect.Publish(Topology topology) -> {
        logTopology(topology);
        topologies.accept(topology);
      }
      case Effect.Stop _ -> {
        LOG.info("Stopping, because this sentinel was removed from the database");
        shutdown.run();
      }
      case Effect.Fail(String reason) -> {
        LOG.error("{}", reason);
        member.halt(1);
      }
      case Effect.Emit(SentinelEvent event) -> {
        LOG.info("{}", event);
        port.publish(event.name(), event.payload());
        events.accept(event);
      }
      case Effect.RecordChanges(List<ClusterChange> changes, boolean isLeader) ->
          history.record(changes, isLeader);
      case Effect.RecordOutages(List<HistoryEntry> entries) -> history.record(entries);
      case Effect.Explain(String text) -> LOG.info("{}", text);
      case Effect.DownMember(Endpoint control) -> membership.down(control);
      case Effect.InviteMember(Endpoint control) -> membership.invite(control);
      case Effect.Persist persist ->
          throw new IllegalArgumentException("unexpected persistence effect: " + persist);
    }
  }

  @Override
  public void setTimer(long delayMs, Runnable action) {
    timer.cancel(false);
    timer = wire.thread().schedule(action, delayMs, TimeUnit.MILLISECONDS);
  }

  private LivenessConnection openLivenessConnection(Endpoint copy) {
    LivenessConnection livenessConnection =
        new LivenessConnection(loop, transport, copy, greeting, listener);
    livenessConnection.connect();
    return livenessConnection;
  }

  private void closeLivenessConnection(Endpoint copy) {
    LivenessConnection livenessConnection = livenessConnections.remove(copy);
    if (livenessConnection != null) {
      livenessConnection.disconnect();
    }
  }

  @Override
  public void reconnect(Endpoint copy) {
    if (livenessConnections.containsKey(copy)) {
      closeLivenessConnection(copy);
      livenessConnections.put(copy, openLivenessConnection(copy));
    }
  }

  private static void logTopology(Topology topology) {
    StringBuilder masters = new StringBuilder();
    topology
        .shards()
        .forEach(shard ->
            masters.append(
                String.format(
                    Locale.ROOT,
                    " %s %s@%d",
                    shard.name(),
                    shard.masterCopy().endpoint(),
                    shard.epoch())));
    LOG.info("topology {}:{}", topology.version(), masters);
  }

  @Override
  public void onRecovered(LedgerState state) {
    recovery.complete(state);
  }

  @Override
  public void onRecoveryFailed(Throwable cause) {
    recovery.completeExceptionally(cause);
  }
}
