package io.vedette.sentinel.api;

import io.vedette.protocol.resp.HelpReply;
import io.vedette.protocol.resp.ReplyBuffer;

/** SENTINEL HELP where plain Redis masters are watched. */
final class MasterWatchHelp {
  private MasterWatchHelp() {}

  static void write(SentinelSession session, String[] args, ReplyBuffer out) {
    HelpReply.write(
        out,
        "sentinel",
        "CKQUORUM <master-name>",
        "    Tell whether enough sentinels are there to agree on a failover and to vote for it.",
        "CONFIG GET <param> [<param> ...] | SET <param> <value> [<param> <value> ...]",
        "    Show or change how this sentinel presents itself.",
        "DEBUG [<period> <milliseconds> ...]",
        "    Show or change how often this sentinel asks, and how long it waits.",
        "FAILOVER <master-name>",
        "    Have a replica take over at once, without asking the other sentinels.",
        "FLUSHCONFIG",
        "    Write the configuration file with the present state.",
        "GET-MASTER-ADDR-BY-NAME <master-name>",
        "    Return the ip and port number of the master with that name.",
        "INFO-CACHE <master-name> [<master-name> ...]",
        "    Return what the master and its replicas answered to INFO last.",
        "IS-MASTER-DOWN-BY-ADDR <ip> <port> <current-epoch> <runid>",
        "    Tell whether this sentinel finds that master down, and vote for the one named by runid.",
        "MASTER <master-name>",
        "    Show the state and info of the specified master.",
        "MASTERS",
        "    Show a list of monitored masters and their state.",
        "MONITOR <name> <ip> <port> <quorum>",
        "    Watch one more master.",
        "MYID",
        "    Return the ID of the sentinel.",
        "PENDING-SCRIPTS",
        "    Show the programs that run or wait for their turn.",
        "REMOVE <master-name>",
        "    Watch that master no longer.",
        "REPLICAS <master-name>",
        "    Show a list of replicas for this master and their state.",
        "RESET <pattern>",
        "    Find out anew who the replicas and sentinels of matching masters are.",
        "SENTINELS <master-name>",
        "    Show a list of the other sentinels and their state.",
        "SET <master-name> <option> <value> [<option> <value> ...]",
        "    Change how that master is watched.",
        "SIMULATE-FAILURE [CRASH-AFTER-ELECTION] [CRASH-AFTER-PROMOTION] [HELP]",
        "    Have the process end at that point of its next failover.");
  }
}
