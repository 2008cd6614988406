package io.vedette.bench.load;

import io.vedette.bench.result.BenchWorkload;
import io.vedette.bench.result.Round;
import io.vedette.client.Address;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.process.ExternalProgram;
import io.vedette.cluster.process.ProcessId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Runs the machine's {@code redis-benchmark}. */
public final class RedisBenchmark {
  private static final double NANOS_PER_MICRO = 1_000;
  private static final int CONNECTIONS = 50;
  private static final Duration BOUND = Duration.ofMinutes(5);

  private RedisBenchmark() {}

  /** One round against a server, with the CPU time that its process used for it. */
  public static Round run(Address at, ProcessId server, BenchWorkload workload) {
    long before = server.cpuNanos();
    double requestsPerSecond = run(at, workload);
    double cpuMicros = (server.cpuNanos() - before) / NANOS_PER_MICRO / workload.requests();
    return new Round(cpuMicros, requestsPerSecond);
  }

  /** Sets so many random ones of so many keys. */
  public static void fill(Address at, int keys, int valueBytes) {
    List<String> more = List.of("-r", Integer.toString(keys), "-d", Integer.toString(valueBytes));
    run(at, new BenchWorkload("SET", 64, keys, 1), more);
  }

  /**
   * One round of any command.
   *
   * @param range {@code __rand_int__} in an argument becomes a number below it
   * @return what one command took on average: CPU time of the server, and requests a second
   */
  public static Round run(
      Address at,
      ProcessId server,
      int connections,
      int pipeline,
      int requests,
      int range,
      List<String> command) {
    return run(at, List.of(server), connections, pipeline, requests, range, command);
  }

  /** Runs one round of any command, and adds up the CPU time of several processes. */
  public static Round run(
      Address at,
      List<ProcessId> servers,
      int connections,
      int pipeline,
      int requests,
      int range,
      List<String> command) {
    long before = cpuNanos(servers);
    String[] columns = columns(at, connections, pipeline, requests, range, command);
    double cpuMicros = (cpuNanos(servers) - before) / NANOS_PER_MICRO / requests;
    return new Round(cpuMicros, Double.parseDouble(columns[1]));
  }

  private static long cpuNanos(List<ProcessId> servers) {
    return servers.stream().mapToLong(ProcessId::cpuNanos).sum();
  }

  /** How long one command of such a round waited at most, in milliseconds. */
  public static double longestWaitMs(
      Address at, int connections, int pipeline, int requests, int range, List<String> command) {
    String[] columns = columns(at, connections, pipeline, requests, range, command);
    return Double.parseDouble(columns[columns.length - 1]);
  }

  private static String[] columns(
      Address at, int connections, int pipeline, int requests, int range, List<String> command) {
    List<String> line = new ArrayList<>(program(at, connections, pipeline, requests));
    line.addAll(List.of("-r", Integer.toString(range)));
    line.addAll(command);
    return columns(ExternalProgram.run(line, BOUND).text());
  }

  /**
   * Of the last line of {@code --csv}: name of the test, requests a second, and milliseconds that a
   * command waited on average, at least, at three percentiles and at most.
   */
  static String[] columns(String csv) {
    String text = csv.stripTrailing();
    String last = text.substring(text.lastIndexOf('\n') + 1);
    if (!last.startsWith("\"") || !last.endsWith("\"")) {
      throw new ClusterException("redis-benchmark failed: " + csv.strip());
    }
    return last.substring(1, last.length() - 1).split("\",\"");
  }

  private static double run(Address at, BenchWorkload workload) {
    return run(at, workload, List.of());
  }

  private static double run(Address at, BenchWorkload workload, List<String> more) {
    List<String> command =
        new ArrayList<>(program(at, CONNECTIONS, workload.pipeline(), workload.requests()));
    command.addAll(List.of("-t", workload.command().toLowerCase(Locale.ROOT)));
    command.addAll(more);
    return Double.parseDouble(columns(ExternalProgram.run(command, BOUND).text())[1]);
  }

  private static List<String> program(Address at, int connections, int pipeline, int requests) {
    return List.of(
        "redis-benchmark",
        "-h",
        at.host(),
        "-p",
        Integer.toString(at.port()),
        "-c",
        Integer.toString(connections),
        "-n",
        Integer.toString(requests),
        "-P",
        Integer.toString(pipeline),
        "--csv");
  }
}
