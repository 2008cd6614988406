package io.vedette.node.warmup;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.Config;
import io.vedette.control.BootstrapAdapter;
import io.vedette.control.LoopDispatchers;
import io.vedette.control.message.Fence;
import io.vedette.control.message.HealthCheck;
import io.vedette.control.message.ToMember;
import io.vedette.control.message.TopologyUpdate;
import io.vedette.control.wire.SettingsReplication;
import io.vedette.node.copy.CopyAdapters;
import io.vedette.node.engine.dispatch.ShardActor;
import io.vedette.node.engine.dispatch.ShardRunner;
import io.vedette.node.engine.loop.EventLoops;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.node.engine.socket.ShardPort;
import io.vedette.node.process.GracefulShutdown;
import io.vedette.node.process.NodeDirectives;
import io.vedette.node.process.NodeHttpRoutes;
import io.vedette.node.process.RunningCopies;
import io.vedette.node.process.RunningCopies.RunningCopy;
import io.vedette.node.process.ShardCopyLauncher;
import io.vedette.node.process.StandaloneCopy;
import io.vedette.node.settings.ServerDirectives;
import io.vedette.node.subsystem.aof.AppendOnlyFile;
import io.vedette.node.subsystem.confirm.ConfirmDirectives;
import io.vedette.node.subsystem.control.CopyControlMessage;
import io.vedette.node.subsystem.control.CopyMembership;
import io.vedette.node.subsystem.control.HeartbeatResponders;
import io.vedette.node.subsystem.control.NodeIdentity;
import io.vedette.node.subsystem.control.endpoint.EndpointDirectory;
import io.vedette.node.subsystem.memory.MemorySubsystem;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.runtime.RedisVersion;
import io.vedette.runtime.config.CommandLine;
import io.vedette.runtime.config.ConfigException;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.process.WarmUpThreads;
import io.vedette.transport.BindAddress;
import io.vedette.transport.Transport;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A scratch master and its replica, with their own event loop, actor system and memory ledger. They
 * use the same classes as real copies, because the JVM discards compiled code that meets a new
 * type.
 */
final class ScratchShardAdapter implements ScratchTarget, GracefulShutdown.Exit {
  /** The directives that select code on the command path. The scratch copies take their values. */
  private static final List<String> INHERITED =
      List.of(
          "appendonly",
          "confirm-writes",
          "confirm-reads",
          "exactly-once",
          "maxmemory-policy",
          "notify-keyspace-events");

  /** Outlasts any pause of a busy machine. */
  private static final int LEASE_MS = 60_000;

  private static final long RENEWAL_INTERVAL_MS = 200;
  private static final long TIMEOUT_MS = 30_000;
  private static final long CLEANUP_TIMEOUT_MS = 1_000;
  private static final long POLL_MS = 20;

  private final ConfigSet real;
  private final Transport transport;
  private final boolean isClustered;
  private final ScratchDirectory directory;
  private final RunningCopies copies = new RunningCopies();
  private final List<HeartbeatResponders> responders = new ArrayList<>();
  private final List<Integer> ports = new ArrayList<>();
  private final List<ShardPort> listeners = new ArrayList<>();
  private final List<ShardRunner> runners = new ArrayList<>();
  private volatile long currentEpoch;
  private EventLoops loops;
  private ActorSystem<ShardRunner> actors;
  private volatile Throwable failure;

  /**
   * @param real the configuration of the server or node
   */
  ScratchShardAdapter(ConfigSet real, Transport transport) {
    this.real = real;
    this.transport = transport;
    isClustered = real.directives().find("dir") == NodeDirectives.DIR;
    directory =
        new ScratchDirectory(
            isClustered ? Path.of(real.get(NodeDirectives.DIR)) : real.get(ServerDirectives.DIR));
  }

