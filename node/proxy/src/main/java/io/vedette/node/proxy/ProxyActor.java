package io.vedette.node.proxy;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import io.vedette.auth.acl.User;
import io.vedette.auth.acl.Users;
import io.vedette.control.ControlPlane;
import io.vedette.control.ObsoleteLevelGuard;
import io.vedette.control.message.Announce;
import io.vedette.control.message.ControlMessage;
import io.vedette.control.message.Notices;
import io.vedette.control.message.Role;
import io.vedette.control.message.ServiceReport;
import io.vedette.control.message.TopologyUpdate;
import io.vedette.control.wire.ControlTransport;
import io.vedette.node.proxy.config.ProxyConfig;
import io.vedette.node.proxy.service.OutageLog;
import io.vedette.node.proxy.socket.ProxyPort;
import io.vedette.protocol.topology.Topology;
import io.vedette.runtime.MonotonicClock;
import io.vedette.runtime.process.MemberContext;
import io.vedette.runtime.process.Watchdog;
import io.vedette.transport.BindAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The proxy's actor on the control plane, at the well-known address. It announces the proxy to the
 * sentinels periodically and passes the topologies that they publish to the {@link ProxyPort}.
 *
 * <p>Supervision: after a non-fatal failure the actor resumes, because a stopped actor would miss
 * every later failover, and a restarted one could accept an older topology than the port already
 * has.
 */
public final class ProxyActor extends AbstractOnMessageBehavior<ProxyActor.Command> {
  private static final Logger LOG = LoggerFactory.getLogger("Proxy");

  private static final Duration ANNOUNCE_EVERY = Duration.ofSeconds(1);

  /**
   * The interval between announcements at startup. It is short because clients cannot be served
   * until a topology is known.
   */
  private static final Duration ANNOUNCE_EVERY_AT_START = Duration.ofMillis(200);

  public sealed interface Command {}

  /** A sentinel has published a topology. */
  record TopologyReceived(TopologyUpdate update) implements Command {}

  private enum Tick implements Command {
    ANNOUNCE
  }

  private final OutageLog outageLog = new OutageLog(LOG::warn);
  private final ObsoleteLevelGuard levelGuard = new ObsoleteLevelGuard();
  private final MemberContext member = MemberContext.current();
  private final ProxyConfig config;
  private final ProxyPort port;
  private final boolean acceptsRemoteClients;
  private final long incarnation;
  private final ControlTransport wire;
  private final TimerScheduler<Command> timers;

  private Topology topology = Topology.none();
  private List<String> warnings = List.of();

  private ProxyActor(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      ProxyConfig config,
      ProxyPort port,
      long incarnation,
      ControlTransport wire) {
    super(context);
    this.timers = timers;
    this.config = config;
    this.port = port;
    this.acceptsRemoteClients = !config.isProtected() && !BindAddress.areLoopback(config.bind());
    this.incarnation = incarnation;
    this.wire = wire;
    timers.startTimerWithFixedDelay(Tick.ANNOUNCE, Duration.ZERO, ANNOUNCE_EVERY_AT_START);
  }

  /**
   * Creates the actor. Spawn it as {@link ControlPlane#PROXY_ACTOR}.
   *
   * @param port the open client port
   * @param incarnation the random ID of this process
   * @param wire the transport to the sentinels
   */
  public static Behavior<Command> create(
      ProxyConfig config, ProxyPort port, long incarnation, ControlTransport wire) {
    Behavior<Command> actor =
        Behaviors.setup(context ->
            Behaviors.withTimers(
                timers -> new ProxyActor(context, timers, config, port, incarnation, wire)));
    return Behaviors.supervise(actor).onFailure(Throwable.class, SupervisorStrategy.resume());
  }

  /** Returns the receiver that passes the proxy's control messages to its actor. */
  public static Consumer<ControlMessage> receiver(ActorRef<Command> actor) {
    return message -> {
      if (message instanceof TopologyUpdate update) {
        actor.tell(new TopologyReceived(update));
      }
    };
  }

  @Override
  public Behavior<Command> onMessage(Command message) {
    switch (message) {
      case TopologyReceived(TopologyUpdate update) when update.topology().hasObsoleteLevel() ->
          onObsolete(update);
      case TopologyReceived(TopologyUpdate update) -> onTopology(update.topology());
      case Tick _ -> announce();
    }
    return this;
  }

  private void onObsolete(TopologyUpdate update) {
    if (topology.isNone()) {
      levelGuard
          .onTopology(update, MonotonicClock.nowMs())
          .ifPresent(reason -> {
            LOG.error("{}", reason);
            member.halt(1);
          });
    }
  }

  private void onTopology(Topology published) {
    if (!published.version().isNewerThan(topology.version())
        || published.stamp().isForeignTo(topology.stamp())
        || isWaitingForUsers()) {
      return;
    }
    if (topology.isNone()) {
      timers.startTimerWithFixedDelay(Tick.ANNOUNCE, ANNOUNCE_EVERY);
    }
    // Update the port first. If that fails, the proxy keeps announcing the old version, so the
    // sentinels resend the topology.
    port.onTopology(published);
    topology = published;
    wire.setDatabaseId(published.databaseId());
    config.sentinels().follow(published);
    LOG.info("Received topology {} (shards: {})", published.version(), published.shards().size());
    announce();
  }

  /**
   * Whether the first topology must be ignored because the ACL users have not arrived yet; a
   * deleted user could otherwise log in. The sentinels resend the topology.
   */
  private boolean isWaitingForUsers() {
    return topology.isNone() && !wire.users().hasCompared();
  }

  private void updateWarnings() {
    List<String> updated = new ArrayList<>(port.warnings());
    if (acceptsRemoteClients && !isLoginRequired()) {
      updated.add("accepts clients from other machines without a password; set 'requirepass'");
    }
    if (config.sentinels().isLostAtRestart()) {
      updated.add(
          "would find no sentinel after a restart; update 'sentinels' in its configuration, or set 'dir'");
    }
    updated.stream()
        .filter(it -> !warnings.contains(it))
        .forEach(it -> LOG.warn("{} {}", config.name(), it));
    warnings = updated;
  }

  private boolean isLoginRequired() {
    String rules = wire.users().texts().get(User.DEFAULT);
    User user =
        (rules == null
                ? Users.withPassword(config.requirePass()).defaultUser()
                : Users.with(User.DEFAULT, rules))
            .user();
    return !user.enabled() || !user.needsNoPassword();
  }

  private void announce() {
    if (!topology.isNone()) {
      updateWarnings();
    }
    ServiceReport service = port.reportService();
    outageLog.update(service.ongoing());
    Announce announce =
        new Announce(
                config.control(),
                config.database(),
                Role.PROXY,
                config.name(),
                incarnation,
                config.host(),
                port.port(),
                ProcessHandle.current().pid(),
                topology.version())
            .withProblem(Watchdog.ofMember().problemReason())
            .withZone(config.zone())
            .withReplicaPort(port.replicaPort())
            .withExternal(config.external())
            .withNotices(
                Notices.ofProcess(warnings)
                    .withUnreachableShards(port.unreachableShards())
                    .withService(service)
                    .withTakingOver(!port.isListening()));
    wire.recipients(config.sentinels())
        .forEach(sentinel -> wire.send(Role.SENTINEL, sentinel, announce));
    if (!wire.hasYielded()) {
      port.announceToPeers();
    }
  }
}
