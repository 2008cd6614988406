package io.vedette.tests.simulation.cost;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/** The Lua scripts of the usage patterns. */
enum PatternScript {
  INCREMENT("return redis.call('incr',KEYS[1])"),
  NOTIFY("redis.call('incr',KEYS[1]) return redis.call('publish',ARGV[1],'changed')"),
  UNLOCK("if redis.call('get',KEYS[1])==ARGV[1] then return redis.call('del',KEYS[1]) end"),
  POLL("return redis.call('zpopmin',KEYS[1])"),
  TRANSFER("redis.call('incr',KEYS[1]) return redis.call('incr',KEYS[2])"),

  /** As in BullMQ, the keys have no hash tag, and the script derives the job's key. */
  ADD_JOB(
      """
      local id = redis.call('incr', KEYS[1])
      redis.call('hset', ARGV[1] .. id, 'data', ARGV[2])
      redis.call('lpush', KEYS[2], id)
      redis.call('zadd', KEYS[3], 0, 'ready')
      return redis.call('xadd', KEYS[4], '*', 'added', id)
      """),
  TAKE_JOB(
      """
      local id = redis.call('rpoplpush', KEYS[1], KEYS[2])
      redis.call('set', ARGV[1] .. id .. ':lock', 'mine', 'PX', 30000)
      redis.call('xadd', KEYS[3], '*', 'active', id)
      return redis.call('hget', ARGV[1] .. id, 'data')
      """),
  FINISH_JOB(
      """
      assert(redis.call('del', ARGV[1] .. ARGV[2] .. ':lock') == 1)
      redis.call('lrem', KEYS[1], -1, ARGV[2])
      redis.call('zadd', KEYS[2], 0, ARGV[2])
      return redis.call('xadd', KEYS[3], '*', 'completed', ARGV[2])
      """);

  private final String source;

  PatternScript(String source) {
    this.source = source;
  }

  /** Loads all scripts, and {@link #INCREMENT} also as the function {@code increment}. */
  static void loadAll(PatternClients.Client client) {
    for (PatternScript script : values()) {
      client.call(List.of("SCRIPT", "LOAD", script.source));
    }
    String function = "function(keys) return redis.call('incr',keys[1]) end";
    client.call(
        List.of(
            "FUNCTION",
            "LOAD",
            "#!lua name=costs\nredis.register_function('increment'," + function + ")"));
  }

  /** Returns an EVAL command. The arguments start with the number of keys. */
  List<String> eval(String arguments) {
    return Stream.concat(Stream.of("EVAL", source), Stream.of(arguments.split(" "))).toList();
  }

  /** Returns an EVALSHA command line. The arguments start with the number of keys. */
  String evalSha(String arguments) {
    try {
      byte[] digest =
          MessageDigest.getInstance("SHA-1").digest(source.getBytes(StandardCharsets.UTF_8));
      return "EVALSHA " + HexFormat.of().formatHex(digest) + " " + arguments;
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
