package io.vedette.node.process;

import io.vedette.auth.acl.UserReplication;
import io.vedette.auth.acl.Users;
import io.vedette.auth.login.AuthRateLimiter;
import io.vedette.auth.login.Authenticator;
import io.vedette.control.message.Incident;
import io.vedette.node.copy.CopyAdapters;
import io.vedette.node.copy.CopyAssembly;
import io.vedette.node.copy.CopyEnvironment;
import io.vedette.node.engine.CopyDescriptor;
import io.vedette.node.engine.CopyHost;
import io.vedette.node.engine.CopySettings;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.dispatch.ShardMessageHandler;
import io.vedette.node.engine.dispatch.ShardRunner;
import io.vedette.node.engine.loop.EventLoops;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.node.engine.runtime.ShardRuntime;
import io.vedette.node.engine.socket.PortSettings;
import io.vedette.node.engine.socket.ShardPort;
import io.vedette.node.metrics.JvmProcessInfo;
import io.vedette.node.settings.ServerDirectives;
import io.vedette.node.stats.ProcessInfo;
import io.vedette.node.subsystem.acl.AccessDirectives;
import io.vedette.node.subsystem.control.CopyMembership;
import io.vedette.node.subsystem.keyspace.CopyKeyspace;
import io.vedette.node.subsystem.memory.MemoryShare;
import io.vedette.node.subsystem.server.InfoCommand;
import io.vedette.node.subsystem.snapshot.TemporaryFiles;
import io.vedette.runtime.config.ConfigFile;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.service.ServiceDirectives;
import io.vedette.transport.ConnectionDirectives;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;

/** Starts one shard copy, with its subsystems and its port on one event loop. */
public final class ShardCopyLauncher {
  /**
   * The process that hosts the copies.
   *
   * @param file its configuration file
   * @param memory the memory budget shared by all copies
   * @param web its HTTP endpoints
   */
  public record Host(
      EventLoops loops,
      ConfigSet config,
      Optional<ConfigFile> file,
      MemoryShare memory,
      GracefulShutdown gracefulShutdown,
      NodeHttpRoutes web,
      CopyAdapters adapters,
      RunningCopies copies) {
    public Host(
        EventLoops loops,
        ConfigSet config,
        Optional<ConfigFile> file,
        MemoryShare memory,
        GracefulShutdown gracefulShutdown,
        NodeHttpRoutes web) {
      this(
          loops,
          config,
          file,
          memory,
          gracefulShutdown,
          web,
          CopyAdapters.REAL,
          new RunningCopies());
    }
  }

  /** Opens a copy's port. */
  @FunctionalInterface
  public interface Opening {
    /**
     * Called once.
     *
     * @param copy the port's copy, which handles messages sent here before its first client
     * @throws IOException with a message for the operator if an address cannot be bound
     */
    void open(ShardPort port, ShardRunner copy) throws IOException;
  }

  private final Host host;
  private final int loop;
  private final CopyDescriptor descriptor;
  private final Optional<CopyMembership> membership;
  private final Runnable serves;
  private final PortSettings connections;
  private final Users users;

  /** Set before the copy can be asked to retire. */
  private ShardPort listener;

  private ShardCopyLauncher(
      Host host, int loop, int port, Optional<CopyMembership> membership, Runnable serves)
      throws IOException {
    this.host = host;
    this.loop = loop;
    this.descriptor =
        new CopyDescriptor(directory(host.config(), membership), port, membership.isPresent());
    this.membership = membership;
    this.serves = serves;
    this.connections = new PortSettings(host.memory().ledger());
    this.users = AccessDirectives.users(host.config());
  }

  /** Returns the copy's data directory, after removing temporary files left by a crash. */
  private static Path directory(ConfigSet config, Optional<CopyMembership> membership)
      throws IOException {
    Path directory =
        membership.isEmpty()
            ? config.get(ServerDirectives.DIR)
            : Files.createDirectories(
                Path.of(config.get(NodeDirectives.DIR)).resolve(membership.get().shard()));
    TemporaryFiles.removeLeftovers(directory);
    return directory;
  }

  /**
   * Starts a copy. It serves clients before its actor starts; see {@link
   * io.vedette.node.engine.dispatch.ShardActor}.
   *
   * @param loop the index of its event loop
   * @param port the port that it listens on and announces to masters
   * @param membership present if sentinels decide its role
   * @param serves called on the copy's thread when it has loaded its data files
   * @param requestActorStart called when an operation has to wait for the copy's actor to start
   * @throws IOException if the port cannot be bound, the data directory cannot be created, or
   *     {@code aclfile} is not a valid ACL file
   */
  public static ShardRunner start(
      Host host,
      int loop,
      Opening opening,
      int port,
      Optional<CopyMembership> membership,
      Runnable serves,
      Runnable requestActorStart)
      throws IOException {
    ShardCopyLauncher copy = new ShardCopyLauncher(host, loop, port, membership, serves);
    EventLoops loops = host.loops();
    ShardRunner shard =
        new ShardRunner(
            loops.loop(loop),
            loops.ticker(loop),
            copy::assemble,
            host.gracefulShutdown()::fail,
            requestActorStart);
    copy.listener =
        new ShardPort(
            copy.connections,
            loops.transport(),
            loops.loop(loop),
            shard,
            host.config().get(ConnectionDirectives.TCP_BACKLOG));
    opening.open(copy.listener, shard);
    host.gracefulShutdown().addCopy(shard);
    return shard;
  }

  /** Builds and starts the copy, on its own thread. */
  private ShardMessageHandler assemble(ShardRuntime ports) {
    ConfigSet config = host.config();
    CopySettings settings = new CopySettings(config, host.loops().executor(loop));
    ShardCopyContext copy =
        new ShardCopyContext(
            settings,
            ShardClock.SYSTEM,
            new SecureRandom(),
            ports,
            CopyKeyspace.empty(config),
            new Authenticator(users, new AuthRateLimiter()));
    CopyEnvironment environment =
        new CopyEnvironment(
            descriptor,
            new Process(),
            connections,
            host.loops().dialer(loop),
            new UserReplication(users, this::changed),
            host.memory(),
            processInfo(),
            host.gracefulShutdown(),
            host.file(),
            membership);
    CopyAssembly assembly = new CopyAssembly(copy, environment, host.adapters());
    host.copies().add(copy, assembly);
    host.web()
        .addCopy(
            membership.map(CopyMembership::shard).orElse(""),
            settings.thread(),
            stats -> InfoCommand.reportAll(copy, stats));
    return assembly.start();
  }

  /** Propagates a change or deletion of an ACL user that was made on this copy. */
  private void changed(String name, String rules) {
    membership.ifPresentOrElse(
        cluster -> cluster.users().publish(name, rules),
        () -> host.web().onUserChanged(name, rules));
  }

  private ProcessInfo processInfo() {
    return new JvmProcessInfo(
        host.loops().transport().label(),
        host.file().map(file -> file.path().toString()).orElse(""),
        host.config().get(ServiceDirectives.SUPERVISED).in(System.getenv()));
  }

  private final class Process implements CopyHost {
    @Override
    public void onServing() {
      serves.run();
    }

    @Override
    public void onIncident(Incident incident) {
      host.web().report(incident);
    }

    @Override
    public void onRetired() {
      listener.close();
      host.gracefulShutdown().onRetired();
    }

    @Override
    public void fail(String reason) {
      host.gracefulShutdown().fail(reason);
    }

    @Override
    public void fail(Throwable cause) {
      host.gracefulShutdown().fail(cause);
    }
  }
}
