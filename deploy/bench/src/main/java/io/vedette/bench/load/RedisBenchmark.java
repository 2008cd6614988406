package io.vedette.bench.load;

import io.vedette.bench.result.BenchWorkload;
import io.vedette.bench.result.Round;
import io.vedette.bench.server.BenchTarget;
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

  /** Runs one round and measures the server's CPU time. */
  public static Round run(Address at, ProcessId server, BenchWorkload workload) {
    long before = server.cpuNanos();
    double requestsPerSecond = run(at, workload, List.of());
    double cpuMicros = (server.cpuNanos() - before) / NANOS_PER_MICRO / workload.requests();
    return new Round(cpuMicros, requestsPerSecond);
  }

  /** Sends {@code keys} SETs to random keys from a range of the same size. */
  public static void fill(Address at, int keys, int valueBytes) {
    List<String> more = List.of("-r", Integer.toString(keys), "-d", Integer.toString(valueBytes));
    run(at, new BenchWorkload("SET", 64, keys, 1), more);
  }

  /**
   * Runs one round of any command.
   *
   * @param range the exclusive upper bound of {@code __rand_int__}
   * @return the server's CPU time per command, and the throughput
   */
  public static Round run(
      BenchTarget server,
      int connections,
      int pipeline,
      int requests,
      int range,
      List<String> command) {
    long before = cpuNanos(server);
    String[] columns = columns(server.at(), connections, pipeline, requests, range, command);
    double cpuMicros = (cpuNanos(server) - before) / NANOS_PER_MICRO / requests;
    return new Round(cpuMicros, Double.parseDouble(columns[1]));
  }

  private static long cpuNanos(BenchTarget server) {
    return server.processes().stream().mapToLong(ProcessId::cpuNanos).sum();
  }

  /** Runs one round and returns the maximum latency. */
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
   * Splits the last line of {@code --csv} output: test name, requests per second, and the latency
   * in milliseconds (mean, minimum, three percentiles, maximum).
   */
  static String[] columns(String csv) {
    String text = csv.stripTrailing();
    String last = text.substring(text.lastIndexOf('\n') + 1);
    if (!last.startsWith("\"") || !last.endsWith("\"")) {
      throw new ClusterException("redis-benchmark failed: " + csv.strip());
    }
    return last.substring(1, last.length() - 1).split("\",\"");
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
