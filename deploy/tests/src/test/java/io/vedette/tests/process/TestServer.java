package io.vedette.tests.process;

import static io.vedette.tests.process.Servers.TIMEOUT_MS;
import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Address;
import io.vedette.client.Await;
import io.vedette.client.RespClient;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.process.ProcessId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** One {@code vedette server} process, started as a user starts it. */
public final class TestServer implements AutoCloseable {
  private final Address address;
  private final ProcessId process;
  private final Path log;
  private final List<String> arguments;
  private final Launcher launcher;

  private TestServer(
      Address address, ProcessId process, Path log, List<String> arguments, Launcher launcher) {
    this.launcher = launcher;
    this.address = address;
    this.process = process;
    this.log = log;
    this.arguments = arguments;
  }

  /** Starts it on a free port and waits for its first PONG. */
  public static TestServer start(String name, String... directives) {
    return startWithJvmOptions("", name, directives);
  }

  public static TestServer startWithJvmOptions(String options, String name, String... directives) {
    // Long tests exercise both JIT tiers, and the classes of Lua scripts are verified, as in
    // production.
    Launcher launcher =
        Launcher.ofCheckout()
            .withJvmOptions(
                "-XX:TieredStopAtLevel=4 -XX:+UnlockDiagnosticVMOptions -XX:+BytecodeVerificationRemote "
                    + options);
    return startIn(launcher, TestDirectory.of(name), directives);
  }

  /** Starts a server in a directory that may already contain data. */
  public static TestServer startIn(Path directory, String... directives) {
    return startIn(Launcher.ofCheckout(), directory, directives);
  }

  public static TestServer startIn(Launcher launcher, Path directory, String... directives) {
    return Servers.onFreePort(port -> startOn(port, launcher, directory, directives));
  }

  private static TestServer startOn(
      int port, Launcher launcher, Path directory, String... directives) {
    List<String> arguments = new ArrayList<>();
    arguments.add("server");
    arguments.addAll(
        List.of(
            "--port",
            Integer.toString(port),
            "--bind",
            "127.0.0.1",
            "--dir",
            directory.toString()));
    arguments.addAll(List.of(directives));
    return start(launcher, Address.local(port), directory.resolve("server.log"), arguments);
  }

  /** Starts a server with a configuration file that sets this port. It logs next to the file. */
  public static TestServer startWith(Path configuration, int port, String... directives) {
    List<String> arguments = new ArrayList<>(List.of("server", configuration.toString()));
    arguments.addAll(List.of(directives));
    return start(
        Launcher.ofCheckout(),
        Address.local(port),
        configuration.resolveSibling("server.log"),
        arguments);
  }

  private static TestServer start(
      Launcher launcher, Address address, Path log, List<String> arguments) {
    ProcessId process = launcher.start(log, arguments);
    TestServer server = new TestServer(address, process, log, arguments, launcher);
    boolean ready =
        Await.until(WAIT_TIMEOUT, () -> Await.answersPing(server.address) || !process.isAlive());
    if (!ready || !process.isAlive()) {
      server.close();
      throw new AssertionError("no server: " + Launcher.tailOf(log));
    }
    return server;
  }

  public Address address() {
    return address;
  }

  public String port() {
    return Integer.toString(address.port());
  }

  public ProcessId process() {
    return process;
  }

  public long peakResidentBytes() throws IOException {
    return Servers.peakResidentBytes(process);
  }

  /** Returns the tail of the log. */
  public String log() {
    return Launcher.tailOf(log);
  }

  public RespClient connect() throws IOException {
    return RespClient.connect(address, TIMEOUT_MS);
  }

  /** Kills it if it still runs, and starts it again on the same port and files. */
  public TestServer again() {
    kill();
    return start(launcher, address, log, arguments);
  }

  public Path directory() {
    return log.getParent();
  }

  /** Sends SIGTERM and waits for the exit. */
  public void terminate() {
    end("TERM");
  }

  /** Sends SIGKILL and waits for the exit. */
  public void kill() {
    end("KILL");
  }

  private void end(String signal) {
    process.signal(signal);
    awaitEnd("leaves on SIG" + signal);
  }

  /** Waits until the process has exited, so that its files are complete. */
  public void awaitEnd(String why) {
    assertThat(Await.until(WAIT_TIMEOUT, () -> !process.isAlive())).as(why).isTrue();
  }

  /** Sends SIGSTOP and waits until all threads are suspended. */
  public void pause() {
    process.signal("STOP");
    assertThat(Await.until(WAIT_TIMEOUT, process::isHalted)).as("stops").isTrue();
  }

  public void resume() {
    process.signal("CONT");
  }

  /** Waits for a log message, which may be written after the command's reply. */
  public void awaitLog(String text) {
    assertThat(Await.until(WAIT_TIMEOUT, () -> log().contains(text))).as(text).isTrue();
  }

  @Override
  public void close() {
    kill();
  }
}
