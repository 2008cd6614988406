package io.vedette.sentinel.redis;

import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorSystem;
import com.typesafe.config.ConfigFactory;
import io.netty.channel.EventLoop;
import io.vedette.protocol.access.AccessRuleException;
import io.vedette.protocol.config.ConfigException;
import io.vedette.protocol.config.ConfigLine;
import io.vedette.protocol.control.BootstrapAdapter;
import io.vedette.protocol.control.ControlPlane;
import io.vedette.protocol.login.LoginDirectives;
import io.vedette.protocol.process.Systemd;
import io.vedette.protocol.process.Watchdog;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.transport.Transport;
import io.vedette.protocol.transport.tls.Tls;
import io.vedette.protocol.transport.tls.TlsDirectives;
import io.vedette.sentinel.api.ApiIdentity;
import io.vedette.sentinel.api.MasterWatch;
import io.vedette.sentinel.api.SentinelPort;
import io.vedette.sentinel.redis.watch.Watch;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.slf4j.LoggerFactory;

/** Starts a sentinel of plain Redis masters. */
public final class RedisSentinelMain {
  private static final int ID_BYTES = 20;

  private final RedisSentinelSettings settings;
  private final Refusal refusal;
  private final StateFile file;

  private RedisSentinelMain(RedisSentinelSettings settings, Refusal refusal) {
    this.settings = settings;
    this.refusal = refusal;
    this.file = new StateFile(settings.file);
  }

  /**
   * Starts it if the arguments name a {@code sentinel.conf} of Redis's kind.
   *
   * @param arguments {@code FILE [--directive value]...}
   * @return empty if the file is one for a sentinel of Vedette's own
   */
  public static Optional<ActorSystem<?>> start(List<String> arguments, Refusal refusal)
      throws ConfigException, IOException {
    Optional<RedisSentinelSettings> settings = RedisSentinelSettings.parse(arguments);
    return settings.isEmpty()
        ? Optional.empty()
        : Optional.of(new RedisSentinelMain(settings.get(), refusal).start());
  }

  private ActorSystem<?> start() throws ConfigException, IOException {
    if (!Files.isDirectory(settings.resolve(""))) {
      throw new ConfigException("the folder " + settings.resolve("") + " of 'dir' is not there");
    }
    if (!settings.get(RedisSentinelSettings.LOGFILE).isEmpty()) {
      Path log = settings.resolve(settings.get(RedisSentinelSettings.LOGFILE));
      System.setOut(
          new PrintStream(new FileOutputStream(log.toFile(), true), true, StandardCharsets.UTF_8));
    }
    Tls.ofProcess().follow(settings.values, () -> Tls.Entry.PLAIN);
    String id = id();
    Watch watch =
        new Watch(
            id,
            port(),
            settings.get(LoginDirectives.REQUIREPASS),
            RandomGenerator.getDefault(),
            WatchActor.nowMs());
    load(watch);
    file.write(watch.lines());
    EventLoop loop = Transport.NIO.newEventLoops(1, "api").next();
    ActorSystem<WatchActor.Input> system = run(watch, id, loop);
    if (!settings.get(RedisSentinelSettings.PIDFILE).isEmpty()) {
      Path pid = settings.resolve(settings.get(RedisSentinelSettings.PIDFILE));
      Files.writeString(pid, ProcessHandle.current().pid() + "\n");
      pid.toFile().deleteOnExit();
    }
    LoggerFactory.getLogger("Sentinel")
        .info("sentinel {} is ready: port {}, state in {}", id, port(), file.path());
    List<Executor> threads = List.of(loop, system.executionContext());
    Watchdog.ofProcess().watch(threads, settings.get(Watchdog.EXIT));
    Systemd.serves(System.getenv(), threads);
    return system;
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
          throw line.refused("not the id of a sentinel");
        }
        return words.get(1);
      }
    }
    byte[] random = new byte[ID_BYTES];
    new SecureRandom().nextBytes(random);
    return HexFormat.of().formatHex(random);
  }

  private void load(Watch watch) throws ConfigException {
    List<ConfigException> refused = new ArrayList<>();
    watch.load(
        settings.state.stream().map(ConfigLine::arguments).toList(),
        (line, reason) -> refused.add(settings.state.get(line).refused(reason)));
    if (!refused.isEmpty()) {
      throw ConfigException.of(refused);
    }
  }

  private ActorSystem<WatchActor.Input> run(Watch watch, String id, EventLoop loop)
      throws ConfigException, IOException {
    Api api = new Api();
    SentinelPort port =
        new SentinelPort(
            loop, Transport.NIO, identity(id), api, WatchActor::nowMs, System::currentTimeMillis);
    for (ConfigLine user : settings.users) {
      List<String> words = user.arguments();
      try {
        port.user(words.getFirst(), words.subList(1, words.size()));
      } catch (AccessRuleException e) {
        throw user.refused(e.getMessage());
      }
    }
    String name = "sentinel-" + id.substring(0, 8);
    WatchActor actor =
        new WatchActor(
            watch,
            new Programs(settings.resolve("").toFile()),
            file,
            order ->
                new ServerLinkAdapter(loop, Transport.NIO, order, name, refusal, api::tellWatch),
            port::publish);
    api.system =
        ActorSystem.create(
            actor.behavior(),
            ControlPlane.SYSTEM_NAME,
            BootstrapAdapter.setup(ControlPlane.config(ConfigFactory.empty())));
    port.bind(settings.get(RedisSentinelSettings.BIND), port());
    return api.system;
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
        Map.of());
  }

  /** Hands to the watch's thread what clients and connections bring. */
  private static final class Api implements MasterWatch {
    private volatile ActorSystem<WatchActor.Input> system;

    private void tell(WatchActor.Task task) {
      system.tell(new WatchActor.Input(task));
    }

    void tellWatch(BiConsumer<Watch, Long> task) {
      tell((actor, nowMs) -> task.accept(actor.watch, nowMs));
    }

    @Override
    public void ask(List<String> args, int protocol, Consumer<byte[]> answer) {
      tell((actor, nowMs) -> answer.accept(actor.answer(args, protocol, nowMs)));
    }

    @Override
    public void names(Consumer<List<String>> answer) {
      tell((actor, nowMs) -> answer.accept(List.copyOf(actor.watch.names())));
    }

    @Override
    public void figures(Consumer<Figures> answer) {
      tell(
          (actor, nowMs) ->
              answer.accept(
                  new Figures(
                      actor.watch.infoLines(),
                      actor.watch.tiltMs(nowMs),
                      actor.programs.running(),
                      actor.programs.queued())));
    }

    @Override
    public void heard(String hello) {
      tell((actor, nowMs) -> actor.watch.heard(hello, nowMs));
    }

    @Override
    public void shutdown() {
      CoordinatedShutdown.get(system).run(CoordinatedShutdown.jvmExitReason());
    }
  }
}
