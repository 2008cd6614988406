package io.vedette.sentinel.monitor;

import io.vedette.control.message.DownVotes;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;

/**
 * Formats instance names for sentinel events: {@code type name ip port}, followed by {@code @
 * master ip port} for all instances except masters.
 */
public final class MemberNames {
  private MemberNames() {}

  public static String master(Shard shard) {
    return "master " + at(shard);
  }

  public static String replica(Shard shard, CopyLocation copy) {
    return replica(copy.endpoint(), shard.name(), shard.masterCopy().endpoint());
  }

  static String replica(Endpoint replica, String masterName, Endpoint master) {
    return "slave " + at(replica.toString(), replica) + " @ " + at(masterName, master);
  }

  public static String copy(Shard shard, CopyLocation copy) {
    return copy.node().equals(shard.master()) ? master(shard) : replica(shard, copy);
  }

  public static String sentinel(Shard shard, DownVotes peer) {
    Endpoint api = peer.announcedApi();
    return "sentinel " + peer.id() + " " + api.host() + " " + api.port() + " @ " + at(shard);
  }

  /** The payload of {@code +switch-master}. */
  public static String move(String name, Endpoint from, Endpoint to) {
    return String.join(
        " ",
        name,
        from.host(),
        Integer.toString(from.port()),
        to.host(),
        Integer.toString(to.port()));
  }

  private static String at(Shard shard) {
    return at(shard.name(), shard.masterCopy().endpoint());
  }

  private static String at(String name, Endpoint endpoint) {
    return name + " " + endpoint.host() + " " + endpoint.port();
  }
}
