package io.vedette.node.process;

import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Scheduler;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.vedette.auth.login.LoginDirectives;
import io.vedette.control.BootstrapAdapter;
import io.vedette.control.ComparedSettings;
import io.vedette.control.ConfiguredDefaultUser;
import io.vedette.control.ControlPlane;
import io.vedette.control.DataDirectory;
import io.vedette.control.HostMemory;
import io.vedette.control.LoopDispatchers;
import io.vedette.control.MembershipAdapter;
import io.vedette.control.SentinelDiscovery;
import io.vedette.control.SharedConfiguration;
import io.vedette.control.ShutdownGate;
import io.vedette.control.message.Role;
import io.vedette.control.state.LwwStore;
import io.vedette.control.wire.ControlDirectives;
import io.vedette.control.wire.ControlTransport;
import io.vedette.control.wire.JoinQuery;
import io.vedette.control.wire.PeerAuthentication;
import io.vedette.control.wire.SentinelDirectory;
import io.vedette.node.copy.CopyDirectives;
import io.vedette.node.copy.DatabaseSettings;
import io.vedette.node.engine.dispatch.ShardActor;
import io.vedette.node.engine.loop.EventLoops;
import io.vedette.node.metrics.JvmProcessInfo;
import io.vedette.node.proxy.ProxyActor;
import io.vedette.node.subsystem.acl.AccessDirectives;
import io.vedette.node.subsystem.control.CopyControlMessage;
import io.vedette.node.subsystem.control.CopyMembership;
import io.vedette.node.subsystem.control.HeartbeatResponders;
import io.vedette.node.subsystem.control.NodeIdentity;
import io.vedette.node.subsystem.control.StoredTopology;
import io.vedette.node.subsystem.control.endpoint.EndpointDirectory;
import io.vedette.node.subsystem.drill.DrillSubsystem;
import io.vedette.node.subsystem.memory.MemoryShare;
import io.vedette.node.subsystem.memory.MemorySubsystem;
import io.vedette.node.subsystem.shutdown.ShutdownDirectives;
import io.vedette.node.subsystem.shutdown.ShutdownRequest;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.LeavingNodes;
import io.vedette.runtime.RedisVersion;
import io.vedette.runtime.config.CommandLine;
import io.vedette.runtime.config.ConfigException;
import io.vedette.runtime.config.ConfigFile;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.memory.MemoryBudgets;
import io.vedette.runtime.process.BackgroundThreads;
import io.vedette.runtime.process.MemberContext;
import io.vedette.runtime.process.Systemd;
import io.vedette.runtime.process.Watchdog;
import io.vedette.runtime.service.ServiceDirectives;
import io.vedette.runtime.service.StartupLog;
import io.vedette.transport.BindAddress;
import io.vedette.transport.ConnectionDirectives;
import io.vedette.transport.CpuList;
import io.vedette.transport.FileDescriptorBudget;
import io.vedette.transport.Transport;
import io.vedette.transport.tls.Tls;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.LoggerFactory;

/** A node of a cluster: hosts the copies that the sentinels' topology gives it. */
public final class NodeProcess {
  private static final long SHUTDOWN_MS = 200;
  private static final long LEAVE_MS = 2_000;

  /** Disables Akka's shutdown hook, because the copies must give up their leases first. */
  private static final Config END =
      ConfigFactory.parseString("akka.coordinated-shutdown.run-by-jvm-shutdown-hook = off");

  private NodeProcess() {}

