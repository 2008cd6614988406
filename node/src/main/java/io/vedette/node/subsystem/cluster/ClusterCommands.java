package io.vedette.node.subsystem.cluster;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.propagation.WriteStream;
import io.vedette.node.subsystem.control.CopyMembership;
import io.vedette.node.subsystem.control.role.CopyRoleController;
import io.vedette.node.subsystem.slots.SlotMigrationState;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotRange;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.store.command.ClientKind;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.CommandHandler;
import io.vedette.store.command.Execution;
import io.vedette.store.command.HelpText;
import io.vedette.store.command.Session;
import io.vedette.store.keyspace.slot.SlotKeys;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Implements CLUSTER, CLUSTERSCAN, READONLY, READWRITE and ASKING. */
final class ClusterCommands {
  private final ShardCopyContext copy;
  private final CopyRoleController control;
  private final CopyMembership membership;
  private final SlotMigrationState slots;
  private final ClusterContext clusterContext;
  private final SlotKeyQueries keys;

  /** Built from the newest topology that a client has queried; null before the first query. */
  private ClusterMap map;

  ClusterCommands(
      ShardCopyContext copy,
      CopyMembership membership,
      SlotMigrationState slots,
      CopyRoleController control,
      ClusterContext clusterContext,
      WriteStream stream) {
    this.copy = copy;
    this.control = control;
    this.membership = membership;
    this.slots = slots;
    this.clusterContext = clusterContext;
    this.keys = new SlotKeyQueries(copy, stream, copy.clock()::monotonicNs);
  }

  /** Returns the handlers by command name. */
  Map<String, CommandHandler> handlers() {
    Map<String, CommandHandler> all = new LinkedHashMap<>();
    all.put("cluster|slots", x -> replies(x).slots(x.reply()));
    all.put("cluster|shards", x -> replies(x).shards(x.reply()));
    all.put("cluster|nodes", x -> x.reply().verbatim(replies(x).nodes(copy.clock().wallMs())));
    all.put("cluster|info", x -> x.reply().verbatim(state()));
    all.put("cluster|myid", x -> x.reply().bulk(ownId()));
    all.put("cluster|myshardid", x -> x.reply().bulk(known().shardId(membership.shard())));
    all.put("cluster|replicas", this::replicas);
    all.put("cluster|slaves", this::replicas);
    all.put(
        "cluster|count-failure-reports",
        x -> x.reply().integer(clusterContext.failureReports(node(x))));
    all.put("cluster|links", this::links);
    all.put(
        "cluster|keyslot",
        x ->
            x.reply()
                .integer(x.keyspace().placement().slotOf(x.bytes(), x.offset(2), x.length(2))));
    all.put("cluster|countkeysinslot", this::countKeys);
    all.put("cluster|getkeysinslot", this::getKeys);
    all.put("cluster|slot-stats", new SlotStats(slots, keys)::tell);
    all.put("cluster|help", HelpText.handler(HELP));
    all.put("clusterscan", this::scan);
    all.put("readonly", x -> readReplicas(x, true));
    all.put("readwrite", x -> readReplicas(x, false));
    // Slot ownership changes atomically, so clients never get an ASK redirection.
    all.put("asking", x -> x.reply().ok());
    DECIDED_ELSEWHERE.forEach((name, who) -> all.put("cluster|" + name, x -> refuse(name, who)));
    return all;
  }

  private static void refuse(String name, String who) {
    throw new CommandError(
        "ERR CLUSTER " + name.toUpperCase(Locale.ROOT) + " is not supported: " + who);
  }

  private ClusterMap known() {
    if (slots.topology().isNone()) {
      // This error makes clients try another node.
      throw new CommandError("CLUSTERDOWN This node has not received the cluster topology yet");
    }
    if (map == null || map.topology() != slots.topology()) {
      map = new ClusterMap(membership.node().database(), slots.topology());
    }
    return map;
  }

  private ClusterReplies replies(Execution x) {
    ClusterMap current = known();
    return new ClusterReplies(
        current,
        clusterContext,
        node ->
            membership
                .directory()
                .endpoint(current.topology(), node.shard(), node.location(), x.session().client()));
  }

  private String state() {
    return ClusterInfo.text(known(), clusterContext, control, copy.clock());
  }

  private String ownId() {
    return ClusterNode.idOf(
        membership.node().database(), membership.shard(), membership.node().name());
  }

  /** Returns the node whose ID the command names. */
  private ClusterNode node(Execution x) {
    ClusterNode node = known().node(x.text(2));
    if (node == null) {
      throw new CommandError("ERR Unknown node " + x.text(2));
    }
    return node;
  }

  private void replicas(Execution x) {
    ClusterNode node = node(x);
    if (!node.isMaster()) {
      throw new CommandError("ERR The specified node is not a master");
    }
    List<ClusterNode> nodes = known().nodesOf(node.shard());
    x.reply().array(nodes.size() - 1);
    nodes.stream()
        .skip(1)
        .forEach(replica -> x.reply().bulk(replies(x).line(replica, copy.clock().wallMs())));
  }

