package io.vedette.node.proxy;

import akka.Done;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.vedette.auth.acl.Users;
import io.vedette.control.BootstrapAdapter;
import io.vedette.control.ComparedSettings;
import io.vedette.control.ConfiguredDefaultUser;
import io.vedette.control.ControlPlane;
import io.vedette.control.MembershipAdapter;
import io.vedette.control.SharedConfiguration;
import io.vedette.control.message.Role;
import io.vedette.control.state.FailedSaves;
import io.vedette.control.state.LwwStore;
import io.vedette.control.wire.ControlDirectives;
import io.vedette.control.wire.ControlTransport;
import io.vedette.control.wire.PeerAuthentication;
import io.vedette.http.WebUsers;
import io.vedette.node.proxy.config.DatabaseDirectives;
import io.vedette.node.proxy.config.ProxyConfig;
import io.vedette.node.proxy.config.ProxyDirectives;
import io.vedette.node.proxy.socket.ProxyPort;
import io.vedette.protocol.health.ProblemQuery;
import io.vedette.runtime.config.ConfigException;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.process.BackgroundThreads;
import io.vedette.runtime.process.MemberContext;
import io.vedette.runtime.process.Systemd;
import io.vedette.runtime.process.Watchdog;
import io.vedette.runtime.service.ServiceDirectives;
import io.vedette.runtime.service.StartupLog;
import io.vedette.transport.tls.Tls;
import io.vedette.transport.tls.TlsDirectives;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a proxy process: its ports, and its actor on the control plane.
 *
 * <p>Supervision: the guardian only spawns {@link ProxyActor} and receives no messages; if that
 * fails, the actor system terminates.
 */
public final class ProxyGuardian {
  private static final Logger LOG = LoggerFactory.getLogger("Proxy");
  private static final int RUN_ID_BYTES = 20;

  /** Akka's shutdown settings, which allow enough time to drain the clients gradually. */
  private static final Config END =
      ConfigFactory.parseString(
          "akka.coordinated-shutdown.phases.service-unbind.timeout = "
              + 2 * ProxyPort.HANDOFF_TIMEOUT_MS
              + "ms");

  /** A running proxy process. */
  public record Started(ProxyPort port, MembershipAdapter membership) {}

  private ProxyGuardian() {}

  /**
   * Starts with {@code --config FILE [--directive value]...}; the process then runs until SIGTERM.
   * In a takeover, returns once this process serves clients.
   *
   * @throws ConfigException if the configuration is invalid, with file, line and reason
   * @throws IOException if a port cannot be bound
   */
  public static Started start(List<String> arguments, DatabaseDirectives databaseDirectives)
      throws ConfigException, IOException {
    ConfigSet values = ProxyDirectives.parse(arguments);
    ServiceDirectives.applyLogLevel(values);
    PeerAuthentication peerAuthentication = ProxyDirectives.peerAuthentication(values);
    ProxyConfig config = ProxyDirectives.config(values, peerAuthentication, databaseDirectives);
    StartupLog.write("proxy", config.name());
    Tls.ofMember().configure(values, () -> TlsDirectives.listedPortEntry(values));
    ProxyPort port = create(config, ProxyDirectives.shown(values));
    ProxyHttpRoutes web = new ProxyHttpRoutes(values, config, port);
    ControlTransport wire = join(config, port, peerAuthentication, web.users());
    web.join(wire);
    ComparedSettings.registerQuery(wire.queries(), values, ComparedSettings.OF_PROXY);
    wire.queries()
        .answer(
            ProblemQuery.SUBJECT,
            _ ->
                CompletableFuture.completedFuture(
                    FailedSaves.ofMember().encodeWith(config.name(), List.of())));
    SharedConfiguration.registerQuery(
        wire.queries(), config.host(), ProxyDirectives.line(arguments).file());
    boolean takesOver = values.get(ProxyDirectives.TAKE_OVER);
    if (!takesOver) {
      listen(config, port, web, wire);
    }
    ActorSystem<Void> system =
        BootstrapAdapter.start(
            guardian(config, port, wire),
            BootstrapAdapter.setup(
                ControlPlane.config(END.withFallback(ControlPlane.COARSE_TIMERS))));
    BootstrapAdapter.shutDownOnExit(system);
    CoordinatedShutdown.get(system)
        .addTask(
            CoordinatedShutdown.PhaseServiceUnbind(),
            "close-proxy-port",
            () ->
                CompletableFuture.supplyAsync(
                    () -> end(port, web, wire), BackgroundThreads.EXECUTOR));
    // Take over last, because the old process gets no topology updates from then on.
    Optional<ProxyTakeover> former =
        takesOver ? ProxyTakeover.begin(config, peerAuthentication) : Optional.empty();
    if (former.isPresent()) {
      wire.listen(config.bind());
      former.get().complete(port, web);
    } else if (takesOver) {
      listen(config, port, web, wire);
    }
    MembershipAdapter membership =
        MembershipAdapter.join(
            system,
            wire,
            config.name(),
            List.of(Role.PROXY),
            values.get(ControlDirectives.ZONE),
            config.sentinels());
    wire.allowTakeover(takeoverListener -> {
      port.share(takeoverListener);
      web.share();
    });
    LOG.info(
        "{} of database {} listens on {} port {}, control {}{}",
        config.name(),
        config.database(),
        String.join(" ", config.bind()),
        port.port(),
        config.control(),
        former.map(process -> ", replacing " + process).orElse(""));
    List<Executor> threads = new ArrayList<>(port.threads());
    threads.add(wire.thread());
    Watchdog.ofMember().watch(threads, values.get(Watchdog.EXIT));
    Systemd.notifyReady(MemberContext.current().environment(), threads);
    return new Started(port, membership);
  }

