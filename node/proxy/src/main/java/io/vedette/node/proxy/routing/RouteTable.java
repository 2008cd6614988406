package io.vedette.node.proxy.routing;

import io.vedette.node.proxy.client.ProxySession;
import io.vedette.node.proxy.upstream.queue.CommandEffect;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.protocol.command.CommandCategory;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.slot.Slots;
import java.util.Set;

/**
 * Maps every command to its {@link Route}. The routes are derived once from the tips, flags and key
 * specifications in the command table. Commands are listed here by name only where those are not
 * sufficient.
 */
final class RouteTable {
  /**
   * Commands that go to all shards although their command tips lack a request or response policy.
   */
  private static final Set<String> GATHERED =
      Set.of(
          "acl|log",
          "swapdb",
          "bgrewriteaof",
          "memory|stats",
          "randomkey",
          "latency|doctor",
          "latency|histogram",
          "latency|history",
          "latency|latest",
          "function|stats",
          "hotkeys|start",
          "hotkeys|stop",
          "hotkeys|get",
          "hotkeys|reset");

  /** Commands for all node processes, including replicas, which the proxy does not forward. */
  private static final Set<String> OF_PROCESSES = Set.of("memory|purge");

  /** Commands for which every shard gives the same reply. */
  private static final Set<String> ANY_SHARD =
      Set.of("script|debug", "script|show", "function|dump", "function|list");

  private static final Set<String> LOCAL =
      Set.of(
          "info",
          "time",
          "role",
          "client|key-samples",
          "config|get",
          "config|resetstat",
          "config|rewrite",
          "config|set",
          "config|overrides",
          "config|unset",
          "replconf",
          "acl|cat",
          "acl|deluser",
          "acl|dryrun",
          "acl|genpass",
          "acl|getuser",
          "acl|list",
          "acl|load",
          "acl|save",
          "acl|setuser",
          "acl|users",
          "acl|whoami",
          "module|list",
          "monitor");
  private static final Set<String> SNAPSHOT = Set.of("save", "bgsave", "lastsave", "sync");

  private static final Set<String> ALWAYS_LOCAL = Set.of("quit", "reset");

  private final Route[] routes;
  private final QueueMode[] queueModes;

  RouteTable(CommandTable table) {
    routes = new Route[table.size()];
    queueModes = new QueueMode[table.size()];
    for (int id = 0; id < routes.length; id++) {
      CommandSpec spec = table.byId(id);
      routes[id] = routeOf(spec);
      if (routes[id].isRoutedByKeys() && spec.keySpecs().isEmpty()) {
        throw new IllegalStateException(spec + " has no keys to route by");
      }
      queueModes[id] = QueueMode.of(spec, routes[id]);
    }
  }

  Route of(CommandSpec spec) {
    return routes[spec.id()];
  }

  QueueMode queueModeOf(CommandSpec spec) {
    return queueModes[spec.id()];
  }

  /** Whether a command counts as a write, which must not be sent twice. */
  static Kind kindOf(CommandSpec spec) {
    boolean writes =
        spec.isWrite()
            || spec.has(CommandFlag.PUBLISHES)
            || spec.runsScript() && !spec.has(CommandFlag.READONLY);
    return writes ? Kind.WRITE : Kind.READ;
  }

  /** Returns the effect of a command that uses only the keys or the channel that it names. */
  static CommandEffect effectOf(CommandSpec spec, CommandBatch batch, int command) {
    if (!spec.has(CommandFlag.PUBLISHES)) {
      return effectOf(spec);
    }
    boolean isSharded =
        !spec.keySpecs().isEmpty()
            || Slots.hasHashTag(batch.bytes(), batch.offset(command, 1), batch.length(command, 1));
    return isSharded ? CommandEffect.SHARD_MESSAGE : CommandEffect.MESSAGE;
  }

  /** Returns the effect of a command that uses only the keys that it names. */
  static CommandEffect effectOf(CommandSpec spec) {
    return kindOf(spec) == Kind.WRITE ? CommandEffect.WRITE : CommandEffect.READ;
  }

  /** Whether a command is a write, or the EXEC of a transaction that contains one. */
  static boolean writes(ProxySession session, CommandSpec spec) {
    return kindOf(spec) == Kind.WRITE
        || spec.name().equals("exec") && session.transaction.hasWrites();
  }

  private static Route routeOf(CommandSpec spec) {
    String name = spec.name();
    if (spec.has(CommandFlag.ABSENT)) {
      return Route.IMPOSSIBLE;
    } else if (spec.has(CommandCategory.TRANSACTION)) {
      return Route.TRANSACTION;
    } else if (ALWAYS_LOCAL.contains(name)) {
      return Route.ALWAYS_LOCAL;
    } else if (LOCAL.contains(name) || name.endsWith("|help")) {
      return Route.LOCAL;
    } else if (SNAPSHOT.contains(name)) {
      return Route.SNAPSHOT;
    } else if (GATHERED.contains(name)) {
      return Route.ALL_SHARDS;
    } else if (ANY_SHARD.contains(name)) {
      return Route.ANY_SHARD;
    } else if (OF_PROCESSES.contains(name)) {
      return Route.IMPOSSIBLE;
    } else if (spec.has(CommandFlag.PUBLISHES)) {
      return Route.PUBLISH;
    } else if (spec.has(CommandFlag.PUBSUB)) {
      return spec.container() == null ? Route.SUBSCRIBE : Route.ALL_SHARDS;
    }
    return byPolicy(spec);
  }

  private static Route byPolicy(CommandSpec spec) {
    String response = spec.responsePolicy();
    boolean isConnectionCommand = spec.has(CommandCategory.CONNECTION);
    return switch (spec.requestPolicy()) {
      case "multi_shard" -> Route.MANY_KEYS;
      case "special" -> Route.SCAN;
      case "all_shards", "all_nodes" ->
          switch (response) {
            case "agg_min" -> Route.WAIT;
            case "special" -> Route.IMPOSSIBLE;
            default -> isConnectionCommand ? Route.LOCAL : Route.ALL_SHARDS;
          };
      default -> isConnectionCommand ? Route.LOCAL : byKeys(spec);
    };
  }

  private static Route byKeys(CommandSpec spec) {
    if (spec.keySpecs().isEmpty()) {
      return Route.IMPOSSIBLE;
    } else if (spec.name().startsWith("sort")) {
      return Route.SORT;
    }
    return spec.has(CommandFlag.BLOCKING) ? Route.BLOCKING : Route.ONE_SHARD;
  }
}
