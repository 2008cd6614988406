package io.vedette.node.proxy;

import io.vedette.protocol.command.CommandSpec;
import java.util.Set;

/** How the proxy queues a command between MULTI and EXEC. */
enum QueueMode {
  /** In the block that goes to the shards of the transaction's keys. */
  BLOCK,

  /** In the block; every shard reads for it, atomically with the rest. */
  READS_ALL_SHARDS,

  /** In the block; it changes every shard, atomically with the rest. */
  CHANGES_ALL_SHARDS,

  /** In the block if the index is valid; otherwise deferred, which yields the error. */
  SELECT,

  /** The proxy runs it after the block has succeeded. */
  DEFERRED,

  /** Deferred if there are several shards; otherwise in the block. */
  DEFERRED_IF_SHARDED,

  /** Refused with an error that makes EXEC discard the transaction. */
  REFUSED;

  /** The proxy answers these outside a transaction, but a shard gives the same reply. */
  private static final Set<String> SAME_AT_SHARD = Set.of("ping", "echo", "time", "object|help");

  /**
   * These would have to affect the commands behind them in the block, or change how replies are
   * sent.
   */
  private static final Set<String> NOT_DEFERRABLE =
      Set.of(
          "auth",
          "hello",
          "monitor",
          "client|caching",
          "client|confirm",
          "client|read-from",
          "client|reply",
          "client|tracking");

  /** The proxy refuses these outside a transaction too. */
  private static final Set<String> UNSUPPORTED =
      Set.of("client|no-touch", "client|pause", "client|unpause");

  static QueueMode of(CommandSpec spec, Route route) {
    String name = spec.name();
    return switch (route) {
      case ONE_SHARD, ANY_SHARD, SORT, MANY_KEYS, PUBLISH, BLOCKING -> BLOCK;
      case ALL_SHARDS -> ofAllShards(name);
      case SCAN -> DEFERRED_IF_SHARDED;
      case WAIT -> DEFERRED;
      case LOCAL -> ofLocal(name);
      // The other commands of these two routes run at once and are never queued.
      case TRANSACTION, ALWAYS_LOCAL -> name.equals("unwatch") ? DEFERRED : REFUSED;
      case SUBSCRIBE, IMPOSSIBLE -> REFUSED;
    };
  }

  private static QueueMode ofAllShards(String name) {
    return switch (name) {
      case "dbsize", "keys" -> READS_ALL_SHARDS;
      case "flushdb",
          "flushall",
          "swapdb",
          "script|load",
          "script|flush",
          "function|load",
          "function|delete",
          "function|flush",
          "function|restore" ->
          CHANGES_ALL_SHARDS;
      // The proxy has entries of its own, even with one shard.
      case "acl|log" -> DEFERRED;
      default -> DEFERRED_IF_SHARDED;
    };
  }

  private static QueueMode ofLocal(String name) {
    if (NOT_DEFERRABLE.contains(name) || UNSUPPORTED.contains(name)) {
      return REFUSED;
    } else if (name.equals("select")) {
      return SELECT;
    }
    return SAME_AT_SHARD.contains(name) ? BLOCK : DEFERRED;
  }
}
