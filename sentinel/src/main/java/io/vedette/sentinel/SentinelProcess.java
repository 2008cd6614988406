package io.vedette.sentinel;

import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorSystem;
import akka.persistence.Persistence;
import akka.persistence.typed.PersistenceId;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.vedette.auth.acl.User;
import io.vedette.auth.login.LoginDirectives;
import io.vedette.control.BootstrapAdapter;
import io.vedette.control.ControlPlane;
import io.vedette.control.DataDirectory;
import io.vedette.control.LoopDispatchers;
import io.vedette.control.SharedConfiguration;
import io.vedette.control.ShutdownGate;
import io.vedette.control.state.LwwStore;
import io.vedette.control.wire.ControlDirectives;
import io.vedette.control.wire.ControlTransport;
import io.vedette.control.wire.PeerAuthentication;
import io.vedette.control.wire.SentinelDirectory;
import io.vedette.http.WebHealth;
import io.vedette.http.WebRoutes;
import io.vedette.http.WebUsers;
import io.vedette.runtime.config.ConfigException;
import io.vedette.runtime.file.OwnedFile;
import io.vedette.runtime.process.MemberContext;
import io.vedette.runtime.process.ProcessSignals;
import io.vedette.runtime.process.Systemd;
import io.vedette.runtime.process.Watchdog;
import io.vedette.runtime.service.ServiceDirectives;
import io.vedette.runtime.service.StartupLog;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.consensus.LedgerState;
import io.vedette.sentinel.journal.DirectorySetup;
import io.vedette.transport.Transport;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.slf4j.LoggerFactory;

/** Starts a sentinel of a Vedette database. */
public final class SentinelProcess {
  private static final String ID_FILE = "sentinel-id";
  private static final int ID_BYTES = 20;

  private SentinelProcess() {}

  /**
   * Starts an embedded sentinel with {@code FILE [--directive value]...}. The member exits when its
   * actors have stopped.
   *
   * @throws ConfigException if the configuration is refused; the message is for the operator
   * @throws IOException if the data directory or a port is refused
   */
  public static void start(List<String> arguments) throws ConfigException, IOException {
    MemberContext member = MemberContext.current();
    ActorSystem<Void> system = start(SentinelSettings.parse(arguments));
    BootstrapAdapter.shutDownOnExit(system);
    BootstrapAdapter.onTerminated(system, () -> member.halt(exitStatus(system)));
  }

  /** Returns 0 if SHUTDOWN or a signal has stopped the actors, and 1 after a failure. */
  static int exitStatus(ActorSystem<?> system) {
    return CoordinatedShutdown.get(system)
            .getShutdownReason()
            .filter(reason -> reason == CoordinatedShutdown.jvmExitReason())
            .isPresent()
        ? 0
        : 1;
  }

