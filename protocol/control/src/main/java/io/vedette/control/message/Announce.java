package io.vedette.control.message;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyStamp;
import io.vedette.protocol.topology.TopologyVersion;
import java.util.Optional;

/**
 * The heartbeat that a node or proxy sends to every sentinel: at startup, every second, and
 * whenever a field changes. A sentinel that knows a newer committed topology replies with {@link
 * TopologyUpdate}.
 *
 * @param database the database name; sentinels of other databases ignore the message
 * @param role {@link Role#NODE} or {@link Role#PROXY}
 * @param incarnation a random number, fixed for the life of the process
 * @param host the host at which clients reach its RESP ports
 * @param port a node's port-base (the copy of shard k listens on port + k), or a proxy's client
 *     port
 * @param pid the operating system process id, for status displays
 * @param known the version of the newest topology that it has received
 * @param leaving whether the node is about to stop and asks the receiver to hand over its masters
 * @param problem why the process cannot serve; empty if it can
 * @param capacityBytes the total capacity for the node's copies, limited by its heap and its
 *     machine; 0 if not reported
 * @param clientAddress present if the node serves Redis Cluster clients; the sentinel then replies
 *     with {@link ClusterStatus}
 * @param zone the value of {@code availability-zone}; empty if not set
 * @param stored the newest topology that a node has, which may be from before its restart; none for
 *     a proxy
 * @param replicaPort a proxy's read-only port, {@link #REPLICA_PORT_UNAVAILABLE}, or 0 if none is
 *     configured
 * @param external the address at which clients reach a proxy through a port mapping
 */
public record Announce(
    Endpoint from,
    String database,
    Role role,
    String name,
    long incarnation,
    String host,
    int port,
    long pid,
    TopologyVersion known,
    boolean leaving,
    Optional<ProcessProblem> problem,
    long capacityBytes,
    Optional<AnnouncedAddress> clientAddress,
    String zone,
    TopologyStamp stored,
    Notices notices,
    int replicaPort,
    ExternalAddress external)
    implements ToSentinel {

  /** The proxy has a replica port configured, but cannot listen on it. */
  public static final int REPLICA_PORT_UNAVAILABLE = -1;

  /** Creates the heartbeat of a healthy process, with defaults for the optional fields. */
  public Announce(
      Endpoint from,
      String database,
      Role role,
      String name,
      long incarnation,
      String host,
      int port,
      long pid,
      TopologyVersion known) {
    this(
        from,
        database,
        role,
        name,
        incarnation,
        host,
        port,
        pid,
        known,
        false,
        Optional.empty(),
        0,
        Optional.empty(),
        "",
        Topology.none().stamp(),
        Notices.NONE,
        0,
        ExternalAddress.NONE);
  }

  public Announce withLeaving(boolean newLeaving) {
    return with(newLeaving, problem, capacityBytes, clientAddress, zone, stored, notices);
  }

  /** Sets the problem from its form on the wire, where an empty text means none. */
  public Announce withProblem(String reason) {
    Optional<ProcessProblem> newProblem =
        reason.isEmpty() ? Optional.empty() : Optional.of(new ProcessProblem(reason));
    return with(leaving, newProblem, capacityBytes, clientAddress, zone, stored, notices);
  }

  public Announce withCapacity(long bytes) {
    return with(leaving, problem, bytes, clientAddress, zone, stored, notices);
  }

  public Announce withClientAddress(Optional<AnnouncedAddress> address) {
    return with(leaving, problem, capacityBytes, address, zone, stored, notices);
  }

  public Announce withZone(String newZone) {
    return with(leaving, problem, capacityBytes, clientAddress, newZone, stored, notices);
  }

  public Announce withStored(TopologyStamp stamp) {
    return with(leaving, problem, capacityBytes, clientAddress, zone, stamp, notices);
  }

  public Announce withNotices(Notices newNotices) {
    return with(leaving, problem, capacityBytes, clientAddress, zone, stored, newNotices);
  }

  public Announce withReplicaPort(int newPort) {
    return withPorts(newPort, external);
  }

  public Announce withExternal(ExternalAddress newExternal) {
    return withPorts(replicaPort, newExternal);
  }

  private Announce withPorts(int newReplicaPort, ExternalAddress newExternal) {
    return new Announce(
        from,
        database,
        role,
        name,
        incarnation,
        host,
        port,
        pid,
        known,
        leaving,
        problem,
        capacityBytes,
        clientAddress,
        zone,
        stored,
        notices,
        newReplicaPort,
        newExternal);
  }

  private Announce with(
      boolean nowLeaving,
      Optional<ProcessProblem> newProblem,
      long bytes,
      Optional<AnnouncedAddress> address,
      String newZone,
      TopologyStamp newStored,
      Notices newNotices) {
    return new Announce(
        from,
        database,
        role,
        name,
        incarnation,
        host,
        port,
        pid,
        known,
        nowLeaving,
        newProblem,
        bytes,
        address,
        newZone,
        newStored,
        newNotices,
        replicaPort,
        external);
  }
}
