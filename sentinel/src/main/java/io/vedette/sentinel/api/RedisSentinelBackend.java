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
   * Answers a subcommand of SENTINEL.
   *
   * @param args with both names
   * @param protocol RESP version of the reply
   */
  void executeSubcommand(List<String> args, int protocol, Consumer<byte[]> answer);

  /** Tells the names of the masters. */
  void queryMasterNames(Consumer<List<String>> answer);

  /** Tells what INFO has to say of it. */
  void queryStats(Consumer<Figures> answer);

  /** Another sentinel says hello here. */
  void onHello(String hello);

  /** The users are now those of these lines of a configuration. */
  void onUsersChanged(List<String> lines);

  /** Ends the process in good order. */
  void shutdown();

  /**
   * What INFO tells.
   *
   * @param masters a line each
   * @param tiltMs for how long nothing was judged; -1 if all is
   * @param running programs of the operator's
   * @param queued those that wait
   * @param crashFlags what SENTINEL SIMULATE-FAILURE has asked for
   */
  record Figures(List<String> masters, long tiltMs, int running, int queued, int crashFlags) {
    Map<String, Object> section() {
      return InfoReport.ofMasters(
          masters, tiltMs, running, queued, Map.of(InfoReport.CRASH_FLAGS, crashFlags));
    }
  }
}
