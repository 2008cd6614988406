package io.vedette.sentinel.redis;

import akka.actor.typed.ActorSystem;
import com.typesafe.config.ConfigFactory;
import io.netty.channel.EventLoop;
import io.vedette.auth.acl.AccessRuleException;
import io.vedette.auth.file.AclFile;
import io.vedette.auth.login.LoginDirectives;
import io.vedette.control.BootstrapAdapter;
import io.vedette.control.ControlPlane;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.runtime.MonotonicClock;
import io.vedette.runtime.config.CommandLine;
import io.vedette.runtime.config.ConfigException;
import io.vedette.runtime.config.ConfigLine;
import io.vedette.runtime.config.ConfigReader;
import io.vedette.runtime.logging.ServerLog;
import io.vedette.runtime.process.Systemd;
import io.vedette.runtime.process.Watchdog;
import io.vedette.runtime.service.Service;
import io.vedette.runtime.service.ServiceDirectives;
import io.vedette.runtime.service.StartupLog;
import io.vedette.runtime.service.Supervision;
import io.vedette.sentinel.api.ApiIdentity;
import io.vedette.sentinel.api.SentinelPort;
import io.vedette.sentinel.redis.core.FailoverWarmup;
import io.vedette.sentinel.redis.core.LocalSentinel;
import io.vedette.sentinel.redis.core.RedisSentinelCore;
import io.vedette.transport.FileDescriptorBudget;
import io.vedette.transport.Transport;
import io.vedette.transport.tls.Tls;
import io.vedette.transport.tls.TlsDirectives;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts a sentinel that monitors plain Redis masters. */
public final class RedisSentinelMain {
  private static final int ID_BYTES = 20;

  /** The directives that identify the configuration file of a Vedette cluster's sentinel. */
  private static final Set<String> CLUSTER_DIRECTIVES =
      Set.of("name", "database", "control-port", "sentinels", "join");

  private final RedisSentinelSettings settings;

  private RedisSentinelMain(RedisSentinelSettings settings) {
    this.settings = settings;
  }

  /**
   * Starts the sentinel if the arguments name a Redis-style {@code sentinel.conf}.
   *
   * @param arguments {@code FILE [--directive value]...}
   * @return empty if the file configures a Vedette cluster's sentinel
   */
  public static Optional<ActorSystem<?>> start(List<String> arguments)
      throws ConfigException, IOException {
    CommandLine commandLine = CommandLine.parse(arguments);
    if (commandLine.file().isEmpty() || commandLine.standardInput()) {
      return Optional.empty();
    }
    Path file = commandLine.file().get();
    List<ConfigLine> lines = new ArrayList<>(ConfigReader.readFile(file));
    lines.addAll(ConfigReader.readText("command line", commandLine.directives()));
    if (lines.stream()
        .anyMatch(line -> line.problem() == null && CLUSTER_DIRECTIVES.contains(line.name()))) {
      return Optional.empty();
    }
    // Must run before the directive classes are loaded, because they create loggers.
    ServerLog.install();
    ServerLog.markSentinel();
    return Optional.of(new RedisSentinelMain(new RedisSentinelSettings(file, lines)).start());
  }

  private ActorSystem<?> start() throws ConfigException, IOException {
    Service service = service();
    Tls.ofMember().configure(settings.values, () -> Tls.Entry.PLAIN);
    FileDescriptorBudget.ofProcess().constrain(settings.values, LoginDirectives.MAXCLIENTS);
    String id = id();
    RedisSentinelCore sentinelCore = sentinelCore(id);
    settings.warnings.forEach(log()::warn);
    if (sentinelCore.isPeerPasswordExposed()) {
      log()
          .warn(
              "Any client that may publish hello messages can obtain the sentinels' password;"
                  + " set 'sentinel allowed-peers'");
    }
    EventLoop loop = Transport.NIO.newEventLoops(1, "api").next();
    RedisSentinelAdapter outside = new RedisSentinelAdapter(loop, identity(id));
    // Bind first: if the port is in use, the file may belong to a running sentinel.
    open(outside.port);
    StateFile file = new StateFile(settings.file, settings.externalState);
    file.write(sentinelCore.lines());
    NotificationScripts scripts =
        new NotificationScripts(settings.dir().toFile(), sentinelCore::ms);
    ActorSystem<RedisSentinelActor.Command> system =
        ActorSystem.create(
            new RedisSentinelActor(sentinelCore, scripts, file, outside).behavior(),
            ControlPlane.SYSTEM_NAME,
            BootstrapAdapter.setup(ControlPlane.config(ConfigFactory.empty())));
    outside.attach(system);
    service.onStarted();
    Runtime.getRuntime().addShutdownHook(new Thread(service::onExit));
    StartupLog.write("sentinel", id);
    log().info("sentinel {} is ready: port {}, state in {}", id, port(), file.path());
    List<Executor> threads = List.of(loop, system.executionContext());
    Watchdog.ofMember().watch(threads, settings.get(Watchdog.EXIT));
    service.onReady(threads);
    new FailoverWarmup(RandomGenerator.getDefault()).simulate();
    return system;
  }