  static ActorSystem<Void> start(SentinelSettings settings) throws ConfigException, IOException {
    ServiceDirectives.applyLogLevel(settings.values());
    long incarnation = new SecureRandom().nextLong();
    long pid = ProcessHandle.current().pid();
    settings.core("0".repeat(2 * ID_BYTES), incarnation, pid);
    PeerAuthentication peerAuth = settings.peerAuthentication();
    settings.configureTls();
    StartupLog.write("sentinel", settings.get(SentinelSettings.NAME));
    settings.constrainMaxClients();
    DataDirectory directory = DataDirectory.claim(settings.dir(), settings.owner());
    new RemovalMarker(directory.path()).requireAbsent();
    SentinelConfig config =
        settings.core(id(directory.file(ID_FILE).withoutSecrets()), incarnation, pid);
    Transport transport = Transport.NIO;
    EventLoopGroup loops = transport.newEventLoops(1, "api");
    CompletableFuture<LedgerState> ready = new CompletableFuture<>();
    ControlTransport wire = ControlTransport.create(config.control(), incarnation, peerAuth);
    DefaultUserSource defaultUser = DefaultUserSource.of(settings, directory);
    SentinelDirectory sentinels = new SentinelDirectory(config.sentinels());
    defaultUser.follow(wire, config.sentinels());
    SharedConfiguration.registerQuery(wire.queries(), config.control().host(), settings.file());
    wire.awaitDatabaseId();
    wire.listen(settings.get(ControlDirectives.BIND));
    wire.users().join(() -> wire.recipients(sentinels), LwwStore.in(directory.file("users")));
    wire.settings().join(() -> wire.recipients(sentinels), LwwStore.in(directory.file("settings")));
    WebUsers users = WebUsers.withPassword(settings.get(LoginDirectives.REQUIREPASS));
    wire.users()
        .subscribe(rules -> {
          // Skip the default user, which DefaultUserSource keeps up to date.
          Map<String, String> others = new HashMap<>(rules);
          others.remove(User.DEFAULT);
          users.applyRemoteChanges(others);
        });
    defaultUser.connect(users);
    EventLoop api = loops.next();
    WebRoutes routes =
        new WebRoutes().get(WebHealth.PATH, WebRoutes.Audience.ALL, WebHealth.of(List.of(api)));
    settings.openHttpPort(users, routes);
    ActorSystem<Void> system =
        createSystem(
            settings,
            config,
            ready,
            api,
            transport,
            directory,
            wire,
            sentinels,
            routes,
            defaultUser);
    try {
      LedgerState state = ready.join();
      LoggerFactory.getLogger("Sentinel")
          .info(
              "{} of database {} is ready: API {}, control {}, epoch {}, pid {}, {} ms",
              config.name(),
              config.database(),
              config.api(),
              config.control(),
              state.epoch(),
              pid,
              millisSinceStart());
    } catch (CompletionException e) {
      throw ioCauseOf(e).orElseThrow(() -> e);
    }
    Runnable gate =
        ShutdownGate.onSigterm(settings.values(), config.control(), wire.queries(), sentinels);
    ProcessSignals.exitAfterSigterm(gate);
    List<Executor> threads = List.of(api, system.executionContext(), wire.thread());
    Watchdog.ofMember().watch(threads, settings.get(Watchdog.EXIT));
    Systemd.notifyReady(MemberContext.current().environment(), threads);
    return system;
  }

  private static ActorSystem<Void> createSystem(
      SentinelSettings settings,
      SentinelConfig config,
      CompletableFuture<LedgerState> ready,
      EventLoop loop,
      Transport transport,
      DataDirectory directory,
      ControlTransport wire,
      SentinelDirectory sentinels,
      WebRoutes routes,
      DefaultUserSource defaultUser) {
    LoopDispatchers dispatchers = new LoopDispatchers(List.of(wire.thread()));
    return BootstrapAdapter.start(
        SentinelGuardian.create(
            settings, config, loop, transport, ready, wire, sentinels, routes, defaultUser),
        BootstrapAdapter.setup(
                ControlPlane.config(
                    SentinelPersistence.config(directory.path())
                        .withFallback(dispatchers.config())),
                Persistence.class,
                PersistenceId.class)
            .and(dispatchers)
            .and(new DirectorySetup(directory)));
  }

  /** Reads the sentinel's id from its directory, or creates it on the first start. */
  private static String id(OwnedFile file) throws IOException {
    Optional<byte[]> stored = file.load();
    if (stored.isPresent()) {
      String id = new String(stored.get(), StandardCharsets.US_ASCII).strip();
      if (!id.matches("[0-9a-f]{" + 2 * ID_BYTES + "}")) {
        throw new IOException(file.path() + " does not contain a valid sentinel ID");
      }
      return id;
    }
    byte[] random = new byte[ID_BYTES];
    new SecureRandom().nextBytes(random);
    String id = HexFormat.of().formatHex(random);
    file.write((id + "\n").getBytes(StandardCharsets.US_ASCII));
    return id;
  }

  /** Returns the failed access to a file or port that caused a failure, if there is one. */
  private static Optional<IOException> ioCauseOf(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof IOException io) {
        return Optional.of(io);
      }
    }
    return Optional.empty();
  }

  private static long millisSinceStart() {
    return ProcessHandle.current()
        .info()
        .startInstant()
        .map(start -> System.currentTimeMillis() - start.toEpochMilli())
        .orElse(0L);
  }
}
