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
    Endpoint endpoint = copy.endpoint();
    return "slave " + endpoint + " " + endpoint.host() + " " + endpoint.port() + " @ " + at(shard);
  }

  public static String copy(Shard shard, CopyLocation copy) {
    return copy.node().equals(shard.master()) ? master(shard) : replica(shard, copy);
  }

  public static String sentinel(Shard shard, DownVotes peer) {
    Endpoint api = peer.api();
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
    Endpoint endpoint = shard.masterCopy().endpoint();
    return shard.name() + " " + endpoint.host() + " " + endpoint.port();
  }
}
