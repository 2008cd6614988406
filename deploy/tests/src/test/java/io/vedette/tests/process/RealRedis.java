package io.vedette.tests.process;

import static io.vedette.tests.process.Servers.TIMEOUT_MS;
import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Address;
import io.vedette.client.Await;
import io.vedette.client.RespClient;
import io.vedette.cluster.process.Launcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs a {@code redis-server} without persistence: the one on the PATH, or the reference version.
 */
public final class RealRedis implements AutoCloseable {
  private final Process process;
  private final Address address;

  private RealRedis(Process process, Address address) {
    this.process = process;
    this.address = address;
  }

  /** Starts it on a free port; the running test is skipped where it is not installed. */
  public static RealRedis start(String name, String... directives) {
    return startIn(TestDirectory.of(name), directives);
  }

  /**
   * Starts the version whose replies Vedette follows, which {@code deploy/test-tools.sh} installs.
   */
  public static RealRedis startReference(String name, String... directives) {
    Path program = RealTools.cacheDirectory("redis-8.8.0").resolve("bin/redis-server");
    RealTools.skipUnless(Files.isExecutable(program), "Redis 8.8 is not installed; add --full");
    Path directory = TestDirectory.of(name);
    return Servers.onFreePort(
        port -> startOn(program.toString(), port, directory, List.of(directives)));
  }

  /** Starts Redis in a directory that may already contain data. */
  public static RealRedis startIn(Path directory, String... directives) {
    // By default, Redis waits five seconds before each full resync.
    List<String> all = new ArrayList<>(List.of("--repl-diskless-sync-delay", "0"));
    all.addAll(List.of(directives));
    return Servers.onFreePort(port -> startOn(installed(), port, directory, all));
  }

  /** Starts it without the settings that make tests faster. */
  public static RealRedis startWithDefaults(String name) {
    Path directory = TestDirectory.of(name);
    return Servers.onFreePort(port -> startOn(installed(), port, directory, List.of()));
  }

  private static RealRedis startOn(
      String program, int port, Path directory, List<String> directives) {
    Address address = Address.local(port);
    List<String> arguments = new ArrayList<>();
    arguments.addAll(List.of("--port", Integer.toString(address.port())));
    arguments.addAll(List.of("--bind", "127.0.0.1", "--save", "", "--dir", directory.toString()));
    arguments.addAll(directives);
    return start(program, directory, address, arguments);
  }

  /** Starts Redis with a configuration file that sets this port. It logs next to the file. */
  public static RealRedis startWith(Path configuration, int port) {
    return start(
        installed(),
        configuration.getParent(),
        Address.local(port),
        List.of(configuration.toString()));
  }

  private static String installed() {
    RealTools.require("redis-server", "redis-server");
    return "redis-server";
  }

  private static RealRedis start(
      String program, Path directory, Address address, List<String> arguments) {
    List<String> command = new ArrayList<>(List.of(program));
    command.addAll(arguments);
    Path log = directory.resolve("redis.log");
    try {
      Process process =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(log.toFile())
              .start();
      RealRedis redis = new RealRedis(process, address);
      // One answer is enough: a sentinel may kill the next connection at any moment.
      if (!Await.until(WAIT_TIMEOUT, () -> Await.answersPing(address) || !process.isAlive())
          || !process.isAlive()) {
        redis.close();
        throw new AssertionError("no redis-server: " + Launcher.tailOf(log));
      }
      return redis;
    } catch (IOException e) {
      throw new AssertionError("cannot start redis-server", e);
    }
  }

  public Address address() {
    return address;
  }

  public RespClient connect() throws IOException {
    return RespClient.connect(address, TIMEOUT_MS);
  }

  /** Waits until the process has exited, so that its files are complete. */
  public void awaitEnd() {
    assertThat(Await.until(WAIT_TIMEOUT, () -> !process.isAlive())).isTrue();
  }

  @Override
  public void close() {
    process.destroyForcibly();
    awaitEnd();
  }
}