  private Service service() throws ConfigException, IOException {
    if (!Files.isDirectory(settings.dir())) {
      throw new ConfigException(
          "the directory " + settings.dir() + " specified by 'dir' does not exist");
    }
    if (System.getenv(Systemd.SOCKET) != null) {
      // Like a cluster's sentinel, notify systemd whenever it provides a socket.
      settings.values.put(ServiceDirectives.SUPERVISED, Supervision.SYSTEMD);
    }
    Service service = new Service(settings.values, settings.dir());
    service.daemonizeIfRequested(new byte[0]);
    service.openLog();
    return service;
  }

  private static Logger log() {
    return LoggerFactory.getLogger("Sentinel");
  }

  private int port() {
    int port = settings.get(RedisSentinelSettings.PORT);
    return port == 0 ? settings.get(TlsDirectives.PORT) : port;
  }

  /** The id in the file, or a new one. */
  private String id() throws ConfigException {
    for (ConfigLine line : settings.state) {
      List<String> words = line.arguments();
      if (words.size() == 2 && words.getFirst().equalsIgnoreCase("myid")) {
        if (!words.get(1).matches("[0-9a-f]{" + 2 * ID_BYTES + "}")) {
          throw line.refused("invalid sentinel ID");
        }
        return words.get(1);
      }
    }
    byte[] random = new byte[ID_BYTES];
    new SecureRandom().nextBytes(random);
    return HexFormat.of().formatHex(random);
  }

  private RedisSentinelCore sentinelCore(String id) throws ConfigException {
    LocalSentinel self =
        new LocalSentinel(
            id,
            settings.announcedPort(),
            settings.get(LoginDirectives.REQUIREPASS),
            settings.get(ServiceDirectives.LOGLEVEL),
            path -> NotificationScripts.canRun(settings.dir().toFile(), path));
    RedisSentinelCore sentinelCore =
        new RedisSentinelCore(self, RandomGenerator.getDefault(), MonotonicClock.nowMs());
    List<ConfigException> refused = new ArrayList<>();
    sentinelCore.load(
        settings.state.stream().map(ConfigLine::arguments).toList(),
        (line, reason) -> refused.add(settings.state.get(line).refused(reason)));
    if (!refused.isEmpty()) {
      throw ConfigException.of(refused);
    }
    return sentinelCore;
  }

  private void open(SentinelPort port) throws ConfigException, IOException {
    String aclFile = settings.get(RedisSentinelSettings.ACL_FILE);
    if (!aclFile.isEmpty()) {
      port.loadUsers(new AclFile(settings.dir().resolve(aclFile)));
    }
    for (ConfigLine user : settings.users) {
      List<String> words = user.arguments();
      try {
        port.addUser(words.getFirst(), words.subList(1, words.size()));
      } catch (AccessRuleException e) {
        throw user.refused(e.getMessage());
      }
    }
    port.setProtectedMode(settings.get(RedisSentinelSettings.PROTECTED_MODE));
    try {
      port.bind(settings.get(RedisSentinelSettings.BIND), port());
    } catch (IOException e) {
      if (settings.get(ServiceDirectives.LOGFILE).isEmpty()
          || settings.get(ServiceDirectives.DAEMONIZE)) {
        throw e;
      }
      // Like redis-sentinel, report the error in the log file.
      log().error(e.getMessage());
      System.exit(1);
    }
  }

  private ApiIdentity identity(String id) {
    Endpoint api = new Endpoint("localhost", port());
    return new ApiIdentity(
        "",
        id,
        "",
        api,
        api,
        ProcessHandle.current().pid(),
        settings.get(LoginDirectives.REQUIREPASS),
        settings.get(LoginDirectives.MAXCLIENTS),
        settings.portSettings());
  }
}
