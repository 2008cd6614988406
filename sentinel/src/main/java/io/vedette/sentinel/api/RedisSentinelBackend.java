package io.vedette.sentinel.api;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The API's interface to a sentinel that monitors plain Redis masters.
 *
 * <p>Methods can be called from any thread; callbacks run on the sentinel's thread. Strings hold
 * one byte per char.
 */
public interface RedisSentinelBackend {
  /**
   * Executes a SENTINEL subcommand.
   *
   * @param args all arguments, including the command and subcommand names
   * @param protocol the RESP version of the reply
   */
  void executeSubcommand(List<String> args, int protocol, Consumer<byte[]> answer);

  void queryMasterNames(Consumer<List<String>> answer);

  void queryStats(Consumer<Figures> answer);

  /** Handles a hello message that another sentinel has published on this port. */
  void onHello(String hello);

  /** Reports changed ACL users as configuration file lines. */
  void onUsersChanged(List<String> lines);

  /** Shuts down the process gracefully. */
  void shutdown();

  /**
   * The statistics for INFO.
   *
   * @param masters one line per master
   * @param tiltMs the time spent in tilt mode; -1 if it is not active
   * @param running the number of running scripts
   * @param queued the number of queued scripts
   * @param crashFlags the flags set by SENTINEL SIMULATE-FAILURE
   */
  record Figures(List<String> masters, long tiltMs, int running, int queued, int crashFlags) {
    Map<String, Object> section() {
      return InfoReport.ofMasters(
          masters, tiltMs, running, queued, Map.of(InfoReport.CRASH_FLAGS, crashFlags));
    }
  }
}
