package io.vedette.node.proxy.routing;

import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import java.util.Set;

/** How the proxy queues a command between MULTI and EXEC. */
enum QueueMode {
  /** Sent in the MULTI/EXEC block that goes to the shards of the transaction's keys. */
  BLOCK,

  /** Sent in the MULTI/EXEC block, and reads every shard atomically with the other commands. */
  READS_ALL_SHARDS,

  /**
   * {@link #READS_ALL_SHARDS} under {@code proxy-atomic-commands}; otherwise deferred if sharded.
   */
  READS_ALL_SHARDS_IF_ATOMIC,
  /** Sent in the MULTI/EXEC block, and changes every shard atomically with the other commands. */
  CHANGES_ALL_SHARDS,

  /**
   * Sent in the MULTI/EXEC block if the database index is valid. Otherwise it is deferred, and the
   * proxy returns the error.
   */
  SELECT,

  /** Run by the proxy after the shards have executed the MULTI/EXEC block. */
  DEFERRED,

  /** Deferred if there are several shards; otherwise sent in the MULTI/EXEC block. */
  DEFERRED_IF_SHARDED,

  /** Refused with an error that makes EXEC discard the transaction. */
  REFUSED;

  /**
   * Commands that the proxy normally answers itself, but sends to a shard inside a transaction
   * because the reply is the same.
   */
  private static final Set<String> SAME_AT_SHARD = Set.of("ping", "echo", "time", "object|help");

  /**
   * Commands that cannot be deferred, because they affect later commands of the transaction or
   * change how replies are sent.
   */
  private static final Set<String> NOT_DEFERRABLE =
      Set.of(
          "auth",
          "hello",
          "monitor",
          "client|caching",
          "client|confirm",
          "client|no-touch",
          "client|read-from",
          "client|reply",
          "client|tracking");

  static QueueMode of(CommandSpec spec, Route route) {
    String name = spec.name();
    return switch (route) {
      case ONE_SHARD, ANY_SHARD, SORT, MANY_KEYS, PUBLISH, BLOCKING -> BLOCK;
      case ALL_SHARDS -> ofAllShards(name);
      case SCAN -> READS_ALL_SHARDS_IF_ATOMIC;
      case WAIT -> DEFERRED;
      case SNAPSHOT -> spec.has(CommandFlag.NO_MULTI) ? REFUSED : DEFERRED;
      case LOCAL -> ofLocal(name);
      // The other commands of these two routes run at once and are never queued.
      case TRANSACTION, ALWAYS_LOCAL -> name.equals("unwatch") ? DEFERRED : REFUSED;
      case SUBSCRIBE, IMPOSSIBLE -> REFUSED;
    };
  }

  private static QueueMode ofAllShards(String name) {
    return switch (name) {
      case "dbsize", "keys" -> READS_ALL_SHARDS;
      case "randomkey" -> READS_ALL_SHARDS_IF_ATOMIC;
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
      // The proxy has ACL log entries of its own to merge, even with one shard.
      case "acl|log" -> DEFERRED;
      default -> DEFERRED_IF_SHARDED;
    };
  }

  private static QueueMode ofLocal(String name) {
    if (NOT_DEFERRABLE.contains(name)) {
      return REFUSED;
    } else if (name.equals("select")) {
      return SELECT;
    }
    return SAME_AT_SHARD.contains(name) ? BLOCK : DEFERRED;
  }
}
