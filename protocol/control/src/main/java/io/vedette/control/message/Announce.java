package io.vedette.control.message;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.TopologyVersion;

/**
 * Node or proxy to every sentinel, at start, every second, and when something in it changes. A
 * sentinel that knows a newer committed topology answers with {@link TopologyUpdate}.
 *
 * @param database name of the database; sentinels of another one ignore the message
 * @param role {@link Role#NODE} or {@link Role#PROXY}
 * @param incarnation random, fixed for the life of the process
 * @param host under which clients reach its RESP ports
 * @param port a node's port-base (copy of the k-th shard on port + k), a proxy's client port
 * @param pid operating system process id, for status displays
 * @param known version of the newest topology it has received
 * @param leaving a node that is about to end: the sentinel that hears this shall have its masters
 *     handed over
 * @param trouble what keeps the process from serving, for people; empty if nothing does
 * @param movesSlots whether it knows how slots move from shard to shard; earlier releases do not
 * @param dropsCopies whether a node is rid of a copy when the topology does not name it any more;
 *     those of earlier releases go on with it
 * @param roomBytes what the copies of a node can hold together, as far as its heap and its machine
 *     go; 0: it does not say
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
    String trouble,
    boolean movesSlots,
    boolean dropsCopies,
    long roomBytes)
    implements ToSentinel {

  /** Of a process that stays. */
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
        "",
        false,
        false,
        0);
  }

  public Announce withLeaving(boolean now) {
    return with(now, trouble, movesSlots, dropsCopies, roomBytes);
  }

  public Announce withTrouble(String told) {
    return with(leaving, told, movesSlots, dropsCopies, roomBytes);
  }

  /** Of a release that knows how slots move from shard to shard. */
  public Announce withMovesSlots() {
    return with(leaving, trouble, true, dropsCopies, roomBytes);
  }

  /** Of a release whose nodes are rid of copies that the topology does not name any more. */
  public Announce withDropsCopies() {
    return with(leaving, trouble, movesSlots, true, roomBytes);
  }

  public Announce withRoom(long bytes) {
    return with(leaving, trouble, movesSlots, dropsCopies, bytes);
  }

  private Announce with(
      boolean nowLeaving, String told, boolean nowMoves, boolean nowDrops, long bytes) {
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
        told,
        nowMoves,
        nowDrops,
        bytes);
  }
}