  /**
   * Starts with {@code --config FILE [--directive value]...}.
   *
   * @throws Exception if the configuration, the data directory or a port is refused; the message is
   *     for the operator
   */
  public static StartedProcess start(List<String> arguments) throws Exception {
    ConfigSet config = new ConfigSet(CopyDirectives.with(NodeDirectives.all()));
    CommandLine line = commandLine(arguments);
    config.load(line.read(System.in));
    CopyDirectives.check(config);
    ServiceDirectives.applyLogLevel(config);
    Tls.ofMember()
        .configure(
            config, () -> config.get(NodeDirectives.PORT) == 0 ? Tls.Entry.TLS : Tls.Entry.EITHER);
    CopyDirectives.idle(config).forEach(LoggerFactory.getLogger("Node")::info);
    config.warnings().forEach(LoggerFactory.getLogger("Node")::warn);
    FileDescriptorBudget.ofProcess().constrain(config, LoginDirectives.MAXCLIENTS);
    SentinelDiscovery.check(config, NodeDirectives.SENTINELS);
    NodeIdentity identity = identity(config);
    StartupLog.write("node", identity.name());
    if (config.get(DrillSubsystem.ENABLE_DRILLS)) {
      if (MemberContext.current().isEmbedded()) {
        throw new ConfigException("'enable-drills' would stop the whole JVM of an embedded node");
      }
      DrillSubsystem.prepare();
    }
    PeerAuthentication peerAuthentication = NodeDirectives.peerAuthentication(config);
    DataDirectory directory =
        DataDirectory.claim(
            Path.of(config.get(NodeDirectives.DIR)),
            "node " + identity.name() + " of database " + identity.database());
    SentinelDirectory sentinels =
        new SentinelDiscovery(
                new JoinQuery(identity.control(), peerAuthentication), Optional.of(directory::file))
            .sentinels(config, NodeDirectives.SENTINELS);
    Optional<NodeProxy> proxy = NodeProxy.open(config, identity, sentinels, peerAuthentication);
    ControlTransport controlTransport =
        ControlTransport.create(identity.control(), identity.incarnation(), peerAuthentication);
    new ConfiguredDefaultUser(false, AccessDirectives.users(config).defaultUser().user().rules())
        .registerQuery(controlTransport.queries());
    StoredTopology stored = new StoredTopology(identity, LwwStore.in(directory.file("topology")));
    controlTransport.setDatabaseId(stored.ownerId());
    controlTransport.listen(config.get(ControlDirectives.BIND));
    SharedConfiguration.registerQuery(controlTransport.queries(), identity.host(), line.file());
    controlTransport
        .users()
        .join(() -> controlTransport.recipients(sentinels), LwwStore.in(directory.file("users")));
    // The start options, and not a stored maxmemory, determine the least size limits of commands.
    MemoryShare memory =
        MemberContext.current().isEmbedded()
            ? MemorySubsystem.ofEmbeddedServer(config)
            : MemorySubsystem.ofThisProcess(config);
    followDatabase(config, controlTransport, sentinels, LwwStore.in(directory.file("settings")));
    List<String> compared = new ArrayList<>(ComparedSettings.OF_NODE);
    proxy.ifPresent(_ -> compared.addAll(ComparedSettings.OF_PROXY));
    ComparedSettings.registerQuery(controlTransport.queries(), config, compared);
    controlTransport.queries().answer(HostMemory.SUBJECT, _ -> describeMemory(config));
    proxy.ifPresent(open -> open.port().join(controlTransport));
    EventLoops loops =
        new EventLoops(
            Transport.best(),
            config.get(ConnectionDirectives.IO_THREADS),
            config.get(CpuList.SERVER_CPULIST));
    LoopDispatchers dispatchers = new LoopDispatchers(loops.all());
    GracefulShutdown end = new GracefulShutdown(new ProcessExit());
    List<Executor> threads = new ArrayList<>(loops.executors());
    threads.add(controlTransport.thread());
    proxy.ifPresent(open -> threads.addAll(open.port().threads()));
    NodeHttpRoutes web =
        NodeHttpRoutes.open(
            config,
            config.get(ControlDirectives.BIND),
            config.get(NodeDirectives.PORT),
            threads,
            proxy.map(NodeProxy::port),
            end);
    web.users().ifPresent(users -> controlTransport.users().subscribe(users::applyRemoteChanges));
    web.join(identity, directory.path(), sentinels, controlTransport, proxy.map(NodeProxy::port));
    ShardCopyLauncher.Host host =
        new ShardCopyLauncher.Host(
            loops, config, line.file().map(ConfigFile::new), memory, end, web);

    ActorSystem<Void> system =
        BootstrapAdapter.start(
            guardian(
                identity, sentinels, stored, host, proxy, controlTransport, peerAuthentication),
            BootstrapAdapter.setup(
                    ControlPlane.config(
                        dispatchers
                            .config()
                            .withFallback(END)
                            .withFallback(ControlPlane.COARSE_TIMERS)))
                .and(dispatchers));
    MembershipAdapter membership =
        MembershipAdapter.join(
            system,
            controlTransport,
            identity.name(),
            proxy.isPresent() ? List.of(Role.NODE, Role.PROXY) : List.of(Role.NODE),
            identity.zone(),
            sentinels);
    Runnable gate =
        ShutdownGate.onSigterm(config, identity.control(), controlTransport.queries(), sentinels);
    end.installHooks(
        signal -> {
          if (signal.equals("TERM")) {
            gate.run();
          }
          return ShutdownDirectives.onSignal(config, signal);
        },
        () -> {
          proxy.ifPresent(open -> open.port().close());
          leave(system);
          loops.shutDown(SHUTDOWN_MS);
          directory.close();
        });
    Watchdog.ofMember().watch(threads, config.get(Watchdog.EXIT));
    Systemd.notifyReady(MemberContext.current().environment(), threads);
    return new StartedProcess(
        Optional.of(host), proxy.map(NodeProxy::port), Optional.of(membership));
  }

