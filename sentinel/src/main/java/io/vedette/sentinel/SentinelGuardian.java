package io.vedette.sentinel;

import akka.Done;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.Behaviors;
import io.netty.channel.EventLoop;
import io.vedette.auth.login.LoginDirectives;
import io.vedette.control.BootstrapAdapter;
import io.vedette.control.ControlPlane;
import io.vedette.control.DataDirectory;
import io.vedette.control.LoopDispatchers;
import io.vedette.control.MembershipAdapter;
import io.vedette.control.ShutdownGate;
import io.vedette.control.message.Announce;
import io.vedette.control.message.Incident;
import io.vedette.control.message.Role;
import io.vedette.control.message.ToSentinel;
import io.vedette.control.wire.ControlDirectives;
import io.vedette.control.wire.ControlTransport;
import io.vedette.control.wire.SentinelDirectory;
import io.vedette.http.WebRoutes;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Topology;
import io.vedette.runtime.MonotonicClock;
import io.vedette.runtime.process.BackgroundThreads;
import io.vedette.sentinel.api.ApiIdentity;
import io.vedette.sentinel.api.SentinelControl;
import io.vedette.sentinel.api.SentinelPort;
import io.vedette.sentinel.api.SizeSettings;
import io.vedette.sentinel.backup.BackupSupervisor;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.consensus.LedgerState;
import io.vedette.sentinel.dashboard.FailoverHistory;
import io.vedette.sentinel.dashboard.ServiceHistory;
import io.vedette.sentinel.history.HistoryAdapter;
import io.vedette.sentinel.history.HistoryEntry;
import io.vedette.sentinel.journal.DirectorySetup;
import io.vedette.sentinel.metrics.EventCount;
import io.vedette.sentinel.view.StopCheck;
import io.vedette.transport.Transport;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.slf4j.LoggerFactory;

/**
 * The root actor of a sentinel process. Creates and wires the sentinel actor, its port and its
 * connections.
 */
final class SentinelGuardian {
  private static final String UNBIND_PHASE = CoordinatedShutdown.PhaseServiceUnbind();

  private final SentinelSettings settings;
  private final SentinelConfig config;
  private final EventLoop loop;
  private final Transport transport;
  private final CompletableFuture<LedgerState> ready;
  private final ControlTransport wire;
  private final SentinelDirectory sentinels;
  private final WebRoutes routes;
  private final DefaultUserSource defaultUser;
  private final ServiceHistory service = new ServiceHistory();

  private SentinelGuardian(
      SentinelSettings settings,
      SentinelConfig config,
      EventLoop loop,
      Transport transport,
      CompletableFuture<LedgerState> ready,
      ControlTransport wire,
      SentinelDirectory sentinels,
      WebRoutes routes,
      DefaultUserSource defaultUser) {
    this.settings = settings;
    this.config = config;
    this.loop = loop;
    this.transport = transport;
    this.ready = ready;
    this.wire = wire;
    this.sentinels = sentinels;
    this.routes = routes;
    this.defaultUser = defaultUser;
  }

  /**
   * @param loop the event loop for the API and the liveness connections; must belong to {@code
   *     transport}
   * @param ready completed when the process is serving, or with the reason why it cannot start
   * @param wire the transport to the other processes
   * @param routes the routes of the HTTP port
   */
  static Behavior<Void> create(
      SentinelSettings settings,
      SentinelConfig config,
      EventLoop loop,
      Transport transport,
      CompletableFuture<LedgerState> ready,
      ControlTransport wire,
      SentinelDirectory sentinels,
      WebRoutes routes,
      DefaultUserSource defaultUser) {
    SentinelGuardian guardian =
        new SentinelGuardian(
            settings, config, loop, transport, ready, wire, sentinels, routes, defaultUser);
    return Behaviors.setup(context -> {
      ActorSystem<?> system = context.getSystem();
      ActorRef<ToSentinel> sentinel =
          context.spawn(
              SentinelActor.create(
                  config,
                  RandomGenerator.getDefault(),
                  MonotonicClock::nowMs,
                  self -> guardian.world(system, self)),
              ControlPlane.SENTINEL_ACTOR,
              // Runs on the control transport's thread, so health checks need no thread hop.
              DispatcherSelector.fromConfig(LoopDispatchers.name(0)));
      context.watch(sentinel);
      BootstrapAdapter.onTerminated(system, wire::close);
      wire.receive(
          Role.SENTINEL,
          message -> {
            if (message instanceof ToSentinel toSentinel) {
              guardian.recordService(toSentinel);
              sentinel.tell(toSentinel);
            }
          });
      return Behaviors.receive(Void.class)
          .onSignal(Terminated.class, terminated -> guardian.sentinelEnded(system))
          .build();
    });
  }