  /** Deletes the directory of a start that is in progress, unless the disk hangs. Thread-safe. */
  void onProcessExit() {
    try {
      Thread.ofPlatform()
          .daemon()
          .name(WarmUpThreads.NAME + "-cleanup")
          .start(this::deleteDirectory)
          .join(CLEANUP_TIMEOUT_MS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void deleteDirectory() {
    try {
      directory.delete();
    } catch (IOException | DirectoryIteratorException _) {
      // The next process deletes the rest.
    }
  }

  @Override
  public int start(String password) throws Exception {
    startCopies(password);
    return appointFirstCopy();
  }

  /**
   * Starts the copies of a node with reversed roles, promotes the replica, and returns its port.
   */
  int startAndFailOver(String password) throws Exception {
    startCopies(password);
    assignRoles(ports.reversed(), ScratchTopology.EPOCH - 1);
    sendToCopies(
        new Fence(ScratchTopology.CONTROL, ScratchTopology.SHARD, ScratchTopology.EPOCH, false));
    return appointFirstCopy();
  }

  private int appointFirstCopy() throws Exception {
    assignRoles(ports, ScratchTopology.EPOCH);
    directory.unlink();
    return ports.getFirst();
  }

  private void startCopies(String password) throws IOException, ConfigException {
    loops =
        new EventLoops(
            new Transport.Loops(transport, transport.newEventLoops(1, WarmUpThreads.NAME)), 1);
    startActors();
    findPorts(isClustered || real.get(ServerDirectives.REPLICAOF).isPresent() ? 2 : 1);
    Path parent = directory.create();
    for (int port : ports) {
      startCopy(
          port,
          configure(
              port,
              Files.createDirectory(parent.resolve(ScratchTopology.nodeName(port))),
              password));
    }
  }

  /** Makes the copy on the first port the master, and waits until all copies are ready. */
  private void assignRoles(List<Integer> order, long epoch) throws Exception {
    if (isClustered) {
      sendToCopies(new TopologyUpdate(ScratchTopology.CONTROL, ScratchTopology.of(order, epoch)));
      sendToCopies(leaseGrant(epoch));
      currentEpoch = epoch;
      renewLease(epoch);
    }
    for (long waitedMs = 0;
        Collections.frequency(copies.query(copy -> isReady(copy, epoch)), true) < ports.size();
        waitedMs += POLL_MS) {
      if (waitedMs > TIMEOUT_MS) {
        throw new TimeoutException("the scratch copies did not start");
      }
      maintain();
      Thread.sleep(POLL_MS);
    }
  }

  private void sendToCopies(ToMember message) {
    runners.forEach(copy -> copy.tell(new CopyControlMessage.Received(message)));
  }

  /**
   * Keeps renewing the lease of an epoch, as a sentinel would. The copies' own thread does that, so
   * that the lease outlasts a pause of the load.
   */
  private void renewLease(long epoch) {
    if (epoch == currentEpoch) {
      HealthCheck grant = leaseGrant(epoch);
      responders.forEach(responder -> responder.tryAnswer(grant, grant.leaseEchoMs()));
      loops.later(0, RENEWAL_INTERVAL_MS, () -> renewLease(epoch));
    }
  }

  private static HealthCheck leaseGrant(long epoch) {
    return new HealthCheck(
        ScratchTopology.CONTROL,
        ScratchTopology.SHARD,
        0,
        epoch,
        ShardClock.SYSTEM.leaseMs(),
        LEASE_MS);
  }

  private boolean isReady(RunningCopy copy, long epoch) {
    AppendOnlyFile file = copy.assembly().appendOnly();
    return (!isClustered || copy.assembly().replication().epoch() == epoch)
        && copy.isSettled()
        && (!file.isEnabled() || file.isManifestCommitted());
  }

  private void startActors() {
    LoopDispatchers dispatchers = new LoopDispatchers(loops.all());
    Config config = StandaloneCopy.akkaConfig(dispatchers, StandaloneCopy.QUIET);
    actors =
        ActorSystem.create(
            Behaviors.receive((context, copy) -> {
              ShardActor.begin(
                  context, copy, "copy-" + context.getChildren().size(), LoopDispatchers.name(0));
              return Behaviors.same();
            }),
            WarmUpThreads.NAME,
            BootstrapAdapter.setup(config).and(dispatchers));
  }

  /** If another process takes one of the ports, the start fails before anything connects to it. */
  private void findPorts(int count) throws IOException {
    if (count > 0) {
      try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getByName(HOST))) {
        ports.add(free.getLocalPort());
        findPorts(count - 1);
      }
    }
  }

  private ConfigSet configure(int port, Path dir, String password) throws ConfigException {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "--dir",
                dir.toString(),
                "--requirepass " + password,
                "--masterauth " + password,
                "--maxclients " + MAX_CLIENTS,
                "--repl-backlog-size 1mb",
                "--repl-diskless-sync-delay 0",
                "--auto-aof-rewrite-percentage 0",
                "--confirm-timeout-ms " + TIMEOUT_MS));
    real.matching(INHERITED)
        .forEach((name, value) -> arguments.addAll(List.of("--" + name, value)));
    if (!isClustered && port != ports.getFirst()) {
      arguments.add("--replicaof " + HOST + " " + ports.getFirst());
    }
    ConfigSet config = new ConfigSet(real.directives());
    config.load(CommandLine.parse(arguments).read(InputStream.nullInputStream()));
    if (config.get(ConfirmDirectives.WRITES) != ConfirmPolicy.NO) {
      // Other policies could fsync every write, or wait for replicas that do not exist.
      config.put(ConfirmDirectives.WRITES, isClustered ? ConfirmPolicy.IN_SYNC : ConfirmPolicy.NO);
    }
    return config;
  }

  private void startCopy(int port, ConfigSet config) throws IOException, ConfigException {
    ShardCopyLauncher.Host host =
        new ShardCopyLauncher.Host(
            loops,
            config,
            Optional.empty(),
            MemorySubsystem.ofEmbeddedServer(),
            new GracefulShutdown(this),
            new NodeHttpRoutes(),
            CopyAdapters.ofScratchCopy(),
            copies);
    ShardRunner copy =
        ShardCopyLauncher.start(
            host,
            0,
            (listener, _) -> {
              listeners.add(listener);
              listener.listen(BindAddress.parse(List.of(HOST)), port);
            },
            port,
            isClustered ? Optional.of(createMembership(port, config)) : Optional.empty(),
            () -> {},
            () -> {});
    actors.tell(copy);
    runners.add(copy);
  }

  /** Creates a membership that drops all messages to sentinels and other nodes. */
  private CopyMembership createMembership(int port, ConfigSet config) throws ConfigException {
    String node = ScratchTopology.nodeName(port);
    responders.add(new HeartbeatResponders((_, _) -> {}));
    return new CopyMembership(
        ScratchTopology.SHARD,
        new NodeIdentity(
            ScratchTopology.CONTROL,
            WarmUpThreads.NAME,
            node,
            ScratchTopology.INCARNATION,
            HOST,
            port,
            ""),
        1,
        responders.getLast(),
        (_, _) -> {},
        SettingsReplication.isolated(),
        NodeDirectives.peerAuthentication(config),
        new EndpointDirectory(node, config),
        RedisVersion.CURRENT);
  }

  @Override
  public boolean isBehindProxy() {
    return isClustered;
  }

  /** Frees the disk space. */
  @Override
  public void maintain() throws IOException {
    if (failure != null) {
      throw new IOException(failure);
    }
    directory.truncate();
  }

  @Override
  public void stop() throws Exception {
    try (directory) {
      listeners.forEach(ShardPort::close);
      if (actors != null) {
        actors.terminate();
        actors.getWhenTerminated().toCompletableFuture().get(TIMEOUT_MS, TimeUnit.MILLISECONDS);
      }
      // Values may hold memory outside the heap.
      copies.query(copy -> {
        copy.context().keyspace().clear();
        return null;
      });
    } finally {
      if (loops != null) {
        loops.shutDown(TIMEOUT_MS);
      }
    }
  }

  @Override
  public void proceedToExit() {
    fail("a scratch copy has shut down");
  }

  @Override
  public void fail(String reason) {
    fail(new IOException(reason));
  }

  @Override
  public void fail(Throwable cause) {
    failure = cause;
  }
}
