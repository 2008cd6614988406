package io.vedette.protocol.topology;

/**
 * Names the database that a member expects at a shard copy's address. Addresses are reused, and two
 * databases can share their name and secret.
 *
 * <p>Proxies, nodes, sentinels and tools send {@code VEDETTE DATABASE <id>} to a copy before they
 * log in. The reply is {@code +OK}, unless both IDs are known and differ. A copy of another
 * database replies with an error and closes the connection, so it executes no pipelined command.
 */
public record DatabaseCheck(long databaseId) {
  /** Accepts any server, and sends nothing. */
  public static final DatabaseCheck NONE = new DatabaseCheck(Topology.NO_ID);

  public static DatabaseCheck of(Topology topology) {
    return new DatabaseCheck(topology.databaseId());
  }

  public boolean isRequired() {
    return databaseId != Topology.NO_ID;
  }

  public String[] command() {
    return new String[] {"VEDETTE", "DATABASE", Long.toString(databaseId)};
  }

  /** Returns whether both IDs are known and differ. */
  public static boolean areDifferent(long oneId, long otherId) {
    return oneId != Topology.NO_ID && otherId != Topology.NO_ID && oneId != otherId;
  }
}