  private void recordService(ToSentinel message) {
    if (message instanceof Announce heartbeat
        && heartbeat.role() == Role.PROXY
        && heartbeat.database().equals(config.database())) {
      service.onReport(
          heartbeat.incarnation(), heartbeat.notices().service(), MonotonicClock.nowMs());
    }
  }

  private SentinelActor.World world(
      ActorSystem<?> system, ActorRef<SentinelActor.Command> sentinel) {

    MembershipAdapter membership =
        MembershipAdapter.join(
            system,
            wire,
            config.name(),
            List.of(Role.SENTINEL),
            settings.get(ControlDirectives.ZONE),
            sentinels);
    membership.subscribe(event -> sentinel.tell(new SentinelActor.MembershipChanged(event)));
    String authPass = settings.get(SentinelSettings.AUTH_PASS);
    BackupSupervisor backups =
        new BackupSupervisor(config, wire, settings.backupDefaults(), authPass);
    HistoryAdapter history = startHistory(system, backups);
    SentinelControlAdapter control =
        new SentinelControlAdapter(
            sentinel,
            system,
            wire,
            loop,
            transport,
            authPass,
            backups,
            config,
            history.history(),
            defaultUser.database());
    SentinelPort port =
        new SentinelPort(
            loop, transport, identity(), control, MonotonicClock::nowMs, System::currentTimeMillis);
    port.replicateUsers(wire.users());
    port.followSettings(wire.settings());
    defaultUser.connect(port);
    port.admitMembers(wire::isMember);
    EventCount events = new EventCount();
    FailoverHistory trail = new FailoverHistory(history.history());
    CoordinatedShutdown end = CoordinatedShutdown.get(system);
    SentinelRoutes.register(
        routes,
        control,
        events,
        () -> end.getShutdownReason().isPresent(),
        wire.checkReachability(sentinels));
    new SizeSettings(control).answer(wire.queries());
    answerStopRequests(control);
    SentinelDashboard.register(routes, control, config, trail, service, wire.queries());
    CompletableFuture<LedgerState> recovery = new CompletableFuture<>();
    Consumer<Topology> topologies =
        topology -> {
          wire.setDatabaseId(topology.databaseId());
          followGroup(topology);
          backups.onTopology(topology);
        };
    recovery.thenAccept(state -> topologies.accept(state.committed()));
    recovery.whenComplete((state, failure) -> {
      wire.settings()
          .subscribe(texts -> {
            Map<String, String> all = new HashMap<>(settings.backupDefaults());
            all.putAll(texts);
            sentinel.tell(new SentinelActor.Settings(all));
          });
      backups.start(
          () -> SentinelRoutes.look(control, views -> views),
          change -> sentinel.tell(new SentinelActor.ChangeSite(change)));
      open(system, port, state, failure);
    });
    return new SentinelEffectsAdapter(
        membership,
        wire,
        loop,
        transport,
        SentinelEffectsAdapter.greeting(authPass, config.id()),
        control,
        topologies,
        () -> {
          new RemovalMarker(settings.dir()).write();
          control.shutdown();
        },
        port,
        event -> events.add(event.name()),
        history,
        recovery);
  }

