package io.vedette.bench.result;

/**
 * One {@code redis-benchmark} workload with 50 connections.
 *
 * @param command {@code SET} or {@code GET}
 * @param pipeline pipeline depth of each connection
 * @param requests commands per round
 * @param cpuTarget upper limit for server CPU time per command, as a multiple of redis-server's
 */
public record BenchWorkload(String command, int pipeline, int requests, double cpuTarget) {
  public String title() {
    return command + " pipeline " + pipeline;
  }
}
