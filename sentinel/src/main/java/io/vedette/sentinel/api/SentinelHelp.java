package io.vedette.sentinel.api;

import io.vedette.protocol.resp.HelpReply;
import io.vedette.protocol.resp.ReplyBuffer;

/** The SENTINEL HELP text of a Vedette cluster's sentinel. */
final class SentinelHelp {
  private SentinelHelp() {}

  static void write(SentinelSession session, String[] args, ReplyBuffer out) {
    HelpReply.write(
        out,
        "sentinel",
        "CKQUORUM <master-name>",
        "    Check whether enough sentinels are reachable to reach the quorum and"
            + " authorize a failover.",
        "CONFIG GET <param> [<param> ...]",
        "    Get this sentinel's configuration parameters.",
        "EVENTS",
        "    Show the changes of masters, voters, members and slots, with their causes.",
        "FAILOVER <master-name>",
        "    Hand a shard, or every shard of the database, over to its best replica without losing writes.",
        "FLUSHCONFIG",
        "    Accepted for compatibility. Sentinels always persist their state.",
        "GET-MASTER-ADDR-BY-NAME <master-name>",
        "    Return the ip and port number of a shard's master. Given the database name,"
            + " return those of a proxy.",
        "IS-MASTER-DOWN-BY-ADDR <ip> <port> <current-epoch> <runid>",
        "    Check whether this sentinel considers the master down. Does not cast a vote.",
        "LEAVE <node> | <sentinel> | <proxy>",
        "    Move a node's shard copies to other nodes, or take a sentinel's vote away. Then stop the process.",
        "    For a proxy that is down, remove it from this sentinel's list.",
        "MASTER <master-name>",
        "    Show the state and info of the specified master.",
        "MASTERS",
        "    Show a list of monitored masters and their state.",
        "MYID",
        "    Return the ID of the sentinel.",
        "PENDING-SCRIPTS",
        "    Accepted for compatibility. Always returns an empty list.",
        "PLACEMENT SET [<rule> ...]",
        "    Replace the placement rules, which keep related keys in one slot.",
        "PROBLEMS",
        "    Show the problems of the cluster, with their causes and remedies.",
        "RECOVER PROMOTE <shard> <node> [<lost-node> ...] | FORGET <node> [<node> ...]"
            + " | TOPOLOGY | SENTINELS | ACKNOWLEDGE",
        "    Take a step that can lose data. Use 'vedette recover', which shows the choices.",
        "REPLICAS <master-name>",
        "    Show a list of replicas for this master and their state. Given the database"
            + " name, show the other proxies.",
        "RESHARD <shards> [DRILL] | BALANCE | CANCEL",
        "    Change the number of shards, rebalance data and load across the current"
            + " shards (BALANCE), or cancel the slot migrations in progress (CANCEL)."
            + " With DRILL, the change does not turn on automatic rebalancing.",
        "RESET <pattern>",
        "    Reconnect to the copies of the shards whose names match <pattern>.",
        "SENTINELS <master-name>",
        "    Show a list of the other sentinels and their state.",
        "SETTINGS",
        "    Show the database-wide settings that have been set.",
        "SPREAD",
        "    Place shard copies on newly joined nodes immediately.",
        "STANDBY SWITCHOVER | PROMOTE | PROMOTE-PARTIAL | PROMOTE-MISSING-KEYS | REJOIN | FORGET"
            + " <term> [<until-ms> [<min-ms>]]",
        "    Change the role of this site. Use 'vedette standby', which shows the risks.",
        "STAY <node>",
        "    Cancel LEAVE, so that the node keeps its shard copies.",
        "SURVIVES",
        "    Describe which failures the database survives with its present members and settings.",
        "TOPOLOGY",
        "    Show the current topology and the known processes.",
        "UPGRADE HOLD | FINISH | DEFAULTS | REDIRECTS | SCRIPTS",
        "    Prevent or allow a raise of the feature level, or add new defaults. Use 'vedette upgrade'.");
  }
}
