package io.vedette.sentinel.api;

import io.vedette.protocol.resp.HelpReply;
import io.vedette.protocol.resp.ReplyBuffer;

/** The SENTINEL HELP text of a sentinel that monitors plain Redis masters. */
final class RedisSentinelHelp {
  private RedisSentinelHelp() {}

  static void write(SentinelSession session, String[] args, ReplyBuffer out) {
    HelpReply.write(
        out,
        "sentinel",
        "CKQUORUM <master-name>",
        "    Check whether enough sentinels are reachable to reach the quorum and"
            + " authorize a failover.",
        "CONFIG GET <param> [<param> ...] | SET <param> <value> [<param> <value> ...]",
        "    Get or set a global sentinel configuration parameter.",
        "DEBUG [<period> <milliseconds> ...]",
        "    Show or change the sentinel's internal intervals and timeouts.",
        "FAILOVER <master-name> [COORDINATED]",
        "    Pause the master's writes and promote a replica, without asking the other sentinels.",
        "    With COORDINATED, abort if the master cannot be paused.",
        "FLUSHCONFIG",
        "    Rewrite the configuration file, including the current sentinel state.",
        "GET-MASTER-ADDR-BY-NAME <master-name>",
        "    Return the ip and port number of the master with that name.",
        "INFO-CACHE <master-name> [<master-name> ...]",
        "    Return the last cached INFO output from masters and their replicas.",
        "IS-MASTER-DOWN-BY-ADDR <ip> <port> <current-epoch> <runid>",
        "    Check whether this sentinel considers the master down, and optionally vote"
            + " for <runid>.",
        "MASTER <master-name>",
        "    Show the state and info of the specified master.",
        "MASTERS",
        "    Show a list of monitored masters and their state.",
        "MONITOR <name> <ip> <port> <quorum>",
        "    Start monitoring a new master with the specified name, ip, port and quorum.",
        "MYID",
        "    Return the ID of the sentinel.",
        "PENDING-SCRIPTS",
        "    Show the scripts that are running or queued.",
        "REMOVE <master-name>",
        "    Stop monitoring the specified master.",
        "REPLICAS <master-name>",
        "    Show a list of replicas for this master and their state.",
        "RESET <pattern>",
        "    Reset the masters matching <pattern> and rediscover their replicas and sentinels.",
        "SENTINELS <master-name>",
        "    Show a list of the other sentinels and their state.",
        "SET <master-name> <option> <value> [<option> <value> ...]",
        "    Set configuration parameters for the specified master.",
        "SIMULATE-FAILURE [CRASH-AFTER-ELECTION] [CRASH-AFTER-PROMOTION] [HELP]",
        "    Simulate a sentinel crash at the specified point of the next failover.");
  }
}
