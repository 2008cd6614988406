package io.vedette.node.process;

import io.vedette.auth.login.LoginDirectives;
import io.vedette.http.WebDirectives;
import io.vedette.node.copy.CopyDirectives;
import io.vedette.node.engine.loop.EventLoops;
import io.vedette.node.settings.ServerDirectives;
import io.vedette.node.subsystem.memory.MemorySubsystem;
import io.vedette.node.subsystem.shutdown.ShutdownDirectives;
import io.vedette.node.subsystem.snapshot.SavePoints;
import io.vedette.node.subsystem.snapshot.SnapshotDirectives;
import io.vedette.runtime.RedisVersion;
import io.vedette.runtime.Release;
import io.vedette.runtime.config.CommandLine;
import io.vedette.runtime.config.ConfigFile;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.logging.ServerLog;
import io.vedette.runtime.process.MemberContext;
import io.vedette.runtime.process.Watchdog;
import io.vedette.transport.ConnectionDirectives;
import io.vedette.transport.CpuList;
import io.vedette.transport.FileDescriptorBudget;
import io.vedette.transport.Transport;
import io.vedette.transport.tls.Tls;
import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a standalone server: one shard copy without a cluster or sentinels, equivalent to {@code
 * redis-server}.
 */
public final class ServerProcess {
  private static final String LOGGING =
      """
      akka.loggers = ["akka.event.slf4j.Slf4jLogger"]
      akka.logging-filter = "akka.event.slf4j.Slf4jLoggingFilter"
      akka.stdout-loglevel = "WARNING"
      """;

  private ServerProcess() {}

  /**
   * Starts with a command line as redis-server takes it; returns when the copy serves.
   *
   * @throws Exception if the configuration, a file or the port is refused; the message is for the
   *     operator
   */
  public static StartedProcess start(List<String> arguments) throws Exception {
    // Must come first: the directives' classes have loggers, and the backend that is installed when
    // the first logger is created serves all of them.
    ServerLog.install();
    CommandLine line = CommandLine.parse(arguments);
    byte[] input = line.standardInput() ? System.in.readAllBytes() : new byte[0];
    ConfigSet config = new ConfigSet(CopyDirectives.with(ServerDirectives.all()));
    config.load(line.read(new ByteArrayInputStream(input)));
    CopyDirectives.check(config);
    Tls.ofMember().configure(config, () -> Tls.Entry.PLAIN);
    if (!config.isExplicitlySet(SnapshotDirectives.SAVE)) {
      config.put(SnapshotDirectives.SAVE, SavePoints.REDIS_DEFAULT);
    }
    ServerEnvironment environment = new ServerEnvironment(config);
    environment.service.daemonizeIfRequested(input);
    environment.openLog();
    Logger log = LoggerFactory.getLogger("Server");
    log.info(
        "Vedette {} is starting: Redis version={}, bits=64, pid={}, just started",
        Release.VERSION,
        RedisVersion.CURRENT.text(),
        ProcessHandle.current().pid());
    CopyDirectives.idle(config).forEach(log::info);
    config.warnings().forEach(log::warn);
    FileDescriptorBudget.ofProcess().constrain(config, LoginDirectives.MAXCLIENTS);
    EventLoops loops =
        new EventLoops(
            Transport.best(),
            config.get(ConnectionDirectives.IO_THREADS),
            config.get(CpuList.SERVER_CPULIST));
    GracefulShutdown gracefulShutdown = new GracefulShutdown(new ProcessExit());
    Optional<ConfigFile> file = line.file().map(ConfigFile::new);
    CountDownLatch serves = new CountDownLatch(1);
    NodeHttpRoutes web =
        NodeHttpRoutes.open(
            config,
            config.get(ServerDirectives.BIND),
            config.get(ServerDirectives.PORT),
            loops.executors(),
            Optional.empty(),
            gracefulShutdown);
    if (config.get(WebDirectives.PORT) != 0) {
      web.sampleDiskSpace(() -> config.get(ServerDirectives.DIR), MemberContext.current());
    }
    ShardCopyLauncher.Host host =
        new ShardCopyLauncher.Host(
            loops, config, file, MemorySubsystem.ofThisProcess(config), gracefulShutdown, web);
    StandaloneCopy copy =
        new StandaloneCopy(
            host, LOGGING, (port, _) -> ServerAddresses.open(config, port), serves::countDown);
    copy.startActor();
    environment.onListening();
    gracefulShutdown.installHooks(
        signal -> ShutdownDirectives.onSignal(config, signal),
        () -> {
          log.info("Vedette is now ready to exit, bye bye...");
          environment.service.onExit();
        });
    log.info("Running mode=standalone, port={}.", config.get(ServerDirectives.PORT));
    log.info("Server initialized");
    serves.await();
    log.info("Ready to accept connections");
    Watchdog.ofMember().watch(loops.executors(), config.get(Watchdog.EXIT));
    environment.service.onReady(loops.executors());
    copy.awaitActors();
    return new StartedProcess(Optional.of(host), Optional.empty(), Optional.empty());
  }
}