  /** CLUSTER LINKS: lists the replication links. */
  private void links(Execution x) {
    Map<ClusterNode, Session> links = clusterContext.links(known());
    x.reply().array(links.size());
    links.forEach((node, session) -> {
      long bytes = session.socket().outputBytes();
      x.reply().map(6);
      x.reply().bulk("direction");
      x.reply().bulk(session.kind() == ClientKind.MASTER ? "to" : "from");
      x.reply().bulk("node");
      x.reply().bulk(node.id());
      x.reply().bulk("create-time");
      x.reply().integer(session.connectedAtMs());
      x.reply().bulk("events");
      x.reply().bulk(bytes > 0 ? "rw" : "r");
      x.reply().bulk("send-buffer-allocated");
      x.reply().integer(bytes);
      x.reply().bulk("send-buffer-used");
      x.reply().integer(bytes);
    });
  }

  private void scan(Execution x) {
    SlotSet own = slots.shard().map(Shard::slots).orElse(SlotSet.NONE);
    String table =
        ownId()
            + ":"
            + membership.node().incarnation()
            + ":"
            + x.keyspace().listeners().exchanges();
    new ClusterScan(x).step(own, table);
  }

  private void countKeys(Execution x) {
    long slot = x.integer(2);
    if (slot < 0 || slot >= SlotRange.SLOTS) {
      throw new CommandError("ERR Invalid slot");
    }
    keys.answer(
        x, SlotKeys.counted(x.keyspace()), (walk, reply) -> reply.integer(walk.count((int) slot)));
  }

  private void getKeys(Execution x) {
    long slot = x.integer(2);
    long maximum = x.integer(3);
    if (slot < 0 || slot >= SlotRange.SLOTS || maximum < 0) {
      throw new CommandError("ERR Invalid slot or number of keys");
    }
    keys.answer(
        x,
        new SlotKeys(x.keyspace(), (int) slot, maximum),
        (walk, reply) -> {
          reply.array(walk.keys().size());
          walk.keys().forEach(reply::bulk);
        });
  }

  private static void readReplicas(Execution x, boolean isOn) {
    x.session().readsReplicas(isOn);
    x.reply().ok();
  }

  private static final String MASTERS =
      "the sentinels choose masters; send SENTINEL FAILOVER to a sentinel to switch the master";
  private static final String MEMBERS =
      "nodes join through their configuration and are removed with 'vedette leave'";
  private static final String OWNERS =
      "the sentinels assign slots; use 'vedette reshard' to move them";
  private static final String EPOCHS = "the sentinels manage epochs and the topology";

  /** Unsupported CLUSTER admin subcommands, each with a hint at what replaces it. */
  private static final Map<String, String> DECIDED_ELSEWHERE =
      Map.ofEntries(
          Map.entry("addslots", OWNERS),
          Map.entry("addslotsrange", OWNERS),
          Map.entry("delslots", OWNERS),
          Map.entry("delslotsrange", OWNERS),
          Map.entry("flushslots", OWNERS),
          Map.entry("setslot", OWNERS),
          Map.entry("failover", MASTERS),
          Map.entry("replicate", MASTERS),
          Map.entry("meet", MEMBERS),
          Map.entry("forget", MEMBERS),
          Map.entry("reset", MEMBERS),
          Map.entry("bumpepoch", EPOCHS),
          Map.entry("saveconfig", EPOCHS),
          Map.entry("set-config-epoch", EPOCHS));

  private static final String[] HELP = {
    "COUNT-FAILURE-REPORTS <node-id>",
    "    Return the number of sentinels that consider the node down.",
    "COUNTKEYSINSLOT <slot>",
    "    Return the number of keys in the slot on this node.",
    "GETKEYSINSLOT <slot> <count>",
    "    Return up to <count> key names from the slot on this node.",
    "INFO",
    "    Return the state of the cluster.",
    "KEYSLOT <key>",
    "    Return the hash slot of <key>.",
    "LINKS",
    "    Return the connections between this node and other nodes.",
    "MYID",
    "    Return the ID of this node.",
    "MYSHARDID",
    "    Return the ID of this node's shard.",
    "NODES",
    "    Return the cluster configuration, one line per node:",
    "    <id> <ip:port@bus-port[,hostname]> <flags> <master> <pings> <pongs> <epoch> <link> <slot> ...",
    "REPLICAS <node-id>",
    "    Return the replicas of a master.",
    "SHARDS",
    "    Return the shards with their slots and nodes.",
    "SLOTS",
    "    Return the slot ranges and the nodes that serve them, master first.",
    "SLOT-STATS (SLOTSRANGE <first> <last>|ORDERBY KEY-COUNT [LIMIT <count>] [ASC|DESC])",
    "    Return the number of keys in each of this node's slots.",
  };
}