  private static void listen(
      ProxyConfig config, ProxyPort port, ProxyHttpRoutes web, ControlTransport wire)
      throws IOException {
    port.listen();
    web.listen(false);
    try {
      wire.listen(config.bind());
    } catch (IOException e) {
      port.close();
      throw e;
    }
    // The other proxies learn of this one while its actor system starts.
    port.announceToPeers();
  }

  private static Done end(ProxyPort port, ProxyHttpRoutes web, ControlTransport wire) {
    if (wire.hasYielded()) {
      web.close();
      port.closeAfterTakeover();
      LOG.info("Handoff to the new proxy process is complete");
      // Halt without leaving the cluster: the new process now has this address.
      Runtime.getRuntime().halt(0);
    }
    port.close();
    return Done.getInstance();
  }

  /**
   * Opens a proxy's port, to be passed to a {@link ProxyActor}.
   *
   * @param shown its settings as CONFIG GET shows them
   * @throws IOException if it cannot be bound
   */
  public static ProxyPort open(ProxyConfig config, Map<String, String> shown) throws IOException {
    ProxyPort port = create(config, shown);
    port.listen();
    return port;
  }

  private static ProxyPort create(ProxyConfig config, Map<String, String> shown) {
    byte[] runId = new byte[RUN_ID_BYTES];
    new SecureRandom().nextBytes(runId);
    return ProxyPort.create(config, shown, HexFormat.of().formatHex(runId), true);
  }

  private static ControlTransport join(
      ProxyConfig config, ProxyPort port, PeerAuthentication peerAuthentication, WebUsers users) {
    ControlTransport wire =
        ControlTransport.create(
            config.control(), new SecureRandom().nextLong(), peerAuthentication);
    String rules = Users.withPassword(config.requirePass()).defaultUser().user().rules();
    new ConfiguredDefaultUser(true, rules).registerQuery(wire.queries());
    wire.users().join(() -> wire.recipients(config.sentinels()), LwwStore.NONE);
    wire.settings().join(() -> wire.recipients(config.sentinels()), LwwStore.NONE);
    port.join(wire);
    wire.users().subscribe(users::applyRemoteChanges);
    return wire;
  }

  private static Behavior<Void> guardian(
      ProxyConfig config, ProxyPort port, ControlTransport wire) {
    return Behaviors.setup(context -> {
      BootstrapAdapter.onTerminated(context.getSystem(), wire::close);
      wire.receive(
          Role.PROXY,
          ProxyActor.receiver(
              context.spawn(
                  ProxyActor.create(config, port, wire.incarnation(), wire),
                  ControlPlane.PROXY_ACTOR)));
      return Behaviors.empty();
    });
  }
}