  /**
   * Subscribes to the database-wide settings. Blocks until the stored ones are applied, because the
   * copies need them to load their data.
   */
  private static void followDatabase(
      ConfigSet config,
      ControlTransport controlTransport,
      SentinelDirectory sentinels,
      LwwStore kept) {
    DatabaseSettings settings = new DatabaseSettings(config, LoggerFactory.getLogger("Node")::warn);
    CompletableFuture<Void> known = new CompletableFuture<>();
    controlTransport.settings().join(() -> controlTransport.recipients(sentinels), kept);
    controlTransport
        .settings()
        .subscribe(texts -> {
          settings.applySettings(texts, controlTransport.settings().removalCounts());
          known.complete(null);
        });
    known.join();
  }

  /** Notifies the other members that this one is leaving, on a best-effort basis. */
  private static void leave(ActorSystem<Void> system) {
    try {
      CoordinatedShutdown.get(system)
          .runAll(CoordinatedShutdown.jvmExitReason())
          .toCompletableFuture()
          .get(LEAVE_MS, TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      LoggerFactory.getLogger("Node")
          .warn("Could not leave the cluster gracefully: {}", e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Halts the member after the node's actor has failed; the cause is in the log. */
  private static Behavior<Void> fail(MemberContext member) {
    member.halt(1);
    return Behaviors.stopped();
  }

  private static CommandLine commandLine(List<String> arguments) throws ConfigException {
    if (arguments.size() < 2 || !arguments.getFirst().equals("--config")) {
      throw new ConfigException("usage: vedette node --config FILE [--DIRECTIVE VALUE]...");
    }
    return CommandLine.parse(arguments.subList(1, arguments.size()));
  }

  private static NodeIdentity identity(ConfigSet config) throws Exception {
    String host =
        BindAddress.reachable(
            config.get(ControlDirectives.BIND),
            config.get(NodeDirectives.ANNOUNCE),
            NodeDirectives.ANNOUNCE.name());
    return new NodeIdentity(
        new Endpoint(host, NodeDirectives.required(config, NodeDirectives.CONTROL_PORT)),
        config.get(ControlDirectives.DATABASE),
        NodeDirectives.required(config, NodeDirectives.NAME),
        new SecureRandom().nextLong(),
        host,
        NodeDirectives.required(config, NodeDirectives.PORT_BASE),
        config.get(ControlDirectives.ZONE));
  }

  private static NodeActor.Stay membershipPolicy(
      NodeIdentity identity, GracefulShutdown end, ControlTransport controlTransport) {
    return new NodeActor.Stay() {
      @Override
      public boolean mustLeave() {
        String leaving = controlTransport.settings().texts().getOrDefault(LeavingNodes.SETTING, "");
        return LeavingNodes.parse(leaving).has(identity.name(), identity.incarnation());
      }

      @Override
      public void end() {
        LoggerFactory.getLogger("Node")
            .info("{} has left database {}", identity.name(), identity.database());
        end.request(ShutdownRequest.NOTHING_TO_SAVE, () -> {});
      }
    };
  }

  private static int loopOf(ShardCopyLauncher.Host host, int shard) {
    return shard % host.loops().count();
  }

  private static Behavior<Void> guardian(
      NodeIdentity identity,
      SentinelDirectory sentinels,
      StoredTopology stored,
      ShardCopyLauncher.Host host,
      Optional<NodeProxy> proxy,
      ControlTransport controlTransport,
      PeerAuthentication peerAuthentication) {
    MemberContext member = MemberContext.current();
    return Behaviors.setup(context -> {
      BootstrapAdapter.onTerminated(context.getSystem(), controlTransport::close);
      HeartbeatResponders outbox =
          new HeartbeatResponders(
              (sentinel, message) -> controlTransport.send(Role.SENTINEL, sentinel, message));
      EndpointDirectory directory = new EndpointDirectory(identity.name(), host.config());
      NodeActor.CopyStarter starter =
          (parent, shard, index, role) -> {
            SharedHashSeed.apply(host.config(), role.topology(), peerAuthentication);
            int loop = loopOf(host, index);
            // Do not use the topology's port, which may be that of an earlier process.
            int number = identity.copy(index).port();
            CopyPort listener = new CopyPort(host, shard.name(), number);
            listener.check();
            return new HostedCopy(
                ShardCopyLauncher.start(
                    host,
                    loop,
                    (port, copy) -> {
                      ShardActor.begin(parent, copy, shard.name(), LoopDispatchers.name(loop));
                      copy.tell(new CopyControlMessage.Received(role));
                      listener.begin(port);
                    },
                    number,
                    Optional.of(
                        new CopyMembership(
                            shard.name(),
                            identity,
                            sentinels.voters().size(),
                            outbox,
                            (peer, message) -> controlTransport.send(Role.NODE, peer, message),
                            controlTransport.users(),
                            peerAuthentication,
                            directory,
                            role.topology()
                                .sentinels()
                                .createdRedisVersion()
                                .orElse(RedisVersion.LEGACY))),
                    () -> {},
                    () -> {}),
                listener);
          };
      DefaultFsyncPolicy fsyncPolicy = new DefaultFsyncPolicy(host.config());
      ActorRef<NodeActor.Command> node =
          context.spawn(
              NodeActor.create(
                  identity,
                  sentinels,
                  controlTransport::openPeers,
                  outbox,
                  starter,
                  membershipPolicy(identity, host.gracefulShutdown(), controlTransport),
                  stored,
                  directory,
                  topology -> {
                    SafeDefaults.apply(host.config(), topology.sentinels());
                    controlTransport.setDatabaseId(topology.databaseId());
                    host.web().onTopology(topology);
                    fsyncPolicy.onFeatureLevel(topology.featureLevel());
                  }),
              Role.NODE.actorName());
      context.watch(node);
      controlTransport.receive(Role.NODE, NodeActor.receiver(node, outbox));
      Scheduler scheduler = context.getSystem().scheduler();
      host.gracefulShutdown()
          .setHandover(mayGo ->
              NodeActor.requestNodeHandover(
                      node,
                      TimeUnit.SECONDS.toMillis(
                          host.config().get(ShutdownDirectives.SHUTDOWN_TIMEOUT)),
                      scheduler)
                  .whenCompleteAsync((_, _) -> mayGo.run(), BackgroundThreads.EXECUTOR));
      proxy.ifPresent(open ->
          controlTransport.receive(
              Role.PROXY,
              ProxyActor.receiver(
                  context.spawn(
                      ProxyActor.create(
                          open.config(), open.port(), identity.incarnation(), controlTransport),
                      Role.PROXY.actorName()))));
      return Behaviors.receive(Void.class).onSignal(Terminated.class, _ -> fail(member)).build();
    });
  }

  private static CompletableFuture<String> describeMemory(ConfigSet config) {
    long maxBytes = Long.parseLong(config.matching(List.of("maxmemory")).get("maxmemory"));
    return CompletableFuture.completedFuture(
        HostMemory.of(maxBytes, MemoryBudgets.LIMIT_BYTES, JvmProcessInfo.hostMemoryBytes())
            .encode());
  }
}
