package io.vedette.bench.server;

import io.vedette.client.Address;
import io.vedette.client.Await;
import io.vedette.client.RespClient;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.process.FreePorts;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.process.ProcessId;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A server process under test, such as Vedette or {@code redis-server}. {@link #close} stops it.
 *
 * @param startMs milliseconds from the start of the process to the first PONG, loading included
 */
public record BenchServer(String name, Address at, ProcessId process, long startMs)
    implements BenchTarget {
  private static final Duration START = Duration.ofMinutes(3);
  private static final Duration STOP = Duration.ofSeconds(20);
  private static final int TIMEOUT_MS = 120_000;

  /** Starts {@code vedette server} and waits until it serves. */
  static BenchServer vedette(Launcher launcher, Path dir, String... directives) {
    return start(
        "vedette", "server", dir, directives, (command, log) -> launcher.start(log, command));
  }

  /** Starts a {@code redis-server} or {@code valkey-server} program and waits until it serves. */
  static BenchServer redis(String program, Path dir, String... directives) {
    return start("redis", program, dir, directives, BenchServer::startProgram);
  }

  /** Starts twemproxy in front of one server and waits until it serves. */
  static BenchServer twemproxy(String program, Path dir, Address server) {
    int port = FreePorts.search().block(2);
    Address at = Address.local(port);
    Path config = dir.resolve("nutcracker.yml");
    List<String> command =
        List.of(
            program, "-c", config.toString(), "-a", at.host(), "-s", Integer.toString(port + 1));
    return start(
        program,
        at,
        dir,
        log -> {
          Files.writeString(
              config,
              "bench:\n  listen: " + at + "\n  redis: true\n  servers:\n    - " + server + ":1\n");
          return startProgram(command, log);
        });
  }

  private interface Starter {
    ProcessId start(Path log) throws IOException;
  }

  private interface ServerStarter {
    ProcessId start(List<String> command, Path log) throws IOException;
  }

  private static BenchServer start(
      String name, String program, Path dir, String[] directives, ServerStarter starter) {
    Address at = Address.local(FreePorts.search().block(1));
    List<String> command = new ArrayList<>();
    command.add(program);
    command.addAll(List.of("--port", Integer.toString(at.port()), "--bind", at.host()));
    command.addAll(List.of("--save", "", "--dir", dir.toString()));
    command.addAll(List.of("--enable-debug-command", "yes"));
    command.addAll(List.of(directives));
    return start(name, at, dir, log -> starter.start(command, log));
  }

  private static BenchServer start(String name, Address at, Path dir, Starter starter) {
    Path log = dir.resolveSibling(dir.getFileName() + ".log");
    try {
      Files.createDirectories(dir);
      long before = System.nanoTime();
      ProcessId process = starter.start(log);
      boolean serves =
          Await.until(START, () -> Await.answersPing(at) || !process.isAlive())
              && process.isAlive();
      if (!serves) {
        process.signal("KILL");
        throw new ClusterException(name + " failed to start:\n" + Launcher.tailOf(log));
      }
      return new BenchServer(name, at, process, (System.nanoTime() - before) / 1_000_000);
    } catch (IOException e) {
      throw new ClusterException(
          "cannot start "
              + name
              + " (Debian's packages are redis-server, redis-tools and nutcracker): "
              + e.getMessage(),
          e);
    }
  }

  private static ProcessId startProgram(List<String> command, Path log) throws IOException {
    return ProcessId.of(
        new ProcessBuilder(command)
            .redirectInput(new File("/dev/null"))
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start()
            .pid());
  }

  @Override
  public List<ProcessId> processes() {
    return List.of(process);
  }

  public RespClient connect() throws IOException {
    return RespClient.connect(at, TIMEOUT_MS);
  }

  public long residentBytes() throws IOException {
    return Files.readAllLines(Path.of("/proc/" + process.pid() + "/status")).stream()
        .filter(line -> line.startsWith("VmRSS:"))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) * 1024)
        .findFirst()
        .orElse(0);
  }

  /** Returns a numeric INFO field. */
  public long info(RespClient client, String field) throws IOException {
    return Long.parseLong(
        client.require("INFO", "everything").infoFields().getOrDefault(field, "0"));
  }

  @Override
  public void close() {
    process.signal("TERM");
    if (!Await.until(STOP, () -> !process.isAlive())) {
      process.signal("KILL");
    }
  }
}