  private HistoryAdapter startHistory(ActorSystem<?> system, BackupSupervisor backups) {
    DataDirectory directory = DirectorySetup.of(system);
    HistoryAdapter history = new HistoryAdapter(directory.path(), directory::restore);
    history.handlers().forEach(wire.queries()::answer);
    wire.queries()
        .answer(
            Incident.SUBJECT,
            text -> {
              boolean hasArchive = backups.status().archive();
              history.record(List.of(HistoryEntry.ofIncident(Incident.decode(text), hasArchive)));
              return CompletableFuture.completedFuture("");
            });
    history.start(() ->
        sentinels.voters().stream()
            .filter(it -> !it.equals(config.control()))
            .<HistoryAdapter.Peer>map(
                peer -> (subject, text) -> wire.queries().ask(peer, subject, text))
            .toList());
    // The process exits as soon as the actor system has terminated.
    CoordinatedShutdown.get(system)
        .addTask(
            CoordinatedShutdown.PhaseBeforeActorSystemTerminate(),
            "close-files",
            () ->
                CompletableFuture.runAsync(directory::stopChecks, BackgroundThreads.EXECUTOR)
                    .thenRun(history::close)
                    .thenApply(_ -> Done.done()));
    return history;
  }

  /**
   * Adopts the topology's sentinel group once this sentinel is a voter in it. Until then, it
   * exchanges users and settings only with its configured contacts.
   */
  private void followGroup(Topology topology) {
    if (topology.sentinels().contains(config.control())) {
      sentinels.follow(topology);
    }
  }

  private void answerStopRequests(SentinelControl control) {
    StopCheck check = new StopCheck(config.control());
    wire.queries()
        .answer(
            ShutdownGate.SUBJECT,
            text -> {
              Endpoint member = Endpoint.parse(text);
              return SentinelRoutes.look(
                  control,
                  views ->
                      check
                          .refusal(views, member, MonotonicClock.nowMs())
                          .map(Refusal::reason)
                          .orElse(""));
            });
    wire.queries()
        .answer(
            ShutdownGate.RENEWAL_SUBJECT,
            text -> {
              Endpoint member = Endpoint.parse(text);
              return SentinelRoutes.look(
                  control,
                  _ -> {
                    check.renewGrant(member, MonotonicClock.nowMs());
                    return "";
                  });
            });
  }

  private ApiIdentity identity() {
    return new ApiIdentity(
        config.name(),
        config.id(),
        config.database(),
        config.api(),
        config.control(),
        config.pid(),
        settings.get(LoginDirectives.REQUIREPASS),
        settings.get(LoginDirectives.MAXCLIENTS),
        settings.visible());
  }

  /** Opens the client port once the state has been recovered. */
  private void open(
      ActorSystem<?> system, SentinelPort port, LedgerState state, Throwable failure) {
    if (failure != null) {
      ready.completeExceptionally(failure);
      return;
    }
    try {
      port.bind(hosts(), config.api().port());
    } catch (IOException e) {
      ready.completeExceptionally(e);
      return;
    }
    CoordinatedShutdown.get(system)
        .addTask(
            UNBIND_PHASE,
            "close-sentinel-api",
            () ->
                CompletableFuture.supplyAsync(
                    () -> {
                      port.close();
                      return Done.getInstance();
                    },
                    BackgroundThreads.EXECUTOR));
    ready.complete(state);
  }

  private List<String> hosts() {
    return settings.get(ControlDirectives.BIND);
  }

  private Behavior<Void> sentinelEnded(ActorSystem<?> system) {
    IllegalStateException ended =
        new IllegalStateException("the sentinel can no longer persist its votes to disk");
    if (!ready.completeExceptionally(ended)) {
      LoggerFactory.getLogger("Sentinel").error("Exiting: {}", ended.getMessage());
    }
    return Behaviors.stopped();
  }
}
